// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.protocol.WireException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PartitionRunTest implements PartitionRun.Host {
    private static final int BATCHES = 10;
    private static final VerifyPass BEGUN = VerifyPass.begin(1, 5);

    /** A log with batches of ten records. Each response contains two batches. */
    private static final class Log implements ReplicaReader {
        private final NavigableMap<Long, byte[]> batches = new TreeMap<>();
        private long start;
        private long highWatermark = 10L * BATCHES;

        Log() {
            for (int i = 0; i < BATCHES; i++) {
                batches.put(10L * i, Batches.ten(10 * i));
            }
        }

        @Override
        public CompletableFuture<LogPart> read(long offset, int maxBytes) {
            if (offset < start) {
                return CompletableFuture.failedFuture(WireException.found(Errors.OFFSET_OUT_OF_RANGE, "out of range"));
            }
            byte[][] found = batches.tailMap(offset / 10 * 10).entrySet().stream()
                    .filter(batch -> batch.getKey() < highWatermark)
                    .map(Map.Entry::getValue)
                    .limit(maxBytes == 1 ? 1 : 2)
                    .toArray(byte[][]::new);
            return CompletableFuture.completedFuture(
                    new LogPart(Batches.part(found).bytes(), start, highWatermark, ""));
        }
    }

    private final Log source = new Log();
    private final Log leader = new Log();
    private final Log follower = new Log();
    private final List<Runnable> whilePausing = new ArrayList<>();
    private boolean compacted;
    private boolean tiered;
    private boolean copied = true;
    private int pauses;
    private final Path dir;

    PartitionRunTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private VerifyPass run(VerifyPass begun) throws InterruptedException {
        return Objects.requireNonNull(runOnce(begun));
    }

    private @Nullable VerifyPass runOnce(VerifyPass begun) throws InterruptedException {
        try (KeySpill spill =
                new KeySpill(new BucketFile.Disk(dir, folder -> Long.MAX_VALUE, BucketFile.BLOCK_BYTES))) {
            return new PartitionRun(source, Map.of(1, leader, 2, follower), 100, spill, this).run(begun, 10L * BATCHES);
        }
    }

    @Override
    public void pause(long ms) {
        pauses++;
        whilePausing.forEach(Runnable::run);
        whilePausing.clear();
    }

    @Override
    public void readFromSource(long bytes) {}

    @Override
    public boolean isCompacted() {
        return compacted;
    }

    @Override
    public boolean expectsKeys() {
        return compacted;
    }

    @Override
    public boolean isTiered() {
        return tiered;
    }

    @Override
    public boolean goesOn(VerifyPass pass, boolean certain) {
        return copied;
    }

    @Override
    public boolean isWanted(VerifyPass pass) {
        return copied;
    }

    @Override
    public boolean isTurnOver() {
        return false;
    }

    @Test
    void equalLogsAreReadOnceToTheirEnd() throws InterruptedException {
        VerifyPass pass = run(BEGUN);
        assertThat(pass.from()).isZero();
        assertThat(pass.to()).isEqualTo(100);
        assertThat(pass.differing()).isZero();
        assertThat(pass.bytes())
                .isEqualTo(source.batches.values().stream()
                        .mapToInt(batch -> batch.length)
                        .sum());
        assertThat(pauses).isZero();
    }

    @Test
    void aPassStartsAtTheHighestLogStartOnceEveryReplicaHasReachedTheEnd() throws InterruptedException {
        source.start = 20;
        follower.start = 35;
        leader.highWatermark = 80;
        assertThatThrownBy(() -> run(BEGUN)).hasMessage("the replica on node 1 ends below offset 100");
        whilePausing.add(() -> leader.highWatermark = 100);
        VerifyPass pass = run(BEGUN);
        assertThat(pass.from()).isEqualTo(35);
        assertThat(pass.end()).isEqualTo(100);
        assertThat(run(BEGUN.within(0, 100).advanced(60, 0, 0, List.of())).bytes())
                .as("the pass continues from its last position")
                .isLessThan(pass.bytes());
    }

    @Test
    void anEmptyResponseFromTieredStorageIsNeitherEqualNorDifferent() throws InterruptedException {
        tiered = true;
        follower.batches.clear();
        assertThatThrownBy(() -> run(BEGUN)).hasMessageContaining("no records at offset 0 of a tiered topic");
        whilePausing.add(() -> follower.batches.putAll(source.batches));
        VerifyPass pass = run(BEGUN);
        assertThat(pass.to()).isEqualTo(100);
        assertThat(pass.differing()).isZero();
    }

    @Test
    void eachReplicaIsReportedSeparately() throws InterruptedException {
        leader.batches.remove(50L);
        follower.batches.remove(20L);
        follower.batches.remove(30L);
        assertThat(run(BEGUN).differences())
                .containsExactly(new CopyDifference(2, 20, 39, "missing"), new CopyDifference(1, 50, 59, "missing"));
    }

    @Test
    void aTransientDifferenceIsNotReported() throws InterruptedException {
        byte[] batch = follower.batches.remove(20L);
        whilePausing.add(() -> follower.batches.put(20L, batch));
        assertThat(run(BEGUN).differing()).isZero();
        assertThat(pauses).isPositive();
    }

    @Test
    void compactionDoesNotExplainTheLossOfAKeysOnlyRecord() throws InterruptedException {
        compacted = true;
        leader.batches.remove(50L);
        VerifyPass pass = run(BEGUN);
        assertThat(pass.differences())
                .hasSize(10)
                .startsWith(new CopyDifference(
                        1, 50, 50, "a key has no record, on the source its latest value at offset 50"));
        assertThat(pass.excused()).isEqualTo(10);
    }

    @Test
    void recordsDeletedByRetentionDuringARunAreLeftToTheNextRun() {
        leader.batches.remove(10L);
        whilePausing.add(() -> source.start = 50);
        assertThatThrownBy(() -> run(BEGUN)).hasMessageContaining("out of range");
    }

    @Test
    void aPartitionThatIsNoLongerReplicatedLocallyIsAbandoned() throws InterruptedException {
        copied = false;
        leader.batches.remove(10L);
        assertThat(runOnce(BEGUN)).isNull();
    }

    @Test
    void aReplicaWithAnUnrelatedLogIsNotReadToItsEnd() throws InterruptedException {
        VerifyPass pass = run(BEGUN.within(0, 100).advanced(0, 0, 0, many()));
        assertThat(pass.problem()).isEmpty();
        leader.batches.remove(10L);
        assertThat(run(BEGUN.within(0, 100).advanced(0, 0, 0, many())).problem())
                .isEqualTo("100 differences; not compared from offset 20");
    }

    private static List<CopyDifference> many() {
        List<CopyDifference> many = new ArrayList<>();
        for (int i = 0; i < 99; i++) {
            many.add(new CopyDifference(1, 1_000 + 2 * i, 1_000 + 2 * i, "missing"));
        }
        return many;
    }
}
