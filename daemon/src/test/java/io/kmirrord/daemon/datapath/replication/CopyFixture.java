// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.limits.Retention;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.process.Poll;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;

/** Replicates two partitions from an in-memory source through an in-memory bridge. */
abstract class CopyFixture {
    static final Duration DEADLINE = Duration.ofSeconds(20);
    static final UUID ID = new UUID(1, 2);
    static final TopicIdPartition P0 = new TopicIdPartition(ID, 0);
    static final TopicIdPartition P1 = new TopicIdPartition(ID, 1);

    final FakeSource source = new FakeSource();
    final FakeBridge bridge = new FakeBridge();
    final EventQueue queue = new EventQueue("kmirrord-shard-0");
    final Map<TopicIdPartition, CopyRunner> runners = new ConcurrentHashMap<>();
    final Map<TopicIdPartition, List<CopyReport>> reports = new ConcurrentHashMap<>();
    final Map<TopicIdPartition, Allowance> allowances = new ConcurrentHashMap<>();
    final AtomicLong fetched = new AtomicLong();
    final AtomicLong metered = new AtomicLong();
    final AtomicLong refreshes = new AtomicLong();
    /** The source's pending responses, which the test completes; empty unless the source is silent. */
    final List<CompletableFuture<Void>> answers = new CopyOnWriteArrayList<>();

    volatile boolean silent;
    volatile boolean tombstonesMayBeGone;
    volatile boolean compacted;
    volatile boolean polling = true;
    volatile CompletableFuture<LastBatch> tail =
            CompletableFuture.completedFuture(new LastBatch(Tail.ABSENT, null, -1));
    final FetchPace pace = new FetchPace(System::nanoTime, queue::schedule);
    final LimitedTopics limited = new LimitedTopics();
    final MirrorCopies copies = new MirrorCopies(
            queue,
            new CopySettings(
                    bridge,
                    source,
                    target -> tail,
                    (target, epoch, end) -> CompletableFuture.completedFuture(false),
                    new Limits(2, 1 << 20, new Backoff(Duration.ofMillis(10), Duration.ofMillis(50)), 3, 1 << 20),
                    new FetchOptions(500, 1, 1 << 20),
                    300,
                    pace.of("m"),
                    new FetchRounds(pace.of("m").interval(), bridge),
                    refreshes::incrementAndGet,
                    this::answer,
                    () -> -1,
                    topic -> null,
                    topic -> compacted,
                    topic -> this.retention,
                    limited,
                    ForkJoinPool.commonPool(),
                    new SplittableRandom(1),
                    new Meter()));

    volatile Retention retention = Retention.FOREVER;

    CompletableFuture<Void> answer() {
        CompletableFuture<Void> one = new CompletableFuture<>();
        if (silent) {
            answers.add(one);
        } else {
            one.complete(null);
        }
        return one;
    }

    final class Meter implements CopyMeter {
        @Override
        public void fetched(String mirror, long bytes) {
            fetched.addAndGet(bytes);
        }

        @Override
        public void appended(String mirror, long bytes, int batches, long nanos) {
            metered.addAndGet(bytes);
        }
    }

    CopyFixture() {
        queue.repeat(
                () -> {
                    if (polling) {
                        copies.poll();
                    }
                },
                Duration.ofMillis(20));
    }

    @AfterEach
    void close() {
        queue.post(copies::close);
        queue.close();
    }

    void view(UUID id, int epoch) {
        view(id, epoch, true);
    }

    void view(UUID id, int epoch, boolean kafkaId) {
        Map<Integer, SourceTopic.Partition> partitions = new HashMap<>();
        partitions.put(0, new SourceTopic.Partition(1, epoch));
        partitions.put(1, new SourceTopic.Partition(2, epoch));
        SourceView view = new SourceView(
                Map.of("orders", new SourceTopic("orders", id, kafkaId, partitions)),
                Map.of(),
                Map.of(),
                Map.of(),
                null,
                "source");
        queue.post(() -> copies.view(view));
    }

    void led(TopicIdPartition partition, int epoch) {
        CopyRunner.Target target = new CopyRunner.Target(
                new MirrorRef("m", 1), partition, "orders", epoch, "source", Anchor.NONE, -1, Continuity.NONE);
        reports.put(partition, new CopyOnWriteArrayList<>());
        queue.post(() -> runners.put(
                partition,
                copies.start(
                        target,
                        allowances.computeIfAbsent(partition, first -> new Allowance()),
                        new Tombstones(() -> tombstonesMayBeGone, CompletableFuture::completedFuture),
                        report -> reports.getOrDefault(partition, List.of()).add(report))));
    }

    CompletableFuture<Void> stop(TopicIdPartition partition) {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        queue.post(() -> {
            var _ = copies.stop(Objects.requireNonNull(runners.get(partition))).thenAccept(stopped::complete);
        });
        return stopped;
    }

    boolean failed(TopicIdPartition partition, FailureCode code) {
        return reports.getOrDefault(partition, List.of()).stream()
                .anyMatch(report -> report instanceof CopyReport.Failed failed
                        && failed.failure().code() == code);
    }

    boolean diverged(TopicIdPartition partition) {
        return reports.getOrDefault(partition, List.of()).stream().anyMatch(CopyReport.Diverged.class::isInstance);
    }

    static TopicPartition name(TopicIdPartition partition) {
        return new TopicPartition("orders", partition.partition());
    }

    byte[] fill(TopicIdPartition partition, long from, int batches, int epoch) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < batches; i++) {
            FakeBatch batch = FakeBatch.of(from + 5L * i, 5, epoch);
            source.append(name(partition), batch);
            all.writeBytes(batch.bytes());
        }
        return all.toByteArray();
    }

    static void await(BooleanSupplier condition) {
        assertThat(Poll.until(DEADLINE, condition)).isTrue();
    }

    static CompletableFuture<LastBatch> tail(Tail tail, FakeBatch ours) {
        return CompletableFuture.completedFuture(new LastBatch(
                tail,
                RecordBatches.headers(Unpooled.wrappedBuffer(ours.bytes())).get(0),
                -1));
    }

    long sourceEnd(TopicIdPartition partition) {
        CompletableFuture<Long> end = new CompletableFuture<>();
        queue.post(() -> {
            Progress progress = Objects.requireNonNull(runners.get(partition)).progress();
            end.complete(progress == null ? -1 : progress.sourceHighWatermark());
        });
        return end.join();
    }
}
