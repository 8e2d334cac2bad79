// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.threads.Calls;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Turns the rounds of a recording into the entries of one writer: it adds bases, and leaves out idle rounds. Confined to one thread. */
final class Pages {
    private static final int BASES_PER_WINDOW = 4;

    /** The minimum interval between two optional bases. */
    private static final Duration LEAST_DISTANCE = Duration.ofSeconds(1);

    /** Longer than {@link Coverage} takes to find that a topic was deleted. */
    private static final Duration IDLE_AFTER = Duration.ofSeconds(6);

    /** An idle source still gets rounds, because only they show records that the mirror does not replicate. */
    private static final Duration MOST_IDLE = Duration.ofSeconds(15);

    /** The outputs and the offsets of a transaction can be in different rounds. */
    private static final int LINKED_ROUNDS = 100;

    final Recording recording;
    private final Links links = new Links();
    private boolean linked;
    private long changedNanos = System.nanoTime();

    private final UUID writer = UUID.randomUUID();
    private final ClusterGroups destination;
    private final GroupScope synced;
    private final Set<String> destinationGroups = new HashSet<>();
    private CompletableFuture<GroupList> listing;
    private Map<String, byte[]> unwritten = Map.of();
    private long written;
    private @Nullable Round last;
    private @Nullable Round lastBase;
    private Set<TopicPartition> overtaken = Set.of();
    private long baseNanos;
    private long auditNanos = System.nanoTime();
    private int audited = -1;
    private long roundMs;
    private boolean news;

    /** Whether the last round has different end offsets from the one before it. */
    private boolean advanced;

    /** Blocks until the destination's groups are listed. */
    Pages(Recording recording, ClusterGroups destination, GroupScope synced) {
        this.recording = recording;
        this.destination = destination;
        this.synced = synced;
        listing = Calls.start(() -> destination.list(synced));
        LogScanner.response(Journal.DESTINATION, listing);
    }

    boolean isEmpty() {
        return last == null;
    }

    long roundMs() {
        return roundMs;
    }

    /** Returns whether a base was added for an event since the last call. */
    boolean takeNews() {
        boolean taken = news;
        news = false;
        return taken;
    }

    /** Returns true once per window, at the start, and after partitions were added. */
    boolean takeAuditDue(Duration window) {
        int partitions = recording.coverage.led().size();
        boolean due = last != null && (partitions > audited || System.nanoTime() - auditNanos >= window.toNanos());
        if (due) {
            audited = Math.max(audited, partitions);
            auditNanos = System.nanoTime();
        }
        return due;
    }

    /** Adds the next round. The last one must have been flushed. */
    void add(Round round, Duration window) {
        long nowNanos = System.nanoTime();
        roundMs = round.atMs();
        Round base = lastBase;
        long sinceNanos = nowNanos - baseNanos;
        boolean event = base == null
                || round.ends().size() > base.ends().size()
                || (sinceNanos >= LEAST_DISTANCE.toNanos() && isOutdated(base, round));
        if (event || hasEvents(round) || hasMoved(round)) {
            changedNanos = nowNanos;
        }
        if (event || sinceNanos >= window.toNanos() / BASES_PER_WINDOW) {
            takeListing();
            lastBase = recording.withBase(round, destinationGroups);
            overtaken = recording.overtaken();
            baseNanos = nowNanos;
            news |= event;
            keep(lastBase);
        } else if (isNew(round)) {
            keep(round);
        }
    }

    /** Returns whether a search needs a base to use the round, or to learn what has happened to a topic. */
    private boolean isOutdated(Round base, Round round) {
        Round.Base state = Objects.requireNonNull(base.base());
        Map<String, Round.Absence> absent = Objects.requireNonNull(state.absent());
        return IntStream.range(0, base.ends().size())
                        .anyMatch(number -> base.ends().get(number) == Round.UNKNOWN
                                && round.ends().get(number) != Round.UNKNOWN)
                || !state.topics().equals(recording.coverage.topics())
                || !absent.entrySet().containsAll(recording.coverage.absent().entrySet())
                || !overtaken.containsAll(recording.overtaken());
    }

    /** An incomplete listing keeps the groups of the last one: a group that is not listed can lose its offsets. */
    private void takeListing() {
        if (!listing.isDone()) {
            return;
        }
        if (!listing.isCompletedExceptionally()) {
            if (listing.join().problems().isEmpty()) {
                destinationGroups.clear();
            }
            destinationGroups.addAll(synced.of(listing.join()));
        }
        listing = Calls.start(() -> destination.list(synced));
    }

    /** The planner keeps a transaction, or an ordered record, only once the round after it is known. */
    private boolean isNew(Round round) {
        Round before = Objects.requireNonNull(last);
        return advanced || before.base() != null || hasEvents(before) || hasEvents(round) || hasMoved(round);
    }

    private boolean hasMoved(Round round) {
        Round before = Objects.requireNonNull(last);
        return !round.ends().equals(before.ends()) || !round.floors().equals(before.floors());
    }

    /** Returns for how long the next round can wait if nothing changes; zero unless the source is idle. */
    Duration idleTime(Duration window) {
        long nowNanos = System.nanoTime();
        // An order keeps a base's records only once the next round is known, and a partition at a gap waits for current
        // rounds.
        if (nowNanos - changedNanos < IDLE_AFTER.toNanos()
                || Objects.requireNonNull(last).base() != null
                || !recording.overtaken().isEmpty()) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(
                Math.clamp(baseNanos + window.toNanos() / BASES_PER_WINDOW - nowNanos, 0, MOST_IDLE.toNanos()));
    }

    /** Ends the idle state. */
    void wake() {
        changedNanos = System.nanoTime();
    }

    /** Returns the sets that the latest transactions connect; none if there has been no transaction since the last call. */
    List<List<String>> takeSets(Scope scope) {
        List<List<String>> sets = linked ? scope.sets(links) : List.of();
        linked = false;
        links.trim(written - LINKED_ROUNDS);
        return sets;
    }

    private static boolean hasEvents(Round round) {
        return !round.prepared().isEmpty()
                || !round.completed().isEmpty()
                || !round.commits().isEmpty();
    }

    private void keep(Round round) {
        advanced = last != null && !last.ends().equals(round.ends());
        last = round;
        links.add(round, recording.coverage.partitions(), written);
        linked |= hasEvents(round);
        unwritten = JournalFormat.records(writer, written++, round);
    }

    /** Writes the last round unless it is already written. After a failure, it is written again. */
    void flush(Journal.Writer journal) {
        if (!unwritten.isEmpty()) {
            journal.write(unwritten);
            unwritten = Map.of();
        }
    }
}
