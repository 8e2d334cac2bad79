// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that guides for developers name classes that exist, and that every cited hazard is explained. */
final class MapOfTheCodeTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern CODE = Pattern.compile("\\b[CFINR]\\d{1,2}(?=[a-d]?\\b)");
    private static final Pattern CITED = Pattern.compile("(?<=hazards\\.md#)[a-z-]+");
    private static final Pattern CLASS =
            Pattern.compile("`([A-Z][a-z]\\w*[a-z]\\w*)(?:\\.\\w+)?`|\\b([A-Z]\\w+(?:Test|IT))\\b");
    /** States, effects and events are written in backticks, like classes. */
    private static final Set<String> NESTED = Set.of("Append");

    private static List<Path> sources() {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.toString().contains("/target/"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> codes(Path file) {
        return CODE.matcher(read(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/development/architecture.md", "docs/development/hazards.md", "CONTRIBUTING.md"})
    void everyNamedClassExists(String guide) {
        Set<String> classes = sources().stream()
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .collect(Collectors.toSet());
        Set<String> named = CLASS.matcher(read(ROOT.resolve(guide)))
                .results()
                .map(match -> match.group(1) == null ? match.group(2) : match.group(1))
                .filter(name -> !NESTED.contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(named).hasSizeGreaterThan(5);
        assertThat(classes).containsAll(named);
    }

    @Test
    void everyCodeInACommentIsExplained() {
        Set<String> explained = codes(ROOT.resolve("docs/development/testing.md"));
        assertThat(sources())
                .hasSizeGreaterThan(500)
                .allSatisfy(file -> assertThat(explained)
                        .as("%s cites codes of docs/development/testing.md", file)
                        .containsAll(codes(file)));
    }

    @Test
    void everyCitedHazardHasAHeading() {
        List<String> anchors = read(ROOT.resolve("docs/development/hazards.md"))
                .lines()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring(4).toLowerCase(Locale.ROOT).replace(' ', '-'))
                .toList();
        assertThat(sources().stream().flatMap(file -> CITED.matcher(read(file)).results()))
                .map(MatchResult::group)
                .isNotEmpty()
                .isSubsetOf(anchors);
    }

    @Test
    void everyHazardNamesATest() {
        assertThat(read(ROOT.resolve("docs/development/hazards.md")).split("\n### "))
                .allSatisfy(hazard -> assertThat(hazard).containsPattern("[a-z](Test|IT)\\b"));
    }
}
