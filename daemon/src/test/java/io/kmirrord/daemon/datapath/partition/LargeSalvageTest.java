// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the bytes that the measurement and the salvage of a large tail read. */
final class LargeSalvageTest {
    private static final MirrorPartition PARTITION = partition(0);
    private static final long RESERVE = 256L << 20;

    private final FakeBridge bridge = new FakeBridge();
    private final Random random = new Random(1);
    private final List<ByteBuffer> log = new ArrayList<>();
    private final AtomicLong free = new AtomicLong(1L << 40);
    private final AtomicLong bytesRead = new AtomicLong();
    private final ExecutorService pool = Salvage.threads();
    private final SalvageStore store;
    private Salvage salvage;

    LargeSalvageTest(@TempDir Path dir) {
        store = new SalvageStore(
                dir, new SalvageStore.Owner(1, "host-1"), folder -> free.get() - bytesIn(dir.toFile()), () -> 7);
        salvage = new Salvage(store, manifest -> {}, new BridgeEffects(bridge), pool, pool);
        bridge.rule(request -> request instanceof Request.Read read ? serve(read) : null);
        for (int batch = 0; batch < 4; batch++) {
            append();
        }
    }

    @AfterEach
    void stop() {
        pool.shutdownNow();
    }

    private static MirrorPartition partition(int index) {
        return new MirrorPartition(new PartitionId("west", new UUID(1, 2), index), "orders");
    }

