// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.verify.CopyDifference;
import io.kmirrord.statemachine.verify.VerifyPass;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyComparisonTest implements PartitionRun.Host {
    private VerifyPass noted = VerifyPass.begin(1, 5);
    private boolean turnOver;

    @Override
    public void pause(long ms) {}

    @Override
    public void readFromSource(long bytes) {}

    @Override
    public boolean isCompacted() {
        return true;
    }

    @Override
    public boolean isTiered() {
        return false;
    }

    @Override
    public boolean goesOn(VerifyPass pass, boolean certain) {
        noted = pass;
        return true;
    }

    @Override
    public boolean isWanted(VerifyPass pass) {
        return true;
    }

    @Override
    public boolean isTurnOver() {
        return turnOver;
    }

    /** Node 1 has the source's log, and node 2 the given one. */
    private VerifyPass verify(String source, String replica) throws InterruptedException {
        CompactedLog original = new CompactedLog().append(source);
        CompactedLog follower = new CompactedLog().append(replica);
        PartitionRun run = new PartitionRun(original, Map.of(1, original, 2, follower), 2, this);
        return Objects.requireNonNull(run.run(VerifyPass.begin(1, 5), follower.end))
                .ended(9);
    }

    private static VerifyPass batchesCompared(long end) {
        return VerifyPass.begin(1, 5).within(0, end).advanced(end, 0, 1, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "+a _ +h, +a +ghost +h, its latest value at offset 1, no record",
        "+b _ +h, +b -b +h, a tombstone at offset 1, its latest value at offset 0",
        "+b _ +h, _ _ +h, no record, its latest value at offset 0",
        "+b _ +h, +b +b +h, its latest value at offset 1, its latest value at offset 0",
        "+b -b +h, +b _ +h, its latest value at offset 0, a tombstone at offset 1",
        "_ t+b abort, +b t+b abort, its latest value at offset 0, no record",
        "_ +h t+b abort t+b, +b +h, its latest value at offset 0, no record",
        "t+b _ abort, t+b commit abort, its latest value at offset 0, no record"
    })
    void aKeyThatDiffersIsReportedForItsReplica(String source, String replica, String has, String expected)
            throws InterruptedException {
        assertThat(verify(source, replica).differences())
                .singleElement()
                .extracting(CopyDifference::nodeId, CopyDifference::text)
                .containsExactly(2, "a key has " + has + ", on the source " + expected);
    }

    @ParameterizedTest
    @CsvSource({"_ +a, +a +a", "_ _ +h, +a -a +h", "+a -a +h, _ _ +h", "+a _ _ +h, +a t+a abort +h"})
    void compactionIsNoDifference(String source, String replica) throws InterruptedException {
        assertThat(verify(source, replica)).matches(pass -> pass.isEqual() && pass.excused() > 0);
    }

    @ParameterizedTest
    @CsvSource({"_ +h _ +i, +a +h", "_ _ commit, +a t-a", "_ +h +a, +a +h", "_ t+a commit, +a t+a"})
    void aKeyThatMayHaveAnUnreplicatedRecordIsUndecided(String source, String replica) throws InterruptedException {
        VerifyPass pass = verify(source, replica);
        assertThat(pass.differing()).isZero();
        assertThat(pass.isComplete()).isFalse();
        assertThat(pass.problem()).contains("not replicated yet");
    }

    @Test
    void aFollowerOfTheSourceIsComparedAndCountsTowardsTheSourcesBytes() throws InterruptedException {
        CompactedLog original = new CompactedLog().append("+a _ +h");
        CompactedLog stale = new CompactedLog().append("+a +ghost +h");
        int follower = CopyDifference.sourceNode(0);

        VerifyPass pass =
                Objects.requireNonNull(new PartitionRun(original, Map.of(0, original, follower, stale), 2, this)
                        .run(VerifyPass.begin(1, 5), stale.end));

        assertThat(pass.differences())
                .extracting(one -> CopyDifference.replica(one.node()))
                .containsExactly("the replica on node 0 of the source");
        assertThat(pass.bytes()).isGreaterThan(verify("+a _ +h", "+a +ghost +h").bytes());
    }

    @Test
    void onlyAFollowerThatServesNoConsumersIsLeftOut() throws InterruptedException {
        assertThat(new CompactedLog().append("+a").servesConsumers(1)).isTrue();
        assertThat(failing(Errors.NOT_LEADER_OR_FOLLOWER).servesConsumers(1)).isFalse();
        assertThatThrownBy(() -> failing(Errors.KAFKA_STORAGE_ERROR).servesConsumers(1))
                .hasMessageContaining("KAFKA_STORAGE_ERROR");
    }

    private static ReplicaReader failing(Errors error) {
        return (offset, maxBytes) -> CompletableFuture.failedFuture(WireException.found(error, error.name()));
    }

    @Test
    void keysThatExceedTheMemoryAreComparedInResumableRanges() throws InterruptedException {
        CompactedLog source = new CompactedLog();
        CompactedLog replica = new CompactedLog();
        for (int key = 0; key < 300; key++) {
            source.append("+" + key);
            replica.append(key % 5 == 0 ? "_" : "+" + key);
        }
        turnOver = true;
        noted = batchesCompared(300);
        VerifyPass done = null;
        int turns = 0;
        while (done == null) {
            done = new KeyComparison(source, Map.of(1, replica), 50, 40, this).run(noted);
            turns++;
        }
        assertThat(done.differing()).isEqualTo(60);
        assertThat(turns).isBetween(8, 10);
    }

    @Test
    void openTransactionsCountTowardsTheCapacity() {
        KeyTable table = new KeyTable(2, 50, 0);
        for (int key = 0; key < 2_000; key++) {
            table.add(key % 2, ByteBuffer.wrap(Batches.bytes("k" + key)), key, false, key % 100);
            assertThat(table.size()).isLessThanOrEqualTo(50);
        }
        assertThat(table.to()).isLessThan(VerifyPass.ALL_KEYS / 20);
    }

    @Test
    void writesCleaningAndRetentionBetweenFetchesNeitherCauseNorHideADifference() throws InterruptedException {
        int complete = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            History history = new History(seed);
            VerifyPass pass =
                    Objects.requireNonNull(new KeyComparison(history.source, Map.of(1, history.replica), 3, 12, this)
                            .run(batchesCompared(History.END)));
            assertThat(pass.differences()).as("seed %d", seed).allMatch(one -> one.first() == History.GHOST);
            if (pass.isComplete()) {
                complete++;
                assertThat(pass.differing()).as("seed %d", seed).isOne();
            }
        }
        assertThat(complete).isGreaterThan(1_500);
    }

    /** Two logs that differ in one key, and change before every fetch. */
    private static final class History {
        static final int GHOST = 15;
        static final int END = 30;

        final CompactedLog source = new CompactedLog();
        final CompactedLog replica = new CompactedLog();
        private final List<String> written = new ArrayList<>();
        private final Random random;

        History(int seed) {
            random = new Random(seed);
            while (source.end < END) {
                write();
            }
            replicate();
            source.beforeRead = this::change;
            replica.beforeRead = this::change;
        }

        private void write() {
            String record = source.end == GHOST
                    ? "+ghost"
                    : random.nextInt(5) == 0
                            ? pick("commit", "abort")
                            : pick("", "t") + pick("+", "-") + random.nextInt(10);
            written.add(record);
            source.append(source.end == GHOST ? "_" : record);
        }

        private <T> T pick(T one, T other) {
            return random.nextBoolean() ? one : other;
        }

        private void replicate() {
            written.subList((int) replica.end, written.size()).forEach(replica::append);
        }

        private void change() {
            CompactedLog log = pick(source, replica);
            switch (random.nextInt(8)) {
                case 0 -> log.clean(random.nextLong(2 * log.end));
                case 1 -> log.start = Math.min(GHOST, log.start + random.nextInt(4));
                case 2, 3 -> replicate();
                default -> write();
            }
        }
    }
}
