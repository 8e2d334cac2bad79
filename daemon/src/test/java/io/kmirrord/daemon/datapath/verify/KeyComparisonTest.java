// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.PartitionId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyComparisonTest implements PartitionRun.Host {
    private VerifyPass noted = VerifyPass.begin(1, 5);
    private boolean turnOver;
    private int spaceChecksLeft = Integer.MAX_VALUE;
    private final BucketFile.Disk disk;
    private KeySpill spill;

    KeyComparisonTest(@TempDir Path dir) {
        // Blocks of two entries, so that small logs reach the file.
        disk = new BucketFile.Disk(dir, folder -> spaceChecksLeft-- > 0 ? Long.MAX_VALUE : 0, 100);
        spill = new KeySpill(disk);
    }

    @AfterEach
    void noFileIsVisible() {
        assertThat(disk.dir()).isEmptyDirectory();
        spill.close();
    }

    private KeySpill newSpill() {
        spill.close();
        spill = new KeySpill(disk);
        return spill;
    }

    @Override
    public boolean expectsKeys() {
        return true;
    }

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
        noted = pass;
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
        PartitionRun run = new PartitionRun(original, Map.of(1, original, 2, follower), 2, newSpill(), this);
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
    void compactionIsNotADifference(String source, String replica) throws InterruptedException {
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

        VerifyPass pass = Objects.requireNonNull(
                new PartitionRun(original, Map.of(0, original, follower, stale), 2, newSpill(), this)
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

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void keysThatExceedTheMemoryAreComparedInResumableRangesOfOneRead(int capacity) throws InterruptedException {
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
            done = new KeyComparison(source, Map.of(1, replica), 50, capacity, spill, this).run(noted);
            turns++;
        }
        assertThat(done.differing()).isEqualTo(60);
        assertThat(turns).isGreaterThan(300 / capacity - 1);
        assertThat(replica.bytesRead).isEqualTo(replica.size());
    }

    /** Each key is written three times, in transactions. The first record is as given. */
    private static CompactedLog changelog(String first, int keys, int cleanedRounds) {
        CompactedLog log = new CompactedLog().append(first);
        for (int key = 0; key < keys; key++) {
            for (int round = 0; round < 3; round++) {
                log.append(round < cleanedRounds ? "_" : "t+" + key);
            }
            if (key % 10 == 9) {
                log.append("commit");
            }
        }
        return log;
    }

    @ParameterizedTest
    @CsvSource({"300, false", "3000, false", "3000, true"})
    void eachReplicaIsReadOnceWhateverItsCleanerRemoved(int keys, boolean fetchesFail) throws InterruptedException {
        CompactedLog source = changelog("_", keys, 2);
        CompactedLog leader = changelog("_", keys, 1);
        CompactedLog follower = changelog("+ghost", keys, 0);
        AtomicInteger fetches = new AtomicInteger();
        ReplicaReader flaky = (offset, maxBytes) -> (fetchesFail && fetches.incrementAndGet() % 100 == 0
                        ? failing(Errors.NETWORK_EXCEPTION)
                        : follower)
                .read(offset, maxBytes);
        VerifyPass done = null;
        int errors = 0;
        while (done == null && errors < 10) {
            try {
                done = new PartitionRun(source, Map.of(1, leader, 2, flaky), 20, spill, this).run(noted, source.end);
            } catch (WireException e) {
                errors++;
            }
        }
        assertThat(errors).isEqualTo(fetchesFail ? 4 : 0);
        assertThat(Objects.requireNonNull(done).isComplete()).isTrue();
        assertThat(done.differences()).extracting(CopyDifference::nodeId).containsExactly(2);
        assertThat(done.bytes()).isBetween(source.size(), source.bytesRead);
        for (CompactedLog log : List.of(source, leader, follower)) {
            assertThat(log.bytesRead).isBetween(log.size(), log.size() * 11 / 10);
        }
    }

    @Test
    void aRestartedDaemonReadsTheKeysBelowItsPosition() throws InterruptedException {
        CompactedLog source = changelog("_", 100, 2);
        CompactedLog replica = changelog("+ghost", 100, 0);
        VerifyPass resumed = noted.within(0, source.end).advanced(150, 0, 1, List.of());
        VerifyPass done = new PartitionRun(source, Map.of(1, replica), 20, spill, this).run(resumed, source.end);
        assertThat(Objects.requireNonNull(done).differing()).isOne();
        assertThat(replica.bytesRead).isLessThan(2 * replica.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aFullDiskCostsReadsButHidesNoDifference(int successfulChecks) throws InterruptedException {
        spaceChecksLeft = successfulChecks;
        CompactedLog source = changelog("_", 300, 2);
        VerifyPass done = new PartitionRun(source, Map.of(1, changelog("+ghost", 300, 0)), 20, spill, this)
                .run(noted, source.end);
        assertThat(Objects.requireNonNull(done).differing()).isOne();
        assertThat(source.bytesRead).isEqualTo(2 * source.size());
    }

    @Test
    void aPassThatRetentionHasOvertakenEndsIncomplete() throws InterruptedException {
        CompactedLog log = new CompactedLog().append("+a +b +c +d");
        log.start = 3;
        VerifyPass done = new PartitionRun(log, Map.of(1, log), 2, spill, this).run(batchesCompared(2), log.end);
        assertThat(Objects.requireNonNull(done).isComplete()).isFalse();
        assertThat(done.problem()).contains("retention removed");
    }

    @Test
    void aFewSpillsAreKeptForTheSamePassOverTheSameReplicas() {
        KeySpills.Subject subject = new KeySpills.Subject(1, 5, 7, 0, Set.of(1, 2));
        UUID topic = new UUID(1, 1);
        try (KeySpills spills = new KeySpills(disk)) {
            List<KeySpill> all = new ArrayList<>();
            for (int partition = 0; partition <= KeySpills.MOST; partition++) {
                assertThat(spills.hasRoom()).isEqualTo(partition < KeySpills.MOST);
                all.add(spills.of(new PartitionId("west", topic, partition), subject));
                all.get(partition).progress(0, 0);
            }
            PartitionId second = new PartitionId("west", topic, 1);
            assertThat(all).filteredOn(one -> !one.isOpen()).containsExactly(all.get(0));
            assertThat(spills.of(second, subject)).isSameAs(all.get(1));
            assertThat(spills.of(second, new KeySpills.Subject(1, 5, 7, 0, Set.of(1, 3)))
                            .isEmpty())
                    .isTrue();
            spills.retain(Set.of(second));
            assertThat(all).noneMatch(KeySpill::isOpen);
        }
    }

    @Test
    void openTransactionsCountTowardsTheCapacity() {
        KeyTable table = new KeyTable(2, 50, 0, VerifyPass.ALL_KEYS);
        Random digests = new Random(1);
        for (int key = 0; key < 2_000; key++) {
            table.add(key % 2, new KeyEntry(KeyEntry.Kind.VALUE, digests.nextLong(), 0, key, key % 100));
            assertThat(table.size()).isLessThanOrEqualTo(50);
        }
        assertThat(table.to()).isLessThan(VerifyPass.ALL_KEYS / 20);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "false, false", "true, true"})
    void writesCleaningAndRetentionBetweenFetchesNeitherCauseNorHideADifference(boolean withBatches, boolean hasSpace)
            throws InterruptedException {
        int complete = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            History history = new History(seed);
            spaceChecksLeft = hasSpace ? Integer.MAX_VALUE : 0;
            VerifyPass pass = Objects.requireNonNull(
                    withBatches
                            ? wholePass(history)
                            : new KeyComparison(history.source, Map.of(1, history.replica), 3, 12, newSpill(), this)
                                    .run(batchesCompared(History.END)));
            assertThat(pass.differences()).as("seed %d", seed).allMatch(one -> one.first() == History.GHOST);
            if (pass.isComplete()) {
                complete++;
                assertThat(pass.differing()).as("seed %d", seed).isOne();
            }
        }
        assertThat(complete).isGreaterThan(1_500);
    }

    /** Continues when retention overtakes the pass or the replica lags, as the daemon does. */
    private VerifyPass wholePass(History history) throws InterruptedException {
        noted = VerifyPass.begin(1, 5);
        KeySpill kept = newSpill();
        for (int attempt = 0; attempt <= History.GHOST; attempt++) {
            try {
                return Objects.requireNonNull(
                        new PartitionRun(history.source, Map.of(1, history.replica), 3, kept, this)
                                .run(noted, History.END));
            } catch (WireException e) {
                assertThat(e).hasMessageMatching(".*out of range.*|a replica does not have offset .* yet");
            }
        }
        throw new AssertionError("the pass does not advance: " + noted);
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
