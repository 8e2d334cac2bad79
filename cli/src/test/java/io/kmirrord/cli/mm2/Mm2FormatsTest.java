// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.mm2.PropertyResult.Kind;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** MirrorMaker 2 on Kafka Connect and on Strimzi. */
final class Mm2FormatsTest {
    private static final Path FILES = Path.of("src", "test", "resources", "mm2");
    private static final String CONFIG =
            "{\"connector.class\":\"MirrorSourceConnector\",\"source.cluster.alias\":\"a\",\"topics\":\"orders\"}";

    @TempDir
    Path dir;

    private static Mm2Migration migrate(String text) throws IOException {
        return Mm2Migration.read("file", text, Optional.empty(), false);
    }

    private static Map<String, String> settings(MirrorDefinition mirror) {
        return Objects.requireNonNull(mirror.settings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"connect.json", "strimzi-v1beta2.yaml", "strimzi-v1.yaml"})
    void theOutputHasNoSecretAndCanBeApplied(String name) throws IOException {
        FakeCluster cluster = new FakeCluster();
        FakeCluster.Run run = cluster.run("migrate-mm2", FILES.resolve(name).toString());
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        Golden.check("mm2-" + name + ".converted", run.out() + run.err());
        assertThat(run.out() + run.err()).doesNotContain("hunter2");
        Path file = Files.writeString(dir.resolve("mirrors.yaml"), run.out());
        FakeCluster.Run applied = cluster.run("apply", "-f", file.toString());
        assertThat(applied.exitCode()).as(applied.err()).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"connect.json", "strimzi-v1beta2.yaml", "strimzi-v1.yaml", "west-east.properties"})
    void everySettingThatTheTableNamesIsInTheOutput(String name) throws IOException {
        Mm2Migration migration = migrate(Files.readString(FILES.resolve(name)));
        List<String> keys = migration.mirrors().stream()
                .flatMap(mirror -> settings(mirror).keySet().stream())
                .toList();
        assertThat(migration.properties().values().stream()
                        .filter(result -> result.kind() == Kind.TAKEN_OVER)
                        .map(PropertyResult::text)
                        .filter(text -> text.matches("[a-z]+(\\.[a-z]+)+")))
                .isNotEmpty()
                .isSubsetOf(keys);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CONFIG,
                "[{\"name\":\"n\",\"config\":" + CONFIG + "},]",
                "{\"n\":{\"info\":{\"name\":\"n\",\"config\":" + CONFIG + ",\"tasks\":[]}}}",
                "connector.class=org.apache.kafka.connect.mirror.MirrorSourceConnector\nsource.cluster.alias=a\ntopics=orders",
                "kind: List\nitems:\n- kind: KafkaConnector\n  spec:\n    class: MirrorSourceConnector\n    config:\n"
                        + "      source.cluster.alias: a\n      topics: orders"
            })
    void everyFormOfAConnectorGivesTheSameMirror(String text) throws IOException {
        Mm2Migration migration = migrate(text);
        assertThat(migration.mirrors()).singleElement().satisfies(mirror -> {
            assertThat(mirror.mirror()).isEqualTo("a");
            assertThat(mirror.topics()).containsExactly("orders");
            assertThat(settings(mirror).get("groups.exclude")).isNotEqualTo(".*");
        });
        assertThat(migration.notes()).anyMatch(note -> note.contains("no MirrorCheckpointConnector"));
    }

    @Test
    void connectorsWithTheSameOrNoAliasAreAllConverted() throws IOException {
        Mm2Migration migration = migrate(CONFIG + CONFIG.replace("orders", "users") + CONFIG.replace("\"a\"", "\"\""));
        assertThat(migration.mirrors()).extracting(MirrorDefinition::mirror).containsExactly("a", "a-2", "source");
        assertThat(migration.mirrors().get(1).topics()).containsExactly("users");
    }

    @Test
    void theTableReportsDisabledFeatures() throws IOException {
        Mm2Migration migration = migrate("""
                clusters=a,b
                a->b.enabled=true
                sync.topic.acls.enabled=false
                emit.checkpoints.enabled=false
                groups.exclude=x
                a.ssl.truststore.location=/x
                """);
        assertThat(settings(migration.mirrors().get(0)))
                .isEqualTo(Map.of("groups.exclude", ".*", "replication.factor", "2"));
        assertThat(migration.properties())
                .containsEntry("sync.topic.acls.enabled", PropertyResult.takenOver("ACLs are not synced"))
                .containsEntry("emit.checkpoints.enabled", PropertyResult.takenOver("no group offsets are synced"))
                .containsEntry("groups.exclude", PropertyResult.notNeeded("no group offsets are synced"));
        assertThat(migration.profiles().get("a")).doesNotContain("ssl.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"password\": hunter2}",
                "kind: KafkaMirrorMaker2\nspec: \"hunter2\n",
                "kind: KafkaMirrorMaker2\nx: &p orders\nspec:\n  mirrors:\n  - topicsPattern: *p\n",
                "kind: KafkaMirrorMaker2\nspec:\n  mirrors:\n  - sourceCluster: absent\n"
            })
    void aFileThatCannotBeConvertedIsRejectedWithItsLineAndWithoutItsSecrets(String text) {
        assertThatThrownBy(() -> migrate(text))
                .isInstanceOf(CliException.class)
                .hasMessageContaining("line ")
                .message()
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"connect.json", "strimzi-v1beta2.yaml", "strimzi-v1.yaml"})
    void corruptFilesAreConvertedOrRejected(String name) throws IOException {
        String text = Files.readString(FILES.resolve(name));
        int accepted = new HostileInput(name, 100, 256 << 20)
                .feed(random -> TextMutations.of(text, random), damaged -> {
                    try {
                        return !migrate(damaged).mirrors().isEmpty();
                    } catch (CliException | IOException e) {
                        return false;
                    }
                });
        assertThat(accepted).isPositive();
    }
}
