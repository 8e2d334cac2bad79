// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters in memory after a failover of topic orders from west to east, at offset 100. */
public abstract class FailedOverClusters {
    protected static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    protected static final int STOP_EPOCH = 1 << 20;

    protected final FakeCluster east = new FakeCluster();
    protected final FakeCluster west = new FakeCluster();

    @TempDir
    protected Path dir;

    @BeforeEach
    void failOver() throws IOException {
        Files.writeString(dir.resolve("clusters"), "east.bootstrap.servers=e:9092\nwest.bootstrap.servers=w:9092\n");
        east.state.clusterId("east-id");
        west.state.clusterId("west-id");
        east.connectTo("w:9092", west);
        west.removeStateTopic();
        west.state.react(FailedOverClusters::daemons);
        define(east, "west", "west-id", Map.of("topic.config.retention.ms", "1000", "groups.include", "app-.*"));
        stopped(east, "west", "orders", 5, STOP_EPOCH);
        west.topics.put("orders", Samples.facts("orders", 1));
        west.offsets.put(ORDERS, new LogOffsets(0, 112, -1));
        east.ends.put(ORDERS, 131L);
    }

    protected static void define(FakeCluster cluster, String mirror, String sourceId, Map<String, String> settings) {
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.profile", mirror);
        List<String> patterns = List.of("orders.*");
        cluster.state.seed(new StateRecord(
                new RecordKey.Mirror(mirror, 1, "op-0"),
                new RecordValue.Mirror(config, patterns, List.of(), patterns, sourceId, 1, false, 1, 0)));
    }

    protected void defineReverse(int revision, List<String> excludes) {
        List<String> patterns = List.of("payments.*");
        west.state.seed(new StateRecord(
                new RecordKey.Mirror("east", revision, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "east"), patterns, excludes, patterns, "east-id", 1, false, 1, 0)));
    }

    protected static void stopped(FakeCluster cluster, String mirror, String topic, int lme, int stopEpoch) {
        Recorded stop = new Recorded(
                new EffectId(Samples.GENERATION, Samples.EPOCH, 9),
                StateName.STOPPED,
                "",
                StateName.STOPPED,
                Memory.beginning(null),
                -1,
                new Position("source", lme, 100, stopEpoch, 0),
                stopEpoch,
                100,
                null,
                0,
                -1,
                0);
        cluster.state.seed(Samples.desired(mirror, topic, Desired.STOPPED), Samples.record(mirror, topic, 0, stop));
        cluster.topics.put(topic, Samples.facts(topic, 1));
    }

    /** Passes every check, and starts orders. */
    protected static List<StateRecord> daemons(StateRecord record) {
        if (!(record.key() instanceof RecordKey.Request key) || record.value() == null) {
            return List.of();
        }
        StateRecord done = new StateRecord(
                new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                new RecordValue.Outcome(true, "ok", 1, FakeCluster.NOW_MS, Map.of()));
        if (!(record.value() instanceof DaemonRequest.StartRequest start)) {
            return List.of(done);
        }
        return List.of(
                new StateRecord(
                        new RecordKey.MirrorTopic(key.mirror(), "orders", start.generation(), 0, key.requestId()),
                        StateValues.topic(Samples.id("orders"), Desired.MIRRORING, false, false, 1)),
                Samples.record(
                        key.mirror(),
                        "orders",
                        0,
                        Samples.recorded(StateName.MIRRORING, start.generation(), 1, null, 0, -1)),
                done);
    }

    protected Run run(int exitCode, String line) {
        Run run = east.runIn(
                Map.of(NamedCluster.FILE_VARIABLE, dir.resolve("clusters").toString()), line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run;
    }

    /** Returns the error of a command that changes neither cluster. */
    protected String rejected(int exitCode, String line) {
        Run run = run(exitCode, line);
        assertUnchanged();
        return run.err();
    }

    protected void assertUnchanged() {
        assertThat(east.state.written()).isEmpty();
        assertThat(west.state.written()).isEmpty();
        assertThat(west.createAsked()).isFalse();
    }

    protected static <T> List<T> written(FakeCluster cluster, Class<T> type) {
        return cluster.state.written().stream()
                .map(StateRecord::value)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Returns the first revisions of mirrors. */
    protected static List<RecordValue.Mirror> created(FakeCluster cluster) {
        return cluster.state.written().stream()
                .filter(record -> record.key() instanceof RecordKey.Mirror key && key.revision() == 1)
                .map(record -> (RecordValue.Mirror) Objects.requireNonNull(record.value()))
                .toList();
    }
}
