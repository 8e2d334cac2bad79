// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Mirrors;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs every command on a destination of one broker, for an empty topic, a topic with one record, and a topic with many. */
@Tag("invariant")
class OneBrokerIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final List<String> TOPICS = List.of("empty", "many", "single");
    private static final int MANY = 300;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static KafkaCluster destination;
    private static Daemons daemons;
    private static ClusterOffsets there;
    private static ClusterOffsets here;

    @BeforeAll
    static void start() {
        source = CLUSTERS.start("source", KafkaCluster.builder().brokers(1));
        Bridges bridges = new Bridges(BridgeJar.find(), CLUSTERS.socketDir(), Map.of());
        destination = CLUSTERS.start(
                "destination", bridges.installIn(KafkaCluster.builder().brokers(1)));
        daemons = CLUSTERS.manage(new Daemons(
                destination,
                bridges,
                CLUSTERS.dir().resolve("daemons"),
                JavaCommand.ownClassPath(),
                Map.of("retry.backoff.max.ms", "1000", "discovery.interval.ms", "500")));
        daemons.start();
        there = CLUSTERS.manage(new ClusterOffsets(source.bootstrapServers()));
        here = CLUSTERS.manage(new ClusterOffsets(destination.bootstrapServers()));
    }

    private static Console mirrorctl(int exitCode, String... arguments) {
        Console run = Console.at(destination, arguments);
        assertThat(run.exitCode())
                .as(() -> String.join(" ", arguments) + "\n" + run.err() + run.out() + "\n"
                        + daemons.beside(1).logTail(40))
                .isEqualTo(exitCode);
        return run;
    }

    private static Console ok(String... arguments) {
        return mirrorctl(ExitCode.OK, arguments);
    }

    @Test
    void everyCommandFromTheFirstToTheLast() throws Exception {
        Records.create(source, "empty", 1, 1);
        Records.create(source, "single", 1, 1);
        Records.create(source, "many", 1, 1);
        Records.write(source, "single", 1, 1);
        Records.write(source, "many", 1, MANY);
        defineAndStart();
        pauseAndResume();
        failAndRecover();
        stopAndStartAgain();
        readAndDeleteWhatWasCut();
        deleteAndRestore();
        applyAndFailOver();
    }

    private static void defineAndStart() throws Exception {
        mirrorctl(ExitCode.REFUSED, "list");
        ok("create", "west", "--source", source.bootstrapServers(), "--topics", "empty,single,many");
        mirrorctl(ExitCode.REFUSED, "create", "west", "--source", source.bootstrapServers());
        assertThat(ok("describe", "west").out()).contains("no topics");
        ok("config", "west", "--set", "on.gap=fail");
        assertThat(ok("config", "west", "-o", "json")
                        .json()
                        .at("/config/on.gap")
                        .asText())
                .isEqualTo("fail");
        // A canary: no other topic that matches the mirror's patterns starts, not even through discovery.
        ok("start", "west", "--topics", "single");
        ok("sync", "west");
        assertThat(ok("describe", "west", "--all").out())
                .contains("single-0")
                .doesNotContain("empty-0")
                .doesNotContain("many-0");
        assertThat(ok("config", "west").out()).contains("not started: empty, many");
        ok("start", "west");
        requireStates("MIRRORING");
        awaitLevel();
        // A failover relies on these records when a leader does not respond.
        try (Mirrors mirrors = Mirrors.open(destination.bootstrapServers())) {
            assertThat(Poll.until(
                            SOON,
                            () -> mirrors.read(view -> Consistency.of(view, "west"))
                                    .orElseThrow()
                                    .plain()
                                    .containsAll(TOPICS)))
                    .as("all topics are stored as plain")
                    .isTrue();
        }
        mirrorctl(ExitCode.REFUSED, "start", "west", "--topics", "single");
        mirrorctl(ExitCode.REFUSED, "delete", "west");
    }

    private static void pauseAndResume() throws Exception {
        ok("pause", "west");
        requireStates("PAUSED");
        Records.write(source, "single", 1, 2);
        Records.write(source, "many", 1, 2);
        assertThat(here.require(partition("single")).highWatermark()).isEqualTo(1);
        ok("pause", "west");
        ok("resume", "west");
        requireStates("MIRRORING");
        awaitLevel();
    }

    /** Causes a gap, which needs an operator's decision. */
    private static void failAndRecover() throws Exception {
        ok("pause", "west");
        Records.write(source, "single", 1, 1);
        Records.write(source, "single", 1, 1);
        there.admin()
                .deleteRecords(Map.of(partition("single"), RecordsToDelete.beforeOffset(4)))
                .all()
                .get();
        ok("resume", "west", "--no-wait");
        assertThat(Poll.until(
                        SOON,
                        () -> ok("describe", "west", "--failed")
                                .out()
                                .contains("offsets 3..4 were deleted on the source")))
                .isTrue();
        ok("config", "west", "--set", "on.gap=continue");
        ok("recover", "west");
        requireStates("MIRRORING");
        awaitLevel();
        // The source keeps less than half of the destination's records, which may be a mistake.
        assertThat(Poll.until(SOON, () -> salvages().size() == 1)).isTrue();
        assertThat(salvages().at("/0/reason").asText()).isEqualTo("FULL_COPY");
        assertThat(ok("salvage", "prune", "west", "--older-than", "1ms").out()).contains("nothing to do", "skipped ");
        ok("salvage", "prune", "west", salvages().at("/0/id").asText());
        assertThat(salvages()).isEmpty();
    }

    private static void stopAndStartAgain() throws Exception {
        ok("stop", "west", "--topics", "empty");
        ok("stop", "west");
        ok("stop", "west");
        requireStates("STOPPED");
        TOPICS.forEach(topic -> Records.write(destination, topic, 1, 1));
        // The operator has not consented to their loss, or to that of a record written after the prompt, so every topic
        // stays unchanged and writable.
        assertThat(mirrorctl(ExitCode.REFUSED, "start", "west").err())
                .contains(
                        "3 records in 3 partitions written on the destination", "would cut single-0: 1 record, about ")
                .contains("--confirm-loss 3");
        mirrorctl(ExitCode.REFUSED, "start", "west", "--confirm-loss", "2");
        assertThat(ok("start", "west", "--dry-run").out())
                .contains("would cut many-0: 1 record, about ", ", newest 20");
        requireStates("STOPPED");
        // Each topic loses the mark and the local record, whether or not the list of salvages shows that yet. A topic
        // that was empty at the stop needs no further consent.
        assertThat(ok("start", "west", "--confirm-loss", "3").out())
                .contains("records cut: 3 (")
                .contains("in 3 truncations)");
        requireStates("MIRRORING");
        awaitLevel();
    }

    /** Each topic lost one local record, and the mark of the stop that precedes it. */
    private static void readAndDeleteWhatWasCut() throws Exception {
        assertThat(Poll.until(SOON, () -> salvages().size() == TOPICS.size()))
                .as(() -> ok("salvage", "list").out() + daemons.beside(1).logTail(40))
                .isTrue();
        for (JsonNode row : salvages()) {
            String id = row.path("id").asText();
            assertThat(row.path("reason").asText())
                    .isEqualTo(row.path("topic").asText().equals("empty") ? "FULL_COPY" : "PREPARING");
            assertThat(row.path("records").asInt()).isEqualTo(1);
            Path dir = CLUSTERS.dir().resolve("export-" + row.path("topic").asText());
            JsonNode exported = ok("salvage", "export", "west", id, "--to", dir.toString(), "-o", "json")
                    .json();
            assertThat(dumped(exported.at("/files/0").asText())).isEqualTo(2);
            mirrorctl(ExitCode.REFUSED, "salvage", "export", "west", id, "--to", dir.toString());
        }
        JsonNode first = salvages().path(0);
        assertThat(ok("salvage", "show", "west", first.path("id").asText()).out())
                .contains(first.path("path").asText());
        daemons.beside(1).kill();
        ok("salvage", "prune", "west", first.path("id").asText(), "--no-wait");
        assertThat(salvages()).hasSize(3);
        daemons.beside(1).start();
        // The request persists: the daemon that was down finds it once the transaction that it left open has ended.
        assertThat(Poll.until(SOON.multipliedBy(3), () -> salvages().size() == 2))
                .isTrue();
        assertThat(Path.of(first.path("path").asText())).doesNotExist();
        assertThat(ok("salvage", "prune", "west", "--older-than", "1ms").out()).contains("nothing to do", "skipped ");
        for (JsonNode row : salvages()) {
            ok("salvage", "prune", "west", row.path("id").asText());
        }
        assertThat(ok("salvage", "list", "west").out()).contains("no salvages");
        try (Stream<Path> files = Files.walk(CLUSTERS.dir().resolve("daemons/salvage"))) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    private static JsonNode salvages() {
        try {
            return ok("salvage", "list", "west", "-o", "json").json().path("salvages");
        } catch (IOException e) {
            throw new UncheckedIOException("what was printed is no JSON", e);
        }
    }

    /** Returns the number of records that Kafka's own tool finds in a file. */
    private static long dumped(String file) throws Exception {
        ToolRun run = ToolRun.main(
                KafkaClassPath.tools(Versions.DEFAULT),
                "",
                "org.apache.kafka.tools.DumpLogSegments",
                "--deep-iteration",
                "--files",
                file);
        assertThat(run.exitCode()).as(run.err() + run.out()).isZero();
        assertThat(run.out()).contains("isvalid: true").doesNotContain("isvalid: false");
        return run.out().lines().filter(line -> line.startsWith("| offset: ")).count();
    }

    private static void deleteAndRestore() throws Exception {
        Path file = CLUSTERS.dir().resolve("state.jsonl");
        ok("stop", "west");
        long records = ok("state", "export", file.toString(), "-o", "json")
                .json()
                .path("records")
                .asLong();
        assertThat(Files.readAllLines(file)).hasSize((int) records + 1);
        ok("delete", "west");
        assertThat(ok("list").out()).contains("no mirrors");
        mirrorctl(ExitCode.REFUSED, "state", "import", file.toString());
        ok("state", "import", file.toString(), "--state-topic", "restored", "--progress-topic", "restored-progress");
        assertThat(ok("list", "--state-topic", "restored", "--progress-topic", "restored-progress")
                        .out())
                .contains("west");
    }

    /** A GitOps reconciler repeats apply indefinitely, which must not undo a failover. */
    private static void applyAndFailOver() throws Exception {
        Records.create(source, "declared", 1, 1);
        Records.write(source, "declared", 1, MANY);
        Path file = CLUSTERS.dir().resolve("mirrors.yaml");
        String mirror = "mirrors: {east: {source: '" + source.bootstrapServers() + "', topics: [declared], settings: {";
        Files.writeString(file, mirror + "}}}");
        mirrorctl(ExitCode.DIFFERENCES, "apply", "-f", file.toString(), "--dry-run");
        assertThat(ok("list").out()).contains("no mirrors");
        assertThat(ok("apply", "-f", file.toString()).out()).contains("mirrorctl start east");
        ok("start", "east");
        Files.writeString(file, mirror + "on.gap: fail}}}");
        assertThat(ok("apply", "-f", file.toString()).out()).contains("east: set on.gap: default -> fail");
        Files.writeString(file, ok("export").out());
        assertThat(ok("apply", "-f", file.toString(), "--prune").out()).contains("nothing to change");

        ok("failover", "east");
        Records.write(destination, "declared", 1, 1);
        long end = here.require(partition("declared")).highWatermark();
        assertThat(ok("apply", "-f", file.toString(), "--prune").out()).contains("nothing to change");
        // Runs discovery for topics to start, which the file still names.
        ok("sync", "east");
        assertThat(ok("describe", "east", "-o", "json")
                        .json()
                        .at("/mirrors/0/topics/0/partitions/0/state")
                        .asText())
                .isEqualTo("STOPPED");
        Records.write(destination, "declared", 1, 1);
        assertThat(here.require(partition("declared")).highWatermark()).isGreaterThan(end);
    }

    private static TopicPartition partition(String topic) {
        return new TopicPartition(topic, 0);
    }

    private static void awaitLevel() {
        assertThat(Poll.until(SOON, () -> here.of(TOPICS).equals(there.of(TOPICS))))
                .as(() -> there.of(TOPICS) + " at the source, here " + here.of(TOPICS) + "\n"
                        + daemons.beside(1).logTail(40))
                .isTrue();
    }

    private static void requireStates(String state) throws Exception {
        JsonNode topics = ok("describe", "west", "-o", "json").json().at("/mirrors/0/topics");
        List<String> states = StreamSupport.stream(topics.spliterator(), false)
                .map(topic -> topic.at("/partitions/0/state").asText())
                .toList();
        assertThat(states).isEqualTo(List.of(state, state, state));
    }
}
