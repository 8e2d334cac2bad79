// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.RenamedMembers;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.mirror.BridgeJar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The agent jar as a program, before an upgrade. */
@DisplayName("Unsupported broker: java -jar storage-bridge.jar check LIBS_DIR")
@Tag("push")
final class OfflineCheckIT {
    private static final String ADAPTERS =
            Versions.DESTINATIONS.stream().map(KafkaVersion::line).collect(Collectors.joining(", "));

    @TempDir
    private Path libs;

    private void copyJars(KafkaVersion version) throws IOException {
        for (Path jar : KafkaClassPath.broker(version)) {
            Files.createSymbolicLink(libs.resolve(jar.getFileName()), jar);
        }
    }

    private static ToolRun check(String... arguments) throws Exception {
        return ToolRun.jar(BridgeJar.find(), arguments);
    }

    @ParameterizedTest
    @MethodSource("io.kmirrord.testkit.cluster.Versions#destinations")
    void supportedBrokersLink(String version) throws Exception {
        copyJars(KafkaVersion.parse(version));
        ToolRun run = check("check", libs.toString());
        assertThat(run.exitCode()).as(run.toString()).isZero();
        assertThat(run.out())
                .contains("broker:  " + version)
                .startsWith("linked:  yes")
                .doesNotContain("untested", "optional hook");
        assertThat(run.out().lines().filter(line -> !line.startsWith("warning: KAFKA-")))
                .hasSizeLessThan(6);
        assertThat(run.out().contains("warning: KAFKA-20979"))
                .as("releases that lose records")
                .isEqualTo(KafkaVersion.parse(version).compareTo(new KafkaVersion(4, 3, 2)) < 0);
        assertThat(run.err()).isEmpty();
    }

    @Test
    void hooksAndSettingsAreCheckedOnRequest(@TempDir Path folder) throws Exception {
        copyJars(Versions.DEFAULT);
        Path file = Files.writeString(
                folder.resolve("bridge.properties"),
                "\uFEFFtopics.allowed=orders,billing-*\r\nmoves.allowed=EXTERNAL\r\nallowed.users=root,kmirorrd\r\n");
        ToolRun valid = check("check", "--hooks", libs.toString(), file.toString());
        assertThat(valid.exitCode()).as(valid.toString()).isZero();
        assertThat(valid.out())
                .containsSubsequence("linked:  yes", "settings: valid", "allowed.users names 'kmirorrd'", "APPEND: ")
                .contains("APPEND: UnifiedLog.appendAsLeader", "ProducerStateManager.producers", "kmirrord/disk/*");

        Files.writeString(file, "topic.allowed=orders\ndisk.floor.bytes=10G\nfences.required=yes\n");
        ToolRun invalid = check("check", libs.toString(), file.toString());
        assertThat(invalid.exitCode()).as(invalid.toString()).isEqualTo(1);
        assertThat(invalid.out())
                .contains("settings: invalid", "did you mean 'topics.allowed'", "=10G", "fences.required 'yes'");

        Files.writeString(file, "topics.allowed=orders\n", StandardCharsets.UTF_16);
        ToolRun wide = check("check", libs.toString(), file.toString());
        assertThat(wide.exitCode()).as(wide.toString()).isEqualTo(1);
        assertThat(wide.out()).contains("settings: invalid", "UTF-16", "as UTF-8");

        ToolRun missing = check("check", libs.toString(), folder.resolve("none").toString());
        assertThat(missing.exitCode()).as(missing.toString()).isEqualTo(1);
    }

    @Test
    void aMissingOptionalHookIsOnlyAWarning() throws Exception {
        copyJars(Versions.DEFAULT);
        RenamedMembers.write(libs, Versions.DEFAULT, "getFetcherId");
        ToolRun run = check("check", libs.toString());
        assertThat(run.exitCode()).as(run.toString()).isZero();
        assertThat(run.out())
                .containsOnlyOnce("warning: an optional hook is unavailable")
                .contains("getFetcherId", "linked:  yes");
    }

