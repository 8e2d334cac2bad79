// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static io.kmirrord.bridge.server.ServerFixture.append;
import static io.kmirrord.bridge.server.ServerFixture.begin;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.MovedList;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogsTest {

    @Test
    void logsOneLinePerKindAndMinuteWithTheSuppressedCount() {
        AtomicLong now = new AtomicLong(5);
        LogLimiter limiter = new LogLimiter(LoggerFactory.getLogger(LogsTest.class), now::get);
        assertThat(limiter.admit("peer", "first\nforged")).isEqualTo("first?forged");
        for (int i = 0; i < 1000; i++) {
            now.addAndGet(1_000_000);
            assertThat(limiter.admit("peer", "again")).isNull();
        }
        assertThat(limiter.admit("bind", "other")).isEqualTo("other");
        now.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(limiter.admit("peer", "later")).isEqualTo("later (1000 more since the last such line)");
        now.addAndGet(TimeUnit.MINUTES.toNanos(2));
        assertThat(limiter.admit("peer", "much later")).isEqualTo("much later");
    }

    @Test
    void kindsAreBoundedAndOldOnesEvicted() {
        AtomicLong now = new AtomicLong();
        LogLimiter limiter = new LogLimiter(LoggerFactory.getLogger(LogsTest.class), now::get);
        int admitted = 0;
        for (int i = 0; i < 1000; i++) {
            admitted += limiter.admit("kind " + i, "line") == null ? 0 : 1;
        }
        assertThat(admitted).isEqualTo(256);
        now.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(limiter.admit("one more", "line")).isEqualTo("line");
    }

    @Test
    void clientInputCannotForgeAnAuditLine() {
        MirrorRef ref = new MirrorRef("m\nop=FAKE", 3);
        Request request = new Request.AbortOpen(ref, ServerFixture.partition(1), 4);
        String line = AuditLog.line("kafka", "evil\" outcome=\"OK\r\n", "orders", request, "x".repeat(9000), 12);
        assertThat(line).doesNotContain("\n", "\r", "evil\"").startsWith("op=ABORT_OPEN user=kafka client=\"evil' ");
        assertThat(line)
                .contains(" topic=orders ", "generation=3", "leaderEpoch=4", "took_ms=12")
                .hasSizeLessThan(3000);
    }

    @Test
    void longListsDoNotHideTheStepOrTheMovedClients() {
        List<UUID> topics =
                Stream.generate(UUID::randomUUID).limit(Hold.MAX_TOPICS).toList();
        List<String> moved =
                IntStream.range(0, 1_000).mapToObj(i -> "User:app " + i).toList();
        Request put = new Request.PutHold(topics, new Hold(7, Hold.Step.COMMITTED, 9, "west", "east"), moved, true);
        assertThat(AuditLog.line("kmirrord", "daemon", "", put, "OK", 1))
                .contains(
                        " step=COMMITTED force=true hold=v1;7;COMMITTED;9;west;east ",
                        " moved=" + MovedList.toText(moved) + " topics=8000 ")
                .hasSizeLessThan(MovedList.MAX_TEXT);
        List<Integer> partitions = IntStream.range(0, 5_000).boxed().toList();
        Request stop = new Request.AdvanceFence(new MirrorRef("m", 1), topics.get(0), Phase.STOPPING, partitions, true);
        assertThat(AuditLog.line("kmirrord", "daemon", "orders", stop, "OK", 1)).contains(" decide_stop=true ");
    }

    @Test
    void readsGetALinePerUserPartitionAndMinute() {
        AuditLog log = new AuditLog(line -> {});
        String daemon = "kmirrord";
        Request first = new Request.Read(ServerFixture.partition(0), 5, 100);
        Request next = new Request.Read(ServerFixture.partition(0), 9, 100);
        long minute = TimeUnit.MINUTES.toNanos(1);
        assertThat(log.isDue(daemon, first, 0)).isTrue();
        assertThat(log.isDue(daemon, next, minute - 1)).isFalse();
        assertThat(log.isDue("root", next, minute - 1)).isTrue();
        assertThat(log.isDue(daemon, new Request.Read(ServerFixture.partition(1), 5, 100), minute - 1))
                .isTrue();
        assertThat(log.isDue(daemon, next, minute)).isTrue();
        // Reads of very many partitions cost log lines, not memory, and every read is logged.
        for (int i = 0; i < 20_000; i++) {
            assertThat(log.isDue(daemon, new Request.Read(ServerFixture.partition(100 + i), 0, 1), minute))
                    .isTrue();
        }
        assertThat(log.isDue(daemon, next, minute + 1)).isTrue();
    }

    @Test
    void cleanerLimitsGetALinePerUserTopicAndMinute() {
        AuditLog log = new AuditLog(line -> {});
        TopicIdPartition partition = ServerFixture.partition(0);
        Request limit = new Request.LimitCleaner(new MirrorRef("m", 1), partition.topicId(), Map.of());
        assertThat(log.isDue("kmirrord", limit, 0)).isTrue();
        assertThat(log.isDue("kmirrord", limit, 1)).isFalse();
        assertThat(log.isDue("kmirrord", new Request.Read(partition, 0, 1), 1)).isTrue();
        assertThat(log.isDue("kmirrord", limit, TimeUnit.MINUTES.toNanos(1))).isTrue();
    }

    @Test
    void everyAuditedRequestReportsItsTopic() {
        TopicIdPartition partition = ServerFixture.partition(0);
        Fence fence = new Fence("m", 1, Phase.PREPARING, -1, new TreeMap<>());
        for (Request request : List.of(
                begin(0),
                new Request.Read(partition, 0, 0),
                new Request.PutFence(partition.topicId(), fence),
                new Request.EnsureEpoch(fence.ref(), partition.topicId(), Map.of()))) {
            assertThat(AuditLog.topicOf(request)).isEqualTo(partition.topicId());
        }
        assertThat(AuditLog.topicOf(new Request.ReserveProducerIds(1))).isNull();
    }

    @Test
    void everyOperationIsAuditedUnlessItIsListedAsQuiet() {
        Set<Class<?>> quiet = Set.of(
                Request.Hello.class,
                Request.Watch.class,
                Request.Describe.class,
                Request.DescribeLight.class,
                Request.Append.class,
                Request.Await.class,
                Request.DescribeStop.class,
                Request.CheckTruncations.class,
                Request.EndOffsetForEpoch.class,
                Request.CheckControllers.class,
                Request.ValidateTopic.class,
                Request.DescribeHolds.class,
                Request.DescribeMove.class,
                Request.DescribeBridge.class,
                Request.DescribeAllowedTopics.class,
                Request.DescribeFrameLimit.class,
                Request.DescribeCleanerLimits.class,
                Request.DescribeRpoLimits.class,
                Request.ProduceTimes.class);
        MirrorRef ref = new MirrorRef("m", 1);
        TopicIdPartition partition = ServerFixture.partition(0);
        Fence fence = new Fence("m", 1, Phase.PREPARING, -1, new TreeMap<>());
        List<Request> all = List.of(
                new Request.Hello(1, 1, ""),
                new Request.Watch(),
                new Request.Describe(List.of()),
                new Request.DescribeLight(List.of()),
                begin(0),
                append(0, 0, ByteBuffer.allocate(0)),
                new Request.Truncate(ref, partition, 0, 0, 0, 0),
                ServerFixture.restart(0, 0),
                ServerFixture.await(0, 0),
                new Request.EndOffsetForEpoch(partition, 0),
                new Request.Read(partition, 0, 0),
                new Request.SetLogStart(ref, partition, 0, 0),
                new Request.AbortOpen(ref, partition, 0),
                new Request.ResetMark(ref, partition, 0),
                new Request.MarkGap(ref, partition, 0, 1_000),
                new Request.PutFence(partition.topicId(), fence),
                new Request.CreateTopic(partition.topicId(), "t", 1, (short) 1, 0, Map.of(), fence),
                new Request.ValidateTopic(
                        new Request.CreateTopic(partition.topicId(), "t", 1, (short) 1, 0, Map.of(), fence)),
                new Request.EnsureEpoch(ref, partition.topicId(), Map.of()),
                new Request.ReserveProducerIds(1),
                new Request.AdvanceFence(ref, partition.topicId(), Phase.MIRRORING, List.of(), false),
                new Request.ProduceTimes(),
                new Request.PutHold(List.of(), Hold.UNREADABLE, List.of(), false),
                new Request.DescribeHolds(List.of()),
                new Request.DescribeMove(),
                new Request.DescribeBridge(),
                new Request.DescribeAllowedTopics(),
                new Request.DescribeFrameLimit(),
                new Request.CheckTruncations(List.of()),
                new Request.DistrustReplicas(ref, partition.truncatedTo(0), 0, List.of(2), true),
                new Request.DescribeStop(partition, 0, 0),
                new Request.DescribeRpoLimits(),
                new Request.PutRpoLimit("", List.of()),
                new Request.PutRpoTimes(0, List.of(new Request.ConfirmedTopic(partition.topicId(), 0, 0, Map.of()))),
                new Request.EndOpen(ref, partition, 0, List.of(7L)),
                new Request.LimitCleaner(ref, partition.topicId(), Map.of()),
                new Request.ReleaseCleaner(ref, partition.topicId()),
                new Request.HoldCompaction(ref, partition.topicId(), 1, true),
                new Request.DescribeCleanerLimits(List.of()),
                new Request.CheckControllers(List.of()));
        assertThat(all).hasSize(Request.class.getPermittedSubclasses().length);
        assertThat(all)
                .allSatisfy(
                        request -> assertThat(AuditLog.covers(request)).isEqualTo(!quiet.contains(request.getClass())));
    }
}
