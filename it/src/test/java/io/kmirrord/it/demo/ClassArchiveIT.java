// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.lab.bench.InstalledMirrorctl;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The launcher of the package uses its class archive, and works the same without a valid one. */
@Tag("packages")
class ClassArchiveIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static Site site;

    @BeforeAll
    static void start() {
        source = CLUSTERS.start("source", Sites.oneBroker());
        site = CLUSTERS.manage(
                Site.start(CLUSTERS, "destination", KafkaCluster.builder().brokers(1)));
    }

    private static InstalledMirrorctl install(Path home) {
        return InstalledMirrorctl.copyTo(home, site.cluster().bootstrapServers());
    }

    /** Runs the commands of a mirror's lifecycle with a JVM option that names a file, and returns the lines of these files. */
    private static List<String> life(InstalledMirrorctl mirrorctl, String mirror, String option) throws IOException {
        Records.create(source, mirror, 1, 1);
        Records.write(source, mirror, 1, 10);
        Path file = mirrorctl.home().resolve("classes");
        List<String> lines = new ArrayList<>();
        for (String line : List.of(
                "create NAME --topics NAME --source " + source.bootstrapServers(),
                "start NAME",
                "list",
                "describe -o json",
                "describe",
                "lag NAME",
                "promote NAME --yes --quiet-period 1s",
                "start NAME",
                "plan failover NAME",
                "failover NAME --yes --accept SOURCE_RUNNING")) {
            mirrorctl.seconds(
                    Map.of("JDK_JAVA_OPTIONS", option + file),
                    line.replace("NAME", mirror).split(" ", -1));
            lines.addAll(Files.readAllLines(file));
            Files.delete(file);
        }
        return lines;
    }

    @Test
    void commandsLoadNearlyAllClassesFromTheArchive(@TempDir Path dir) throws IOException {
        if (Boolean.getBoolean("golden.update")) {
            List<String> recorded = life(install(dir.resolve("recording")), "recorded", "-XX:DumpLoadedClassList=");
            Files.write(
                    InstalledMirrorctl.deploy().resolve("mirrorctl.classlist"),
                    recorded.stream()
                            // The ids and resolved constants of one process do not fit those of another.
                            .filter(line -> !line.startsWith("@cp") && !line.contains(" source: "))
                            .map(line -> line.replaceFirst(" id: \\d+$", ""))
                            .distinct()
                            .sorted()
                            .toList());
        }
        List<String> loaded =
                life(install(dir.resolve("installed")).withArchive(), "archived", "-Xlog:class+load:file=");
        for (String prefix : List.of("io.kmirrord.", "org.apache.kafka.", "com.fasterxml.")) {
            List<String> classes =
                    loaded.stream().filter(line -> line.contains("] " + prefix)).toList();
            assertThat(classes.stream()
                            .filter(line -> line.contains("shared objects file"))
                            .count())
                    .as("archived classes of %s; run this test with -Dgolden.update=true to record the list", prefix)
                    .isGreaterThan(classes.size() * 8L / 10);
        }
        assertThat(loaded).noneMatch(line -> line.contains("org.apache.logging"));
    }

    @Test
    void aDamagedOrOutdatedArchiveChangesNoOutput(@TempDir Path dir) throws IOException {
        InstalledMirrorctl mirrorctl = install(dir);
        mirrorctl.seconds("--version");
        String version = mirrorctl.output();
        assertThat(version).startsWith("mirrorctl ");

        Path damaged = archive(mirrorctl.withArchive());
        Files.delete(damaged);
        Files.writeString(damaged, "damaged".repeat(1_000));
        mirrorctl.seconds("--version");
        assertThat(mirrorctl.output()).isEqualTo(version);

        Files.copy(dir.resolve("lib/000.jar"), dir.resolve("lib/add-on.jar"));
        mirrorctl.seconds("--version");
        assertThat(mirrorctl.output()).isEqualTo(version);
        assertThat(archive(mirrorctl.withArchive())).isNotEqualTo(damaged);
    }

    private static Path archive(InstalledMirrorctl mirrorctl) throws IOException {
        try (Stream<Path> files = Files.list(mirrorctl.home().resolve("archive"))) {
            List<Path> archives =
                    files.filter(file -> !file.endsWith("mirrorctl.classlist")).toList();
            assertThat(archives).hasSize(1);
            return archives.get(0);
        }
    }
}
