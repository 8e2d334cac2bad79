// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of mirrorctl as operators save them. */
final class SavedFilesTest {
    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path dir;

    /** @param form a charset, with a leading plus sign for a byte order mark */
    private String save(String text, String form) throws IOException {
        String saved = (form.startsWith("+") ? "\uFEFF" : "") + text.replace("\n", "\r\n");
        return Files.writeString(dir.resolve("file"), saved, Charset.forName(form.replace("+", "")))
                .toString();
    }

    private static FakeCluster.Run ok(FakeCluster.Run run) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        return run;
    }

    private Map<String, String> stored() {
        return cluster.state.view().mirror("west").orElseThrow().config();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "+UTF-8", "ISO-8859-1"})
    void aCommandConfigKeepsItsSecurityProtocol(String form) throws IOException {
        String file = save("security.protocol=SSL\n# Zürich\nbootstrap.servers=a:1\n", form);
        assertThat(new ClusterOptions()
                        .destination(Map.of(ClusterOptions.CONFIG_VARIABLE, file))
                        .clientProperties())
                .containsEntry("security.protocol", "SSL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "+UTF-8", "ISO-8859-1", "windows-1252"})
    void aCommandConfigHasThePasswordThatKafkasToolsRead(String form) throws IOException {
        String file =
                save("bootstrap.servers=a:1\nssl.key.password=pä\\u00df" + (form.startsWith("ISO") ? "" : "€"), form);
        assertThat(new ClusterOptions()
                        .destination(Map.of(ClusterOptions.CONFIG_VARIABLE, file))
                        .clientProperties())
                .containsEntry("ssl.key.password", Utils.loadProps(file).getProperty("ssl.key.password"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "+UTF-8"})
    void aMirrorMakerFileKeepsItsTopics(String form) throws IOException {
        String file = save("topics=orders \n# Zürich\nclusters=a,b\na->b.enabled=true\n", form);
        assertThat(ok(cluster.run("migrate-mm2", file)).out()).contains("topics:\n      - orders\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "+UTF-8"})
    void yamlIsStoredInTheSpellingThatEveryReleaseReads(String form) throws IOException {
        String file = save("""
                ---
                # Zürich
                mirrors:
                  west:
                    source: PLAINTEXT://host:9092\s\s
                    settings:
                      acls.sync.enabled: False
                      on.gap: FAIL
                ---
                """, form);
        ok(cluster.run("apply", "-f", file));
        assertThat(stored())
                .isEqualTo(Map.of(
                        "source.bootstrap.servers", "host:9092", "acls.sync.enabled", "false", "on.gap", "fail"));
        ok(cluster.run("apply", "--dry-run", "-f", file));
    }

    @Test
    void createAndConfigStoreTheSameSpelling() throws IOException {
        ok(cluster.run("create", "west", "--source", "PLAINTEXT://a:1", "--config", save("on.gap=Fail\n", "+UTF-8")));
        ok(cluster.run("config", "west", "--set", "acls.sync.enabled=FALSE"));
        assertThat(stored())
                .isEqualTo(Map.of("source.bootstrap.servers", "a:1", "acls.sync.enabled", "false", "on.gap", "fail"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSL://a:1", "a:1,sasl_plaintext://b:2"})
    void aSecuredListenerIsNotReachedInPlaintext(String source) {
        FakeCluster.Run run = cluster.run("create", "west", "--source", source);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("names a TLS or SASL listener");
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 7d, milliseconds; write 604800000 for 7d, -1",
        "segment.ms, 1_000, milliseconds, 1000",
        "retention.bytes, 10GB, number of bytes, 10737418240",
        "min.insync.replicas, two, whole number, 2",
        "min.cleanable.dirty.ratio, 50%, fraction, .5",
        "preallocate, yes, 'true, false', True",
        "cleanup.policy, Compact, 'delete, compact', 'compact, delete'",
        "compression.type, none, uncompressed, zstd"
    })
    void aTopicConfigThatBrokersRejectIsNotStored(String key, String bad, String accepted, String good)
            throws IOException {
        String setting = "topic.config." + key;
        ok(cluster.run("create", "west", "--source", "west", "--set", setting + "=" + good));
        String yaml =
                save("mirrors:\n  west:\n    source: west\n    settings:\n      " + setting + ": " + bad, "UTF-8");
        for (FakeCluster.Run run : List.of(
                cluster.run("create", "north", "--source", "north", "--set", setting + "=" + bad),
                cluster.run("config", "west", "--set", setting + "=" + bad),
                cluster.run("apply", "-f", yaml))) {
            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).contains(setting + " = '" + bad + "'", accepted);
        }
        assertThat(stored()).containsEntry(setting, good);
    }

    @Test
    void aStoredMirrorWithSuchAValueLoadsAndCanBeChanged() {
        Map<String, String> config = Map.of("source.profile", "west", "topic.config.retention.ms", "7d");
        cluster.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 1, "op"),
                new RecordValue.Mirror(config, List.of(), List.of(), List.of(), "", 0, false, 0, 0)));
        assertThat(MirrorSettings.usable(config)).isPresent();
        ok(cluster.run("config", "west", "--set", "fetch.bytes.per.second=1000"));
        assertThat(stored()).containsAllEntriesOf(config);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "+UTF-8"})
    void anExportThatAShellRedirectedCanBeImported(String form) throws IOException {
        ok(cluster.run("create", "west", "--source", "west"));
        String file = save(ok(cluster.run("state", "export")).out() + "\n", form);
        FakeCluster other = new FakeCluster();
        ok(other.run("state", "import", file));
        assertThat(other.state.view().mirrors()).containsExactly("west");
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply -f", "migrate-mm2", "list --command-config", "create west --config"})
    void aHugeOrEndlessFileNamesTheLimit(String command) throws IOException {
        for (String file : List.of(huge(), "/dev/zero")) {
            FakeCluster.Run run = cluster.run((command + " " + file).split(" "));
            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).contains("KM1007", file, "limit of 4 MiB");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply -f", "migrate-mm2", "list --command-config", "create west --config", "state import"})
    void aFileInUtf16IsRejectedWithItsCause(String command) throws IOException {
        for (String form : List.of("+UTF-16LE", "UTF-16BE")) {
            FakeCluster.Run run = cluster.run((command + " " + save("on.gap=fail\n", form)).split(" "));
            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(run.err()).contains("KM1007", "UTF-16", "UTF-8");
        }
    }

    @Test
    void aHugeFileThatIsNotAnExportNamesTheLineLimit() throws IOException {
        FakeCluster.Run run = cluster.run("state", "import", save("x".repeat(9 << 20), "UTF-8"));
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("KM1007", "limit of 8 MiB");
    }

    private String huge() throws IOException {
        Path file = dir.resolve("huge");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(100_000_000);
        }
        return file.toString();
    }
}
