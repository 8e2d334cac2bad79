// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.mirror.StateValues;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Records of the mirror west and others. */
public final class Samples {
    public static final long GENERATION = FakeCluster.NOW_MS - 3_600_000;
    public static final int EPOCH = 7;

    private Samples() {}

    public static StateRecord mirror(String name, String... includes) {
        return new StateRecord(
                new RecordKey.Mirror(name, 1, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.bootstrap.servers", name + "-source:9092"),
                        List.of(includes),
                        List.of(),
                        null,
                        GENERATION - 1,
                        false,
                        GENERATION - 1));
    }

    /** Returns the id that a topic of this name has in these samples. */
    public static UUID id(String topic) {
        return UUID.nameUUIDFromBytes(topic.getBytes(StandardCharsets.UTF_8));
    }

    public static StateRecord desired(String mirror, String topic, Desired desired) {
        return new StateRecord(
                new RecordKey.MirrorTopic(mirror, topic, GENERATION, 0, "op-0"),
                StateValues.topic(id(topic), desired, false, false, GENERATION));
    }

    public static StateRecord state(String mirror, String topic, int partition, StateName state, int step) {
        return record(mirror, topic, partition, recorded(state, GENERATION, step, null, 0, -1));
    }

    public static StateRecord failed(
            String mirror, String topic, int partition, FailureCode code, int attempt, long nextRetryMs) {
        return failed(mirror, topic, partition, new Failure(code, "broker 3 said so"), attempt, nextRetryMs);
    }

    public static StateRecord failed(
            String mirror, String topic, int partition, Failure failure, int attempt, long nextRetryMs) {
        return record(
                mirror, topic, partition, recorded(StateName.FAILED, GENERATION, 9, failure, attempt, nextRetryMs));
    }

    /** Returns the state of a partition that failed permanently under a revision of the desired state. */
    public static StateRecord failedUnder(String mirror, String topic, int revision, int step) {
        Memory memory = Memory.beginning(null).withFailedRevision(revision);
        Failure failure = new Failure(FailureCode.SOURCE_DIVERGED, "broker 3 said so");
        return record(mirror, topic, 0, recorded(StateName.FAILED, GENERATION, step, memory, failure, 1, -1));
    }

    public static StateRecord record(String mirror, String topic, int partition, Recorded recorded) {
        return new StateRecord(
                new RecordKey.MirrorPartitionState(
                        mirror, id(topic), partition, recorded.id().generation(), EPOCH),
                new RecordValue.MirrorPartitionState(topic, recorded));
    }

    /** Returns the state of a mirroring partition that lacks records which the source deleted. */
    public static StateRecord missing(String mirror, String topic, int partition, long from, long to) {
        return record(
                mirror,
                topic,
                partition,
                recorded(
                        StateName.MIRRORING,
                        GENERATION,
                        9,
                        Memory.beginning(null).withGap(from, to),
                        null,
                        0,
                        -1));
    }

    /** Returns the state of a mirroring partition after truncations. */
    public static StateRecord cut(String mirror, String topic, int partition, long generation, Cuts cuts) {
        var memory = new Memory(
                Touch.MIRRORED,
                "source-cluster",
                null,
                null,
                0,
                0,
                EPOCH,
                Gaps.NONE,
                -1,
                cuts,
                0,
                0,
                0,
                0,
                Anchor.NONE,
                0,
                -1,
                OffsetGaps.NONE,
                Continuity.NONE,
                false);
        return record(mirror, topic, partition, recorded(StateName.MIRRORING, generation, 30, memory, null, 0, -1));
    }

    public static Recorded recorded(
            StateName state, long generation, int step, @Nullable Failure failure, int attempt, long nextRetryMs) {
        return recorded(state, generation, step, Memory.beginning(null), failure, attempt, nextRetryMs);
    }

