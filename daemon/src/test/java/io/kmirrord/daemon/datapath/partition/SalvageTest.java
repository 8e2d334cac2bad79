// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SalvageTest {
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("west", new UUID(1, 2), 0), "orders");
    private static final List<FakeBatch> LOG =
            List.of(FakeBatch.of(60, 5, 3), FakeBatch.of(65, 1, 3), FakeBatch.of(70, 4, 4));
    private static final int BYTES = LOG.stream().mapToInt(FakeBatch::size).sum();

    @TempDir
    Path dir;

    private final FakeBridge bridge = new FakeBridge();
    private final AtomicLong free = new AtomicLong(1L << 40);
    private final AtomicInteger reported = new AtomicInteger();
    private final List<Long> readFrom = new ArrayList<>();
    private SalvageStore store;
    private Salvage salvage;

    @BeforeEach
    void make() {
        store = new SalvageStore(dir, new SalvageStore.Owner(1, "host-1"), folder -> free.get(), () -> 7);
        salvage = new Salvage(
                store, manifest -> reported.incrementAndGet(), new BridgeEffects(bridge), Runnable::run, Runnable::run);
        bridge.rule(request -> request instanceof Request.Read read ? batchAt(read.offset()) : null);
    }

    /** Returns one batch per response, so that a salvage needs several reads. */
    private Response.@Nullable Records batchAt(long offset) {
        readFrom.add(offset);
        ByteBuffer found = LOG.stream()
                .filter(batch -> batch.nextOffset() > offset)
                .findFirst()
                .map(batch -> ByteBuffer.wrap(batch.bytes()))
                .orElse(ByteBuffer.allocate(0));
        return new Response.Records(74, 74, found);
    }

    private Salvage.Saved save(long from) {
        return salvage.save(
                        PARTITION,
                        new Effect.Salvage(
                                new EffectId(17, 12, 7), from, BYTES, SalvageReason.ULE_RECOVERY, SalvageOrigin.NONE),
                        "cluster-a",
                        new Cancellation())
                .join();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> walk = Files.walk(dir)) {
            return walk.filter(Files::isRegularFile).toList();
        }
    }

    private static void isSalvageFailure(Throwable thrown, String... texts) {
        assertThat(thrown).isInstanceOf(CompletionException.class).hasRootCauseInstanceOf(EffectFailure.class);
        EffectFailure failure = (EffectFailure) Objects.requireNonNull(thrown.getCause());
        assertThat(failure.failure().code()).isEqualTo(FailureCode.SALVAGE_FAILED);
        assertThat(failure.failure().detail()).contains(texts);
    }

    @Test
    void everyBatchIsSavedByteForByte() throws IOException {
        assertThat(salvage.measure(PARTITION, 60, new Cancellation()).join().bytes())
                .isEqualTo(BYTES);
        assertThat(save(60)).isEqualTo(new Salvage.Saved(74, 10, BYTES));
        SalvageManifest manifest = store.list().get(0);
        ByteBuffer log = ByteBuffer.allocate(BYTES);
        LOG.forEach(batch -> log.put(batch.bytes()));
        assertThat(Path.of(manifest.value().path())).hasBinaryContent(log.array());
        assertThat(manifest.value().batches()).isEqualTo(3);
        assertThat(manifest.value().records()).isEqualTo(10);
        assertThat(manifest.value().endOffset()).isEqualTo(74);
        assertThat(manifest.value().reason()).isEqualTo(SalvageReason.ULE_RECOVERY);
        assertThat(reported).hasValue(1);
    }

    @Test
    void manySalvagesTakeTurns() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        bridge.rule(request -> {
            threads.add(Thread.currentThread());
            return new Response.Records(74, 74, ByteBuffer.wrap(LOG.get(2).bytes()));
        });
        ExecutorService pool = Salvage.threads();
        Salvage pooled =
                new Salvage(store, manifest -> reported.incrementAndGet(), new BridgeEffects(bridge), pool, pool);
        Effect.Salvage effect =
                new Effect.Salvage(new EffectId(17, 12, 7), 70, BYTES, SalvageReason.ULE_RECOVERY, SalvageOrigin.NONE);
        try {
            CompletableFuture.allOf(IntStream.range(0, 60)
                            .mapToObj(index ->
                                    new MirrorPartition(new PartitionId("west", new UUID(1, 2), index), "orders"))
                            .map(partition -> pooled.save(partition, effect, "cluster-a", new Cancellation()))
                            .toArray(CompletableFuture<?>[]::new))
                    .get(30, TimeUnit.SECONDS);
        } finally {
            pool.shutdownNow();
        }

        assertThat(store.list()).hasSize(60);
        assertThat(threads).hasSizeBetween(2, 16);
    }

    @Test
    void nothingToSaveLeavesNoFiles() throws IOException {
        assertThat(save(74)).isEqualTo(new Salvage.Saved(74, 0, 0));
        assertThat(files()).isEmpty();
        assertThat(reported).hasValue(0);
    }

    @Test
    void aFullDiskFailsTheTruncationBeforeTheLogIsRead() throws IOException {
        free.set(1_000);
        assertThatThrownBy(() -> save(60))
                .satisfies(thrown -> isSalvageFailure(thrown, dir.toString(), "1000 bytes are free", "" + BYTES));
        assertThat(readFrom).isEmpty();
        assertThat(files()).isEmpty();
        free.set(1L << 40);
        assertThat(save(60).bytes()).isEqualTo(BYTES);
    }

    @Test
    void aDiskThatFillsMeanwhileLeavesNothingBehind() throws IOException {
        bridge.rule(request -> {
            if (request instanceof Request.Read read && read.offset() > 60) {
                free.set(0);
            }
            return request instanceof Request.Read read ? batchAt(read.offset()) : null;
        });
        assertThatThrownBy(() -> save(60)).satisfies(thrown -> isSalvageFailure(thrown, "0 bytes are free"));
        assertThat(files()).isEmpty();
        assertThat(reported).hasValue(0);
    }

    /** If it were mistaken for the end of the log, the truncation would remove unsaved records. */
    @Test
    void aResponseWithoutProgressIsNotTheEndOfTheLog() throws IOException {
        bridge.rule(request -> request instanceof Request.Read read
                ? read.offset() >= 66 ? new Response.Records(74, 74, ByteBuffer.allocate(0)) : batchAt(read.offset())
                : null);
        assertThatThrownBy(() -> save(60))
                .satisfies(thrown -> isSalvageFailure(thrown, "ends at offset 74", "from offset 66"));
        assertThatThrownBy(
                        () -> salvage.measure(PARTITION, 60, new Cancellation()).join())
                .satisfies(thrown -> isSalvageFailure(thrown, "from offset 66"));
        assertThat(files()).isEmpty();
    }

    @Test
    void aRetryReplacesTheSalvageThatItRepeats() throws IOException {
        save(60);
        Effect.Salvage retry =
                new Effect.Salvage(new EffectId(17, 13, 20), 60, BYTES, SalvageReason.ULE_RECOVERY, SalvageOrigin.NONE);
        salvage.save(PARTITION, retry, "cluster-a", new Cancellation()).join();
        assertThat(store.list()).extracting(kept -> kept.key().salvageId()).containsExactly("orders-0/17-13-20");
        assertThat(files()).hasSize(2);
    }

    @Test
    void aSalvageOfOtherRecordsOrOfAnotherGenerationStays() throws IOException {
        save(60);
        save(65);
        Effect.Salvage later =
                new Effect.Salvage(new EffectId(18, 13, 20), 60, BYTES, SalvageReason.PREPARING, SalvageOrigin.NONE);
        salvage.save(PARTITION, later, "cluster-a", new Cancellation()).join();
        assertThat(store.list()).hasSize(3);
    }
}
