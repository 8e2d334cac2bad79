// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Nothing that programs can depend on in a release disappears from the next one, unless the upgrade notes say so. */
final class InventoryTest {
    private static final Path PREVIOUS = Path.of("src/test/resources/releases/a52cd787/inventory.txt");

    /** What the upgrade notes withdraw. */
    private static final Pattern WITHDRAWN =
            Pattern.compile("failover --confirm( |$)|\\.wished |KM2060|\\.changedConfigs\\[");

    private static final Set<String> CURRENT = new TreeSet<>();

    @BeforeAll
    static void collect() throws IOException, ReflectiveOperationException {
        CURRENT.addAll(Inventory.of(Path.of("..")));
        Files.write(Path.of("target/inventory.txt"), CURRENT);
    }

    @Test
    void everyItemOfThePreviousReleaseStillExists() throws IOException {
        assertThat(Files.readAllLines(PREVIOUS))
                .isNotEmpty()
                .filteredOn(item ->
                        !CURRENT.contains(item) && !WITHDRAWN.matcher(item).find())
                .as("items of %s that this build lacks; restore them, as deprecated aliases if necessary", PREVIOUS)
                .isEmpty();
    }
}