    public static Recorded recorded(
            StateName state,
            long generation,
            int step,
            Memory memory,
            @Nullable Failure failure,
            int attempt,
            long nextRetryMs) {
        var stopped = state == StateName.STOPPED;
        return new Recorded(
                new EffectId(generation, EPOCH, step),
                state,
                "",
                state == StateName.FAILED ? StateName.MIRRORING : state,
                memory,
                -1,
                stopped ? new Position("source-cluster", 5, 1200, 1 << 20, GENERATION) : null,
                stopped ? 1 << 20 : -1,
                stopped ? 1201 : -1,
                failure,
                attempt,
                nextRetryMs,
                GENERATION + 60_000);
    }

    /** Returns a salvage with the id topic-partition/17-7-step. */
    public static StateRecord salvage(String mirror, String topic, int partition, int step, int node, long ageMs) {
        var id = topic + "-" + partition + "/17-" + EPOCH + "-" + step;
        return new StateRecord(
                new RecordKey.Salvage(mirror, id),
                new RecordValue.Salvage(
                        topic,
                        id(topic),
                        partition,
                        17,
                        EPOCH,
                        SalvageReason.PREPARING,
                        node == 2 ? "source-cluster" : null,
                        60,
                        80,
                        2,
                        18,
                        1_234,
                        0xfedc_ba98L,
                        node,
                        "host-" + node,
                        "/var/lib/kmirrord/salvage/" + mirror + "/" + id + ".log",
                        FakeCluster.NOW_MS - ageMs,
                        SalvageOrigin.NONE.of(SalvageOrigin.END_DRILL)));
    }

    public static StateRecord heartbeat(int node, long ageMs) {
        return new StateRecord(
                new RecordKey.Heartbeat(node),
                new RecordValue.Heartbeat(
                        1,
                        "host-" + node,
                        node == 1 ? "0.8.0+0123456789ab" : "0.7.0",
                        true,
                        FakeCluster.NOW_MS - ageMs,
                        "",
                        null,
                        List.of(),
                        node == 1 ? Map.of("west", coordinated(2_000)) : Map.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1));
    }

    /** A coordinator whose last successful group sync has an age, and whose discovery is current. */
    public static Coordinated coordinated(long groupsAgeMs) {
        return new Coordinated(
                3_600_000,
                Map.of(
                        Coordinated.DISCOVERY,
                        new Coordinated.Round(5_000, 30_000),
                        "groups",
                        new Coordinated.Round(groupsAgeMs, 10_000)));
    }

    public static DestinationTopic facts(String topic, Integer... leaders) {
        return new DestinationTopic(
                id(topic),
                Arrays.asList(leaders),
                Collections.nCopies(leaders.length, new DestinationTopic.Replicas(3, 3)));
    }

    /** A current report of the daemon on node {@code partition + 1}. */
    public static PartitionProgress progress(String mirror, String topic, int partition, long source, long local) {
        return new PartitionProgress(
                new PartitionId(mirror, id(topic), partition),
                topic,
                0,
                0,
                source,
                local,
                local,
                12,
                -1,
                4096,
                "",
                FakeCluster.NOW_MS - 1_000,
                new PartitionProgress.Confirmation(partition + 1, FakeCluster.NOW_MS - 1_000, source >= 0));
    }

    /** Returns the report of a partition whose source last responded 95 s ago. */
    public static PartitionProgress withoutSource(String mirror, String topic, int partition) {
        return new PartitionProgress(
                new PartitionId(mirror, id(topic), partition),
                topic,
                0,
                0,
                1_000,
                1_000,
                1_000,
                95_000,
                FakeCluster.NOW_MS - 95_000,
                0,
                "",
                0);
    }

    /** Returns a heartbeat of node 9 that reports fenced topics which the state topic has lost. */
    public static StateRecord forgotten(long ageMs, FencedTopic... topics) {
        return new StateRecord(
                new RecordKey.Heartbeat(9),
                new RecordValue.Heartbeat(
                        1,
                        "h",
                        "1",
                        true,
                        FakeCluster.NOW_MS - ageMs,
                        "",
                        null,
                        List.of(),
                        Map.of(),
                        List.of(topics),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1));
    }
}
