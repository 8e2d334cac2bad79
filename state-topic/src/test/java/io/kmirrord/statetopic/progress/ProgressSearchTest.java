// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.PartitionProgress.Confirmation;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressNeed.Daemon;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.progress.SnapshotRecords.Contents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProgressSearchTest {
    private static final long MINUTE = 60_000;
    private static final long NOW = 1_000 * MINUTE;
    private static final long SMALL_BUDGET = 50_000;
    private static final Activity BUSY = new Activity(200, 100, 50, true);
    private static final PartitionId ORDERS = id("west", 1, 0);
    private static final PartitionId USERS = id("west", 2, 0);

    private final FakeProgressLog log = new FakeProgressLog();
    private final List<Daemon> daemons = new ArrayList<>();
    private long budget = ProgressSearch.OLDER_BYTES;
    private Duration patience = Duration.ofHours(1);

    private static PartitionId id(String mirror, int topic, int partition) {
        return new PartitionId(mirror, new UUID(1, topic), partition);
    }

    private static PartitionProgress change(PartitionId id, int epoch, long end, long atMs) {
        return new PartitionProgress(
                id,
                "t",
                epoch,
                0,
                end,
                end,
                end,
                0,
                -1,
                Math.max(0, 10 * end),
                "",
                atMs,
                new Confirmation(1, end < 0 ? -1 : atMs, end >= 0));
    }

    private static PartitionProgress report(PartitionId id, int epoch, long end, long atMs) {
        return change(id, epoch, end, atMs).inSnapshot(end < 0 ? Activity.UNKNOWN : BUSY);
    }

    /** Writes a snapshot every 10 s, with the time as the end offset, and notes the last heartbeat. */
    private void run(int node, long fromMs, long toMs, int epoch, boolean offsets, PartitionId... ids) {
        for (long atMs = fromMs; atMs <= toMs; atMs += 10_000) {
            List<PartitionProgress> reports = new ArrayList<>();
            for (PartitionId id : ids) {
                reports.add(report(id, epoch, offsets ? atMs : -1, atMs));
            }
            log.snapshot(node, atMs, reports);
        }
        daemons.add(new Daemon(node, toMs));
    }

    private Map<PartitionId, PartitionProgress> read(Map<PartitionId, Integer> leaderEpochs) {
        Map<String, Set<UUID>> topics =
                ProgressNeed.offsetsOf(leaderEpochs.keySet(), daemons).topicIds();
        log.bytesRead = 0;
        return new ProgressSearch(log, new ProgressCodec(), new ProgressNeed(topics, leaderEpochs, daemons), NOW)
                .run(Deadline.in(Duration.ofHours(1)), Deadline.in(patience), budget)
                .orElseThrow();
    }

    @Test
    void searchCostIsIndependentOfHistoryLengthAndOnlyRequestedTopicsAreKept() {
        run(1, NOW - 20_000, NOW, 3, true, ORDERS, USERS, id("north", 1, 0));
        assertThat(read(Map.of(ORDERS, 3))).isEqualTo(Map.of(ORDERS, report(ORDERS, 3, NOW, NOW)));
        long brief = log.bytesRead;

        run(2, NOW - 60 * MINUTE, NOW - 30_000, 2, true, ORDERS, USERS);
        assertThat(read(Map.of(ORDERS, 3))).isEqualTo(Map.of(ORDERS, report(ORDERS, 3, NOW, NOW)));
        assertThat(log.bytesRead).isEqualTo(brief);
    }

    @Test
    void aLeaderThatNeverReachedTheSourceGetsTheOffsetsOfTheLastOneThatDid() {
        run(1, NOW - 50 * MINUTE, NOW - 40 * MINUTE, 1, true, ORDERS);
        run(2, NOW - 40 * MINUTE, NOW - 35 * MINUTE, 2, true, ORDERS);
        run(2, NOW - 34 * MINUTE, NOW - 31 * MINUTE, 2, false, ORDERS);
        run(3, NOW - 30 * MINUTE, NOW, 3, false, ORDERS);

        PartitionProgress found = requireNonNull(read(Map.of(ORDERS, 3)).get(ORDERS));

        assertThat(found.leaderEpoch()).isEqualTo(3);
        assertThat(found.sourceEnd()).isEqualTo(NOW - 35 * MINUTE);
        assertThat(found.confirmation()).isEqualTo(new Confirmation(1, NOW - 35 * MINUTE, false));
        assertThat(found.lagMs()).isEqualTo(35 * MINUTE);
        assertThat(found.activity()).isEqualTo(Activity.UNKNOWN);
    }

    @Test
    void aFormerLeaderThatStillWritesDoesNotHideTheCurrentOne() {
        run(1, NOW - 5 * MINUTE, NOW, 1, true, ORDERS);
        run(2, NOW - 5 * MINUTE, NOW - 2 * MINUTE, 2, true, ORDERS);
        assertThat(requireNonNull(read(Map.of(ORDERS, 2)).get(ORDERS)).sourceEnd())
                .isEqualTo(NOW - 2 * MINUTE);
    }

    @Test
    void aPartitionWithoutAnyReportCostsAtMostTheByteBudget() {
        budget = SMALL_BUDGET;
        run(1, NOW - 60 * MINUTE, NOW, 3, true, ORDERS, id("west", 1, 1), id("west", 1, 2));
        assertThat(read(Map.of(ORDERS, 3, USERS, 3))).containsKey(ORDERS).doesNotContainKey(USERS);
        assertThat(log.bytesRead).isBetween(SMALL_BUDGET, SMALL_BUDGET + 10_000);
    }

    @Test
    void beyondTheBudgetADeadDaemonsLastSnapshotIsFoundByItsHeartbeatAndItsRatesHaveExpired() {
        budget = SMALL_BUDGET;
        run(1, NOW - 60 * MINUTE, NOW, 3, true, ORDERS);
        run(2, NOW - 60 * MINUTE, NOW - 40 * MINUTE, 3, true, USERS);

        PartitionProgress found =
                requireNonNull(read(Map.of(ORDERS, 3, USERS, 3)).get(USERS));

        assertThat(found.sourceEnd()).isEqualTo(NOW - 40 * MINUTE);
        assertThat(found.activity()).isEqualTo(new Activity(-1, -1, 50, false));
        assertThat(log.bytesRead).isLessThan(SMALL_BUDGET + 10_000);
    }

    @Test
    void withinTheBudgetAWrongClockOfADeadDaemonCostsNoFreshness() {
        run(2, NOW - 60 * MINUTE, NOW - 40 * MINUTE, 3, true, USERS);
        daemons.set(0, new Daemon(2, NOW - 50 * MINUTE));
        assertThat(requireNonNull(read(Map.of(USERS, 3)).get(USERS)).sourceEnd())
                .isEqualTo(NOW - 40 * MINUTE);
    }

    @Test
    void partialResultsAreReturnedWhenTheSearchOfOlderRecordsTimesOut() {
        patience = Duration.ZERO;
        run(1, NOW - MINUTE, NOW, 3, true, ORDERS);
        run(2, NOW - 9 * MINUTE, NOW - 8 * MINUTE, 3, true, USERS);
        assertThat(read(Map.of(ORDERS, 3, USERS, 3))).containsOnlyKeys(ORDERS);
    }

    @Test
    void aPeriodThatWasReadInPartIsDiscarded() {
        log.changes(2, NOW - 50_000, change(USERS, 3, 70, NOW - 50_000));
        log.changes(2, NOW - 40_000, change(USERS, 3, 80, NOW - 40_000));
        log.changes(2, NOW - 30_000, change(USERS, 3, 90, NOW - 30_000));
        budget = 500;
        assertThat(read(Map.of(USERS, 3))).isEmpty();
    }

    @Test
    void afterAnUpgradeOrADowngradeTheLaterRecordWins() {
        log.changes(1, NOW - 9_000, change(ORDERS, 3, 10, NOW - 9_000));
        log.snapshot(1, NOW - 6_000, List.of(report(ORDERS, 3, 20, NOW - 6_000)));
        assertThat(requireNonNull(read(Map.of(ORDERS, 3)).get(ORDERS)).sourceEnd())
                .isEqualTo(20);
        log.changes(1, NOW - 3_000, change(ORDERS, 3, 30, NOW - 3_000));
        assertThat(requireNonNull(read(Map.of(ORDERS, 3)).get(ORDERS)).sourceEnd())
                .isEqualTo(30);
    }

    @Test
    void reportsWithoutALeaderEpochAreOrderedByTime() {
        log.changes(1, NOW - 2_000, change(ORDERS, -1, 30, NOW - 2_000));
        log.changes(2, NOW - 1_000, change(ORDERS, -1, 20, NOW - 8_000));
        assertThat(requireNonNull(read(Map.of(ORDERS, -1)).get(ORDERS)).sourceEnd())
                .isEqualTo(30);
    }

    @Test
    void unreadableRecordsAreSkippedEvenIfTheirHeaderSupersedesAReadableOne() {
        log.snapshot(1, NOW - 30_000, List.of(report(ORDERS, 3, 10, NOW - 30_000)));
        ProducerRecord<byte[], byte[]> next =
                records(List.of(report(ORDERS, 3, 20, NOW))).get(0);
        log.add(1, NOW, new byte[] {'{'}, next.headers());
        log.add(1, NOW, new byte[0], new RecordHeaders().add("contents", new byte[3]));
        assertThat(requireNonNull(read(Map.of(ORDERS, 3)).get(ORDERS)).sourceEnd())
                .isEqualTo(10);
    }

    private static List<ProducerRecord<byte[], byte[]>> records(List<PartitionProgress> snapshot) {
        return SnapshotRecords.of(new ProgressCodec(), "progress", 1, snapshot);
    }

    private static List<Contents> contents(long end) {
        return records(IntStream.range(0, 1_000)
                        .mapToObj(index -> report(id("west", index / 10, index % 10), 3, end, NOW))
                        .toList())
                .stream()
                .map(record -> Contents.read(record.headers()).orElseThrow())
                .toList();
    }

    @Test
    void headersIdentifySupersededRecordsAndRecordsOfOtherTopics() {
        assertThat(contents(1)).hasSize(5).doesNotHaveDuplicates().isEqualTo(contents(Long.MAX_VALUE / 100));
        assertThat(contents(1)).doesNotContainAnyElementsOf(contents(-1));
        ProgressNeed one = ProgressNeed.offsetsOf(Set.of(id("west", 40, 0)), List.of());
        assertThat(contents(1)).filteredOn(record -> record.mayServe(one)).hasSize(1);
        ProgressNeed other = ProgressNeed.offsetsOf(Set.of(id("north", 40, 0)), List.of());
        assertThat(contents(1)).noneMatch(record -> record.mayServe(other));
    }

    @Test
    void longNotesProduceMoreRecordsAndLoseNoPartition() {
        List<PartitionProgress> snapshot = IntStream.range(0, 300)
                .mapToObj(index -> new PartitionProgress(
                                id("west", 1, index), "t", 3, 0, 1, 1, 1, 0, -1, 0, "x".repeat(3_000), NOW)
                        .inSnapshot(BUSY))
                .toList();
        assertThat(records(snapshot)).allMatch(record -> record.value().length <= 190_000);
        log.snapshot(1, NOW, snapshot);
        assertThat(read(Map.of(ORDERS, 3)).values()).containsExactlyInAnyOrderElementsOf(snapshot);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bea5797e", "f10ab265", "72530212", "bdbdbe06", "a52cd787"})
    void theSnapshotOfAReleasedDaemonIsFoundByItsHeader(String commit) throws IOException {
        Path release = Path.of("../it/src/test/resources/releases", commit);
        Headers stored =
                new RecordHeaders().add("contents", Files.readAllBytes(release.resolve("progress-contents.bin")));
        log.add(3, NOW, Files.readAllBytes(release.resolve("progress.json")), stored);
        PartitionId first = new PartitionId("west", UUID.fromString("01234567-89ab-cdef-0123-456789abcdef"), 0);

        Map<PartitionId, PartitionProgress> found = read(Map.of(first, 12));

        assertThat(found).hasSize(2);
        assertThat(requireNonNull(found.get(first)))
                .extracting(PartitionProgress::snapshot, PartitionProgress::yielding, PartitionProgress::activity)
                .containsExactly(true, true, BUSY);
        assertThat(SnapshotRecords.of(new ProgressCodec(), "progress", 3, List.copyOf(found.values()))
                        .get(0)
                        .headers())
                .containsAll(stored);
    }
}
