// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.StoppingStep;
import io.kmirrord.statemachine.Touch;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stop that overtakes a salvage or a queued truncation. Here a plain failover overtakes a consistent one. */
final class CancelledEffectsTest {
    private static final int PARTITIONS = 100;

    private final EngineFixture it;

    CancelledEffectsTest(@TempDir Path salvage) {
        it = new EngineFixture(salvage);
    }

    @AfterEach
    void close() {
        it.bridge.rule(request -> null);
        it.close();
    }

    /** Starts to rewind logs to offset 4. The logs stay as they are, and a follower stays at offset 8. */
    private void rewind(long logEnd) {
        it.bridge.rule(request -> respond(request, logEnd));

        it.mirror(1, Map.of("source.bootstrap.servers", "127.0.0.1:1"));
        Memory replicated = Memory.beginning(null).withTouch(Touch.MIRRORED).withContact("source", 1);
        Recorded state = new Recorded(
                new EffectId(1, 5, 2),
                StateName.MIRRORING,
                "",
                StateName.MIRRORING,
                replicated,
                -1,
                null,
                -1,
                -1,
                null,
                0,
                -1,
                0);
        Map<Integer, Rewind.Target> targets = new HashMap<>();
        for (int index = 0; index < PARTITIONS; index++) {
            targets.put(index, new Rewind.Target(4, 3, List.of()));
            it.topic.put(
                    new RecordKey.MirrorPartitionState("m", EngineFixture.ID, index, 1, 5),
                    new RecordValue.MirrorPartitionState("orders", state));
        }
        it.topic.put(
                new RecordKey.MirrorTopic("m", "orders", 1, 1, "op"),
                new RecordValue.MirrorTopic(
                        EngineFixture.ID,
                        Desired.STOPPED,
                        false,
                        false,
                        Map.of(),
                        Map.of(),
                        0,
                        new Rewind(targets, false),
                        0));
        it.led(6, PARTITIONS);
    }

    private static @Nullable Response respond(Request request, long logEnd) {
        if (request instanceof Request.Read read) {
            return new Response.Records(
                    logEnd,
                    logEnd,
                    MemoryRecords.withRecords(read.offset(), Compression.NONE, 3, new SimpleRecord(new byte[1]))
                            .buffer());
        }
        if (request instanceof Request.Describe describe) {
            return described(describe.partitions(), logEnd);
        }
        if (request instanceof Request.DescribeLight describe) {
            return described(describe.partitions(), logEnd);
        }
        return request instanceof Request.Truncate ? new Response.Cut(4, 3) : null;
    }

    private static Response described(List<TopicIdPartition> ids, long end) {
        List<Response.ReplicaState> replicas =
                List.of(new Response.ReplicaState(1, end, 1, true), new Response.ReplicaState(2, 8, 1, true));
        return new Response.Description(
                1,
                Map.of(EngineFixture.ID, new Fence("m", 1, Phase.MIRRORING, -1, new TreeMap<>())),
                ids.stream()
                        .map(id -> new Response.PartitionDescription(
                                id,
                                "orders",
                                true,
                                6,
                                1,
                                0,
                                end,
                                end,
                                end,
                                List.of(new Response.EpochEntry(3, 0)),
                                replicas,
                                -1,
                                0,
                                1 << 20,
                                false,
                                false,
                                false,
                                List.of()))
                        .toList());
    }

    /** Returns once every partition has taken its LMO. */
    private void stop() {
        it.desired(2, Desired.STOPPED);
        awaitAll(step -> step == StoppingStep.RAISING_EPOCH);
        assertThat(it.failures).isEmpty();
    }

    private void awaitAll(Predicate<StoppingStep> reached) {
        it.await(() -> it.engine.statuses().join().stream()
                        .filter(status -> status.state() instanceof PartitionState.Stopping stopping
                                && reached.test(stopping.step()))
                        .count()
                == PARTITIONS);
    }

    @Test
    void aStopWaitsForNoSalvageAndTruncatesNothing() {
        rewind(1L << 40);
        awaitAll(step -> step == StoppingStep.SALVAGING);
        stop();
        assertThat(it.salvaged).hasValue(0);
        assertThat(it.bridge.requests(Request.Truncate.class)).isEmpty();
    }

    @Test
    void aStopSendsNoQueuedTruncation() {
        rewind(7);
        awaitAll(step -> step == StoppingStep.TRUNCATING);
        it.await(() -> !it.bridge.requests(Request.Truncate.class).isEmpty());
        stop();
        assertThat(it.bridge.requests(Request.Truncate.class))
                .as("four series")
                .hasSizeBetween(1, TruncationPacer.AT_ONCE * TruncationPacer.MAX_SERIES);
        assertThat(it.salvaged.get()).isGreaterThanOrEqualTo(PARTITIONS);
    }
}