    @Test
    void eachFeatureLinksSeparately() throws Exception {
        copyJars(Versions.DEFAULT);
        RenamedMembers.write(
                libs,
                Versions.DEFAULT,
                "copyLogSegment",
                "remoteLogMetadataManagerPlugin",
                "listRemoteLogSegments",
                "handleListTransactions");
        ToolRun run = check("check", libs.toString());
        assertThat(run.exitCode()).as(run.toString()).isZero();
        assertThat(run.out().lines().filter(line -> line.startsWith("warning:") && !line.startsWith("warning: KAFKA-")))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains(
                                        "'tiered storage'",
                                        "copyLogSegment",
                                        "remoteLogMetadataManagerPlugin",
                                        "listRemoteLogSegments"),
                        line -> assertThat(line).contains("'switchover'", "handleListTransactions"));
    }

    @Test
    void anUnknownVersionIsRejectedWithTheKnownOnes() throws Exception {
        copyJars(KafkaVersion.parse("3.9.2"));
        ToolRun run = check("check", libs.toString());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("3.9.2").contains(ADAPTERS).contains("Do not upgrade");
    }

    @Test
    void theLinkCheckDecidesAboutAVendorBuildWhoseVersionIsNamed() throws Exception {
        copyJars(Versions.of("4.1"));
        // The first jar by name supplies the version.
        try (FileSystem jar = FileSystems.newFileSystem(libs.resolve("0-vendor.jar"), Map.of("create", "true"))) {
            Files.writeString(
                    Files.createDirectory(jar.getPath("kafka")).resolve("kafka-version.properties"),
                    "version=8.1.0-ccs");
        }
        ToolRun unnamed = check("check", libs.toString());
        assertThat(unnamed.exitCode()).isEqualTo(1);
        assertThat(unnamed.out()).contains("8.1.0-ccs has no adapter", "-Dkmirrord.bridge.adapter=LINE");

        ToolRun named = checkAs("4.1");
        assertThat(named.exitCode()).as(named.toString()).isZero();
        assertThat(named.out())
                .contains("broker:  8.1.0-ccs", "adapter: 4.1", "untested", "KAFKA-20979", "linked:  yes");

        ToolRun wrong = checkAs("4.4");
        assertThat(wrong.exitCode()).isEqualTo(1);
        assertThat(wrong.out()).contains("adapter: 4.4", "linked:  no", "no such");

        ToolRun unknown = checkAs("8.1");
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.out()).contains("adapter set to '8.1'", ADAPTERS);
    }

    private ToolRun checkAs(String line) throws Exception {
        return ToolRun.main(
                List.of(BridgeJar.find()),
                "-Dkmirrord.bridge.adapter=" + line,
                "io.kmirrord.bridge.agent.CheckMain",
                "check",
                libs.toString());
    }

    @Test
    void eachMissingMemberIsPrintedOnItsOwnLine() throws Exception {
        copyJars(Versions.DEFAULT);
        List<Path> storage;
        try (var files = Files.list(libs)) {
            storage = files.filter(f -> f.getFileName().toString().startsWith("kafka-storage-4"))
                    .toList();
        }
        assertThat(storage).hasSize(1);
        Files.delete(storage.get(0));
        ToolRun run = check("check", libs.toString());
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out())
                .contains("method org.apache.kafka.storage.internals.log.UnifiedLog.appendAsLeader")
                .contains("field org.apache.kafka.storage.internals.log.ProducerStateManager.producers")
                .contains("linked:  no");
    }

    @Test
    void usageIsExitCodeTwo() throws Exception {
        assertThat(check().exitCode()).isEqualTo(2);
        assertThat(check("chek", libs.toString()).exitCode()).isEqualTo(2);
        ToolRun empty = check("check", libs.toString());
        assertThat(empty.exitCode()).isEqualTo(2);
        assertThat(empty.err()).contains("no jar in " + libs);
    }
}
