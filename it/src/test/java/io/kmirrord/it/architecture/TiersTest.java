// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every test class of every module runs in a tier. */
final class TiersTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String FIRST_TIER = "invariant";
    private static final String SUITE = "SharedFixturesIT";
    private static final int INVARIANTS = 23;

    private static final List<Source> SOURCES = new ArrayList<>();
    private static final List<String> SHARDS = new ArrayList<>();

    private record Source(String name, String text) {
        List<String> classTags() {
            return found("(?m)^@Tag\\(\"(.*)\"\\)", text);
        }

        List<String> methodTags() {
            return found("(?m)^ +@Tag\\(\"(.*)\"\\)", text);
        }

        boolean hasTests() {
            return !found("(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|ArchTest)\\b", text)
                    .isEmpty();
        }

        boolean runsIn(String tier, String method) {
            List<String> annotations = found("(?s)\n\n((?:(?!\n\n).)*)void " + method + "\\(", text);
            return !annotations.isEmpty()
                    && (classTags().contains(tier) || annotations.get(0).contains('"' + tier + '"'));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeAll
    static void read() throws IOException {
        SHARDS.addAll(found("(?m)^(\\w+) +\\d+ ", Files.readString(ROOT.resolve(".ci/shards"))));
        List<Path> folders;
        try (Stream<Path> walk = Files.walk(ROOT, 2)) {
            folders = walk.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList();
        }
        for (Path folder : folders) {
            try (Stream<Path> walk = Files.walk(folder)) {
                for (Path file : walk.filter(Files::isRegularFile).toList()) {
                    SOURCES.add(new Source(
                            String.valueOf(file.getFileName()).replace(".java", ""), Files.readString(file)));
                }
            }
        }
    }

    @Test
    void everyClassWithTestsHasANameThatMavenRuns() {
        assertThat(SOURCES)
                .filteredOn(source -> source.hasTests() && !source.text().contains("\nabstract class "))
                .isNotEmpty()
                .allMatch(source ->
                        source.name().endsWith("Test") || source.name().endsWith("IT"));
    }

    @Test
    void everyIntegrationTestClassIsInExactlyOneShardOrInTheFirstTier() {
        assertThat(SOURCES)
                .filteredOn(
                        source -> source.name().endsWith("IT") && !source.name().equals(SUITE))
                .isNotEmpty()
                .allMatch(source -> source.classTags().size() == 1, "has one tag on the class");
    }

    @Test
    void everyTagSelectsATierAndEveryShardHasATest() {
        assertThat(SOURCES.stream()
                        .flatMap(source -> source.classTags().stream())
                        .filter(tag -> !tag.equals(FIRST_TIER)))
                .hasSameElementsAs(SHARDS);
        assertThat(SOURCES).allSatisfy(source -> assertThat(source.methodTags()).isSubsetOf(FIRST_TIER, "push"));
    }

    /** After a rename, a stale input would silently keep its shard out of routine rounds. */
    @Test
    void everyInputBelongsToAShardAndMatchesAFile() throws IOException {
        List<String> paths = new ArrayList<>();
        addPaths(ROOT, paths);
        String inputs = Files.readString(ROOT.resolve(".ci/inputs"));
        assertThat(found("(?m)^(\\w+) ", inputs)).isNotEmpty().isSubsetOf(SHARDS);
        assertThat(found("(?m)^@release +(.*)", inputs).get(0).split(" ", -1)).isSubsetOf(SHARDS);
        assertThat(found(" (\\S+)", inputs.replaceAll("[#@].*", "")))
                .isNotEmpty()
                .allMatch(input -> paths.stream()
                        .anyMatch(Pattern.compile(input.replace(".", "\\.").replace("*", ".*"))
                                .asMatchPredicate()));
    }

    /** Other Markdown files make no shard due. The tests of the first two tiers run after every change anyway. */
    @Test
    void everyPageThatATestOfAShardReadsIsOneOfItsInputs() throws IOException {
        String inputs = Files.readString(ROOT.resolve(".ci/inputs"));
        for (Source source : SOURCES) {
            List<String> pages = found("(?:Path\\.of|follow)\\([^;()]*?([\\w-]+\\.md)\"", source.text());
            for (String shard : source.classTags()) {
                if (!shard.equals(FIRST_TIER) && !shard.equals("push")) {
                    String listed = String.join(" ", found("(?m)^" + shard + " (.*)", inputs));
                    assertThat(pages).as("pages of %s in .ci/inputs", source).allMatch(listed::contains);
                }
            }
        }
    }

    /** Anywhere else, .ci/history would not find the short form, and every round would run the long one. */
    @Test
    void onlyAClassWithTheTagOfAShardHasAShortForm() {
        assertThat(SOURCES)
                .filteredOn(source -> source.text().contains("\nimport io.kmirrord.testkit.junit.Extent;"))
                .isNotEmpty()
                .allMatch(source -> source.classTags().stream().anyMatch(SHARDS::contains));
    }

    private static void addPaths(Path folder, List<String> paths) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child : children.toList()) {
                paths.add(ROOT.relativize(child).toString());
                if (Files.isDirectory(child) && !child.endsWith("target") && !child.endsWith(".git")) {
                    addPaths(child, paths);
                }
            }
        }
    }

    @Test
    void theSuiteRunsExactlyTheClassesThatFailsafeExcludes() throws IOException {
        List<String> excluded = found("<exclude>\\*\\*/(\\w+)\\.java", Files.readString(ROOT.resolve("it/pom.xml")));
        assertThat(found("\"io\\.kmirrord\\.[\\w.]+\\.(\\w+)\"", source(SUITE).text()))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(excluded);
    }

    @Test
    void everyInvariantOfTheGuideHasATestInItsTier() throws IOException {
        String guide = Files.readString(ROOT.resolve("docs/development/testing.md"));
        assertThat(found("(?m)^\\| I\\d+ \\|.*\\| `(\\w+\\.\\w+)` \\|$", guide))
                .hasSize(INVARIANTS)
                .allMatch(test -> source(test.substring(0, test.indexOf('.')))
                        .runsIn(
                                guide.contains("(in `push`). | `" + test) ? "push" : FIRST_TIER,
                                test.substring(test.indexOf('.') + 1)));
    }

    private static Source source(String name) {
        return SOURCES.stream()
                .filter(source -> source.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no test class " + name));
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
