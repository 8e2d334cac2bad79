// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Decides which of the source's end offsets are evidence in the sense of {@link Round}. For one recording; confined to one thread. */
final class Ends {
    /** A former leader stops responding within this time. An end offset that stays too low shows that the source lost records. */
    private static final Duration MOST_OUTDATED = Duration.ofSeconds(30);

    private final Coverage coverage;
    private final List<Track> tracks = new ArrayList<>();

    /** For each pending transaction, the lowest end offsets that its markers leave, by partition. */
    private final Map<Long, Map<Integer, Long>> awaited = new HashMap<>();

    /** The producers whose transaction was open in the offsets log at the first round, and may have been prepared before. */
    private @Nullable Set<Long> inherited;

    private static final class Track {
        /** The highest end offset so far, and that of the previous round. */
        long last;

        long before;
        long least;
        OptionalLong outdatedNanos = OptionalLong.empty();

        /** The last stable offset must reach the first end offset: a transaction that was prepared before the recording is unknown. */
        boolean settled;

        long first = Round.UNKNOWN;
        boolean waits;
    }

    /** @param known the ends of the base that the recording continues; none for a new recording */
    Ends(Coverage coverage, List<Long> known, List<Round.Transaction> pending) {
        this.coverage = coverage;
        for (int number = 0; number < coverage.partitions().size(); number++) {
            Track track = new Track();
            track.settled = number < known.size() && known.get(number) != Round.UNKNOWN;
            track.least = track.settled ? known.get(number) : 0;
            tracks.add(track);
        }
        pending.forEach(one -> awaited.put(one.number(), Map.of()));
    }

    /**
     * Returns the ends of a round.
     *
     * @param reported end offsets, read after the changes
     * @param stable last stable offsets, of any age
     * @param open the transactions that have not ended in the offsets log
     * @throws Discontinuity if the source has lost records, or a transaction from before the recording ended after its first round
     */
    List<Long> next(
            TransactionLog.Changes changes,
            List<Round.Commit> open,
            Map<TopicPartition, Long> reported,
            Map<TopicPartition, Long> stable,
            long nowNanos) {
        while (tracks.size() < coverage.partitions().size()) {
            // Created during the recording, so all its transactions are known.
            Track track = new Track();
            track.settled = true;
            tracks.add(track);
        }
        follow(changes);
        Set<Integer> consumed = consumedByInherited(changes, open);
        List<Long> ends = new ArrayList<>();
        for (Track track : tracks) {
            TopicPartition partition = coverage.partitions().get(ends.size());
            long end = current(track, partition, reported.getOrDefault(partition, Round.UNKNOWN), nowNanos);
            track.first = track.first == Round.UNKNOWN ? end : track.first;
            if (!track.settled && end != Round.UNKNOWN) {
                track.settled = stable.getOrDefault(partition, 0L) >= track.first && !consumed.contains(ends.size());
            }
            track.waits = !track.settled && end != Round.UNKNOWN;
            ends.add(track.settled ? end : Round.UNKNOWN);
        }
        return ends;
    }

    private void follow(TransactionLog.Changes changes) {
        for (Round.Transaction one : changes.prepared()) {
            Map<Integer, Long> least = new HashMap<>();
            one.partitions().forEach(number -> least.put(number, tracks.get(number).before + 1));
            awaited.put(one.number(), least);
        }
        for (Round.Completion completion : changes.completed()) {
            Objects.requireNonNull(awaited.remove(completion.number()))
                    .forEach((number, least) -> tracks.get(number).least = Math.max(tracks.get(number).least, least));
        }
    }

    /** A broker that does not know that it lost the leadership reports stale end offsets, which would make a partition seem replicated. */
    private static long current(Track track, TopicPartition partition, long reported, long nowNanos) {
        track.before = track.last;
        if (reported == Round.UNKNOWN || reported >= Math.max(track.least, track.last)) {
            track.outdatedNanos = OptionalLong.empty();
            track.last = Math.max(track.last, reported);
            return reported;
        }
        track.outdatedNanos = OptionalLong.of(track.outdatedNanos.orElse(nowNanos));
        if (nowNanos - track.outdatedNanos.getAsLong() >= MOST_OUTDATED.toNanos()) {
            throw new Discontinuity("the source has lost records of " + partition);
        }
        return Round.UNKNOWN;
    }

    /**
     * Returns the partitions in which a transaction has offsets that may be unknown. One that commits no offset of the mirror delays
     * nothing: if it turns out to be unknown, which is rare, its marker would disturb the matching, and the recording starts again.
     */
    private Set<Integer> consumedByInherited(TransactionLog.Changes changes, List<Round.Commit> open) {
        Set<Long> producers = inherited;
        if (producers == null) {
            producers = open.stream().map(Round.Commit::producerId).collect(Collectors.toCollection(HashSet::new));
            inherited = producers;
        } else if (!Collections.disjoint(producers, changes.unknown())) {
            throw new Discontinuity("a transaction that was prepared before the recording has ended");
        }
        changes.prepared().stream().map(Round.Transaction::producerId).forEach(producers::remove);
        Set<Long> unknown = producers;
        return open.stream()
                .filter(one -> unknown.contains(one.producerId()))
                .flatMap(one -> one.offsets().stream())
                .map(Round.Offset::partition)
                .collect(Collectors.toSet());
    }

    /** Returns why topics have unknown ends in the last round. */
    Map<String, Round.Absence> absent(List<Long> ends) {
        Map<String, Round.Absence> absent = new HashMap<>(coverage.absent());
        for (int number = 0; number < ends.size(); number++) {
            if (ends.get(number) == Round.UNKNOWN) {
                absent.putIfAbsent(
                        coverage.partitions().get(number).topic(),
                        tracks.get(number).waits ? Round.Absence.OPEN_TRANSACTION : Round.Absence.UNAVAILABLE);
            }
        }
        return absent;
    }
}
