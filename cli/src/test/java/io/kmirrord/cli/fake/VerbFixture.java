// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The mirror west with the topics orders (2 partitions) and users (1), both mirrored. */
public final class VerbFixture {
    static final String MIRROR = "west";

    private VerbFixture() {}

    public static FakeCluster west() {
        var cluster = new FakeCluster();
        cluster.state.seed(
                Samples.mirror(MIRROR, "orders", "users"),
                Samples.desired(MIRROR, "orders", Desired.MIRRORING),
                Samples.desired(MIRROR, "users", Desired.MIRRORING),
                Samples.state(MIRROR, "orders", 0, StateName.MIRRORING, 4),
                Samples.state(MIRROR, "orders", 1, StateName.MIRRORING, 4),
                Samples.state(MIRROR, "users", 0, StateName.MIRRORING, 4),
                Samples.heartbeat(1, 2_000),
                Samples.heartbeat(2, 3_000));
        cluster.topics.put("orders", Samples.facts("orders", 1, 2));
        cluster.topics.put("users", Samples.facts("users", 1));
        return cluster;
    }

    /** Lets the daemons report that every partition is caught up at offset 100. */
    public static void caughtUp(FakeCluster cluster) {
        List.of(
                        Samples.progress(MIRROR, "orders", 0, 100, 100),
                        Samples.progress(MIRROR, "orders", 1, 100, 100),
                        Samples.progress(MIRROR, "users", 0, 100, 100))
                .forEach(report -> cluster.progress.put(report.partition(), report));
    }

    /** Simulates daemons that immediately bring every partition of a topic into its desired state. */
    public static void obey(FakeCluster cluster, StateName reached) {
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic desired
                ? IntStream.range(0, partitions(cluster, desired.topic()))
                        .mapToObj(partition -> Samples.record(
                                MIRROR,
                                desired.topic(),
                                partition,
                                Samples.recorded(reached, desired.generation(), 20, null, 0, -1)))
                        .toList()
                : List.of());
    }

    private static int partitions(FakeCluster cluster, String topic) {
        var facts = Objects.requireNonNull(cluster.topics.get(topic));
        return facts.isHidden() ? 1 : facts.leaders().size();
    }

    /** Asserts that a command was rejected with the given error code and wrote nothing. */
    public static void refused(FakeCluster cluster, Run run, CliError error, String... texts) {
        assertThat(run.err())
                .contains(error.number() + ": ")
                .contains("what to do: ")
                .contains(texts);
        assertThat(run.exitCode()).isEqualTo(error.exitCode());
        assertThat(run.out()).isEmpty();
        assertThat(cluster.state.written()).isEmpty();
    }

    /** Returns the written values of a type. */
    public static <V extends RecordValue> List<V> written(FakeCluster cluster, Class<V> type) {
        return cluster.state.written().stream()
                .map(StateRecord::value)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Lets each daemon report the given salvage space in bytes. */
    public static void upgradeDaemons(FakeCluster cluster, long salvageRoom) {
        List.of(1, 2)
                .forEach(node -> cluster.state.seed(new StateRecord(
                        new RecordKey.Heartbeat(node),
                        new RecordValue.Heartbeat(
                                9,
                                "host-" + node,
                                "0.7.0",
                                true,
                                FakeCluster.NOW_MS,
                                "",
                                null,
                                List.of(),
                                Map.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                Rehearsal.NONE,
                                BridgeCondition.NONE,
                                salvageRoom))));
    }
}