    /** Counts only the records, and tolerates files that another thread removes. */
    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null
                ? (file.length() < 10_000 ? 0 : file.length())
                : Stream.of(children).mapToLong(LargeSalvageTest::bytesIn).sum();
    }

    private void append() {
        byte[] value = new byte[600_000];
        random.nextBytes(value);
        log.add(MemoryRecords.withRecords(log.size(), Compression.NONE, 3, new SimpleRecord(value))
                .buffer());
        bridge.log(PARTITION.bridgeId()).end(log.size());
    }

    private Response.Records serve(Request.Read read) {
        ByteBuffer batch = log.get((int) read.offset()).duplicate();
        bytesRead.addAndGet(batch.remaining());
        return new Response.Records(log.size(), log.size(), batch);
    }

    private int size() {
        return log.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    private CompletableFuture<Salvage.Saved> save(MirrorPartition partition, long bytes) {
        return salvage.save(
                partition,
                new Effect.Salvage(new EffectId(17, 1, 7), 0, bytes, SalvageReason.FULL_COPY, SalvageOrigin.NONE),
                "a",
                new Cancellation());
    }

    private CompletableFuture<Salvage.Saved> measureAndSave(MirrorPartition partition) {
        return salvage.measure(partition, 0, new Cancellation())
                .thenCompose(content -> save(partition, content.bytes()));
    }

    private void assertOnlyWholeSalvages(int count) throws IOException {
        ByteBuffer expected = ByteBuffer.allocate(size());
        log.forEach(batch -> expected.put(batch.duplicate()));
        assertThat(store.list()).hasSize(count);
        for (SalvageManifest manifest : store.list()) {
            assertThat(ByteBuffer.wrap(
                            Files.readAllBytes(Path.of(manifest.value().path()))))
                    .isEqualTo(expected.rewind());
            assertThat(manifest.key().salvageId()).endsWith("/17-1-7");
            assertThat(manifest.value().reason()).isEqualTo(SalvageReason.FULL_COPY);
            assertThat(List.of(
                            manifest.value().records(),
                            manifest.value().batches(),
                            manifest.value().endOffset()))
                    .containsOnly((long) log.size());
        }
        try (Stream<Path> files = Files.walk(store.dir())) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(2 * count);
        }
    }

    @Test
    void sixteenTailsAreReadOnceWithOneReadInFlight() throws IOException {
        AtomicLong inFlight = new AtomicLong();
        AtomicLong most = new AtomicLong();
        BridgeClient slow = (BridgeClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BridgeClient.class}, (self, method, arguments) -> {
                    if (!(arguments[0] instanceof Request.Read read)) {
                        return method.invoke(bridge, arguments);
                    }
                    most.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
                    return CompletableFuture.supplyAsync(
                            () -> {
                                inFlight.decrementAndGet();
                                return serve(read);
                            },
                            CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS));
                });
        salvage = new Salvage(store, manifest -> {}, new BridgeEffects(slow), pool, pool);
        List<CompletableFuture<Salvage.Saved>> all = new ArrayList<>();
        for (int index = 0; index < 16; index++) {
            bridge.log(partition(index).bridgeId()).end(log.size());
            all.add(measureAndSave(partition(index)));
        }
        assertThat(all.stream().map(CompletableFuture::join)).containsOnly(new Salvage.Saved(4, 4, size()));
        assertOnlyWholeSalvages(16);
        assertThat(bytesRead).hasValue(16L * size());
        assertThat(most).hasValue(1);
    }

    @Test
    void aRejectedReadIsRetriedInPlace() throws IOException {
        bridge.rule(request -> bridge.requests().size() % 3 != 0
                ? new BridgeException(ErrorCode.OVERLOADED, "retry")
                : request instanceof Request.Read read ? serve(read) : null);
        measureAndSave(PARTITION).join();
        assertOnlyWholeSalvages(1);
        assertThat(bytesRead).hasValue(size());
    }

    @Test
    void aMeasurementThatFailsLeavesNothingToSeal() throws IOException {
        bridge.rule(request -> request instanceof Request.Read read
                ? read.offset() == 3 ? new BridgeException(ErrorCode.STORAGE_ERROR, "bad disk") : serve(read)
                : null);
        assertThatThrownBy(
                        () -> salvage.measure(PARTITION, 0, new Cancellation()).join())
                .hasMessageContaining("bad disk");
        assertThatThrownBy(() -> save(PARTITION, 0).join()).hasMessageContaining("bad disk");
        assertOnlyWholeSalvages(0);
    }

    @Test
    void failedSpaceChecksDoNotReadTheLogAgain() throws IOException {
        free.set(RESERVE + size() - 1);
        for (int attempt = 1; attempt <= 5; attempt++) {
            bridge.log(PARTITION.bridgeId()).leaderEpoch(attempt);
            assertThatThrownBy(() -> measureAndSave(PARTITION).join())
                    .hasMessageContaining(size() + " for the records");
            assertOnlyWholeSalvages(0);
        }
        assertThat(bytesRead).hasValue(size());
        free.incrementAndGet();
        measureAndSave(PARTITION).join();
        assertOnlyWholeSalvages(1);
        assertThat(bytesRead).hasValue(2L * size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"appended", "replaced under another leader", "measured from another offset"})
    void aDraftOfOtherRecordsIsNotSealed(String change) throws IOException {
        salvage.measure(PARTITION, change.startsWith("measured") ? 1 : 0, new Cancellation())
                .join();
        if (change.startsWith("replaced")) {
            log.remove(3);
            bridge.log(PARTITION.bridgeId()).leaderEpoch(3);
        }
        if (!change.startsWith("measured")) {
            append();
        }
        save(PARTITION, size()).join();
        assertOnlyWholeSalvages(1);
    }

    @Test
    void aLogThatHasGrownIsMeasuredAgain() {
        salvage.measure(PARTITION, 0, new Cancellation()).join();
        append();
        assertThat(salvage.measure(PARTITION, 0, new Cancellation()).join().bytes())
                .isEqualTo(size());
    }

    @Test
    void ofSalvagesThatDoNotFitTogetherOnlyThoseThatFitAreRead() throws IOException {
        free.set(RESERVE + 2L * size());
        List<CompletableFuture<Boolean>> saved = IntStream.range(0, 8)
                .mapToObj(index -> save(partition(index), size()).handle((result, problem) -> problem == null))
                .toList();
        assertThat(saved.stream().filter(CompletableFuture::join)).hasSize(2);
        assertOnlyWholeSalvages(2);
        assertThat(bytesRead).hasValue(2L * size());
    }

    @Test
    void anUnmeasuredSalvageIsNotReadAgainUntilThereIsMoreSpace() throws IOException {
        free.set(RESERVE + size() - 1);
        for (int attempt = 1; attempt <= 5; attempt++) {
            assertThatThrownBy(() -> save(PARTITION, 0).join()).hasMessageContaining("for the records");
        }
        assertThat(bytesRead).hasValue(size());
        free.incrementAndGet();
        save(PARTITION, 0).join();
        assertOnlyWholeSalvages(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCancellationEndsTheReadsAndLeavesNoFile(boolean measures) throws IOException {
        Cancellation cancellation = new Cancellation();
        bridge.rule(request -> {
            if (request instanceof Request.Read read && read.offset() == 2) {
                cancellation.cancel();
            }
            return request instanceof Request.Read read ? serve(read) : null;
        });
        CompletableFuture<?> result = measures
                ? salvage.measure(PARTITION, 0, cancellation)
                : salvage.save(
                        PARTITION,
                        new Effect.Salvage(
                                new EffectId(17, 1, 7), 0, size(), SalvageReason.FULL_COPY, SalvageOrigin.NONE),
                        "a",
                        cancellation);
        assertThatThrownBy(result::join).hasCauseInstanceOf(CancellationException.class);
        assertThat(bridge.requests(Request.Read.class)).hasSize(3);
        assertOnlyWholeSalvages(0);
    }

    @Test
    void aRewindDoesNotQueueBehindOtherSalvages() {
        salvage = new Salvage(store, manifest -> {}, new BridgeEffects(bridge), busy -> {}, Runnable::run);
        assertThat(save(partition(1), size())).isNotDone();
        assertThat(salvage.save(
                        PARTITION,
                        new Effect.Salvage(new EffectId(17, 1, 7), 0, 0, SalvageReason.REWIND, SalvageOrigin.NONE),
                        "a",
                        new Cancellation()))
                .isCompletedWithValue(new Salvage.Saved(4, 4, size()));
    }
}
