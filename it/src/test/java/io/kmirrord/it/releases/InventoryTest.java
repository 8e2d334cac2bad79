// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that programs can depend on in a release disappears from a later one. */
final class InventoryTest {
    private static final Path RELEASES = Path.of("src/test/resources/releases");
    private static final Set<String> CURRENT = new TreeSet<>();

    @BeforeAll
    static void collect() throws IOException, ReflectiveOperationException {
        CURRENT.addAll(Inventory.of(Path.of("..")));
        Files.write(Path.of("target/inventory.txt"), CURRENT);
    }

    private static List<String> items(String file) throws IOException {
        return Files.readAllLines(RELEASES.resolve(file)).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"888f127", "f57735e0", "e9b468cb", "bea5797e", "f10ab265", "72530212", "bdbdbe06"})
    void everyItemOfAReleaseStillExists(String release) throws IOException {
        List<String> withdrawn = items("888f127/withdrawn.txt");
        assertThat(items(release + "/inventory.txt"))
                .isNotEmpty()
                .filteredOn(item -> !CURRENT.contains(item) && !withdrawn.contains(item))
                .as(
                        "items of release %s that this build lacks; restore them, as deprecated aliases if necessary",
                        release)
                .isEmpty();
    }

    @Test
    void onlyWhatTheSecondReleaseHadAlreadyRemovedIsWithdrawn() throws IOException {
        assertThat(items("888f127/withdrawn.txt"))
                .isSubsetOf(items("888f127/inventory.txt"))
                .doesNotContainAnyElementsOf(items("f57735e0/inventory.txt"))
                .doesNotContainAnyElementsOf(items("e9b468cb/inventory.txt"))
                .doesNotContainAnyElementsOf(items("bea5797e/inventory.txt"))
                .doesNotContainAnyElementsOf(items("f10ab265/inventory.txt"))
                .doesNotContainAnyElementsOf(items("72530212/inventory.txt"))
                .doesNotContainAnyElementsOf(items("bdbdbe06/inventory.txt"));
    }
}
