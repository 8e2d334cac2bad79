// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.coordinator.consistent.journal.SourceLogs.response;

import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes {@link Round}s from a source. It outlasts connections: the data that a failed round has read belongs to the next one. Confined to
 * one thread; calls block. They fail with {@link NoAnswerException}, which ends the session, or with {@link Discontinuity} or
 * {@link UnreadableRecord}, which end the recording.
 */
final class Recording {
    /** How long a round waits for a leader that is slower than those of the internal logs. */
    private static final Duration LEADER_TIME = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

    final Coverage coverage;
    final String series;

    private final String selection;
    private final GroupScope synced;
    private final SourceLogs logs;
    private final Redaction redaction;
    private final Ends ends;
    private final Map<TopicPartition, Long> stable = new HashMap<>();
    private final Map<TopicPartition, Long> replicated = new HashMap<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private Round.@Nullable EntryId follows;
    private boolean started;
    private Optional<String> outdated = Optional.empty();

    private Recording(
            String selection, String series, Coverage coverage, GroupScope synced, SourceLogs logs, Ends ends) {
        this.series = series;
        this.coverage = coverage;
        this.synced = synced;
        this.logs = logs;
        this.ends = ends;
        this.selection = selection;
        redaction = new Redaction(synced::means);
    }

    /** Starts at the source's current position. */
    static Recording starting(Scope scope, String series, SourceListing all, WireClient client, ClusterGroups groups) {
        GroupScope synced = new GroupScope(scope.settings().groups());
        Coverage coverage = Coverage.starting(scope, SourceTopics.of(all));
        coverage.update(scope, all, System.nanoTime());
        return new Recording(
                scope.selection(),
                series,
                coverage,
                synced,
                SourceLogs.starting(client, groups, coverage, synced),
                new Ends(coverage, List.of(), List.of()));
    }

    /** Continues another writer's recording from its last base; empty if that is not possible. */
    static Optional<Recording> continuing(Scope scope, Outline outline) {
        Round.Base base = outline.base();
        Round.Checkpoint checkpoint = base.checkpoint();
        if (checkpoint == null || !scope.hasSourceOf(checkpoint.selection())) {
            return Optional.empty();
        }
        GroupScope synced = new GroupScope(scope.settings().groups());
        Coverage coverage = Coverage.continuing(scope, base);
        Recording recording = new Recording(
                checkpoint.selection(),
                checkpoint.series(),
                coverage,
                synced,
                SourceLogs.continuing(base, checkpoint, coverage, synced),
                new Ends(coverage, outline.newest().ends(), base.pending()));
        for (int number = 0; number < coverage.partitions().size(); number++) {
            TopicPartition partition = coverage.partitions().get(number);
            recording.stable.put(partition, outline.newest().floors().get(number));
            recording.replicated.put(partition, outline.newest().floors().get(number));
            recording.starts.put(partition, base.starts().get(number));
        }
        recording.follows = outline.last().id();
        recording.started = true;
        return Optional.of(recording);
    }

    /** Follows the mirror and the source's metadata of {@link #wanted}. */
    void update(Scope scope, SourceListing listing) {
        logs.checkPartitions(listing.answer());
        if (!scope.selection().equals(selection)) {
            outdated = Optional.of("the mirror selects other topics or groups");
            coverage.freeze();
        }
        try {
            coverage.update(scope, listing, System.nanoTime());
        } catch (Discontinuity e) {
            outdated = Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns why another recording must take over. This one can still take the round that connects the two. */
    Optional<String> outdated() {
        return outdated;
    }

    TopicSelection wanted(Scope scope) {
        Set<String> names = coverage.wanted(scope);
        names.addAll(List.of(InternalRecords.TRANSACTIONS, InternalRecords.OFFSETS));
        return new TopicSelection.Names(names);
    }

    /**
     * Adds a base to the last round.
     *
     * @param destinationGroups the mirror's groups on the destination, listed before that round
     */
    Round withBase(Round last, Set<String> destinationGroups) {
        List<Round.Offset> offsets = logs.offsets.offsets();
        Set<String> local = new HashSet<>(destinationGroups);
        offsets.forEach(offset -> local.remove(offset.group()));
        Round.Checkpoint checkpoint = logs.checkpoint(selection, series, redaction, follows);
        follows = null;
        return last.with(new Round.Base(
                coverage.topics(),
                coverage.partitions().stream()
                        .map(partition -> starts.getOrDefault(partition, 0L))
                        .toList(),
                redaction.of(logs.transactions.pending()),
                offsets,
                new ArrayList<>(local),
                ends.absent(last.ends()),
                checkpoint));
    }

    /** Returns the repartition topics' partitions that the source has purged beyond their end on the destination. */
    Set<TopicPartition> overtaken() {
        return replicated.keySet().stream()
                .filter(partition -> starts.getOrDefault(partition, 0L) > replicated.getOrDefault(partition, 0L)
                        && StreamsTopics.isPurged(partition.topic()))
                .collect(Collectors.toSet());
    }

    /** The part of a recording that lasts for one connection. */
    final class Session implements AutoCloseable {
        private final ClusterGroups groups;
        private final Function<Set<TopicPartition>, Map<TopicPartition, Long>> destinationEnds;
        private final SourceLogs.Scanners scanners;
        private final LeaderOffsets latest;
        private final LeaderOffsets earliest;
        private CompletableFuture<LogStarts> nextStable =
                CompletableFuture.completedFuture(new LogStarts(Map.of(), Map.of()));
        private CompletableFuture<Map<TopicPartition, Long>> nextReplicated =
                CompletableFuture.completedFuture(Map.of());
        private Optional<CompletableFuture<GroupOffsets>> audit = Optional.empty();

        /** @param destinationEnds looks up high watermarks, and leaves out partitions that do not respond */
        Session(
                WireClient client,
                ClusterMetadata metadata,
                ClusterGroups groups,
                Function<Set<TopicPartition>, Map<TopicPartition, Long>> destinationEnds) {
            this.groups = groups;
            this.destinationEnds = destinationEnds;
            scanners = logs.open(client, metadata);
            latest = new LeaderOffsets(client, OffsetSpec.latest());
            earliest = new LeaderOffsets(client, OffsetSpec.earliest());
        }

        /**
         * Takes a round, without a base.
         *
         * @param aligned the destination partitions whose offsets are those of the source, and that have a cleaner limit
         * @param withStarts whether to read the source's log start offsets too
         */
        Round next(Predicate<TopicPartition> aligned, boolean withStarts, long nowMs) {
            takeFloors(aligned);
            Optional<CompletableFuture<GroupOffsets>> reported = audit.filter(CompletableFuture::isDone);
            scanners.readTransactions();
            Set<TopicPartition> led = coverage.led();
            LeaderOffsets.Lookup requested = latest.request(led);
            LeaderOffsets.Lookup requestedStarts = earliest.request(withStarts ? led : Set.of());
            scanners.readOffsets(started);
            Map<TopicPartition, Long> found = requested.within(LEADER_TIME);
            starts.putAll(requestedStarts.within(found.size() == led.size() ? LEADER_TIME : Duration.ZERO));
            reported.ifPresent(this::compare);
            // From this point on, only the recording itself can fail.
            TransactionLog.Changes changes = logs.transactions.drain();
            List<Long> known = ends.next(changes, logs.offsets.open(), found, stable, System.nanoTime());
            List<Long> floors = coverage.partitions().stream()
                    .map(partition ->
                            Math.min(stable.getOrDefault(partition, 0L), replicated.getOrDefault(partition, 0L)))
                    .toList();
            started = true;
            return redaction.of(
                    new Round(
                            nowMs, floors, changes.prepared(), changes.completed(), logs.offsets.drain(), known, null),
                    logs.offsets.consuming());
        }

        /** Older responses only give lower floors, so no round waits for them, and a failed request is only repeated. */
        private void takeFloors(Predicate<TopicPartition> aligned) {
            if (nextStable.isDone()) {
                done(nextStable, "last stable offsets").ifPresent(found -> stable.putAll(found.starts()));
                Set<TopicPartition> led = Set.copyOf(coverage.led());
                nextStable = Calls.start(() -> groups.stableEnds(led));
            }
            takeReplicated(aligned, true);
        }

        /** Returns whether a response shows that a partition has changed on the destination. */
        private boolean takeReplicated(Predicate<TopicPartition> aligned, boolean again) {
            boolean changed = false;
            if (nextReplicated.isDone()) {
                Map<TopicPartition, Long> found =
                        done(nextReplicated, "the destination's end offsets").orElse(Map.of());
                changed = !replicated.entrySet().containsAll(found.entrySet());
                replicated.putAll(found);
                Set<TopicPartition> wanted =
                        again ? coverage.partitions().stream().filter(aligned).collect(Collectors.toSet()) : Set.of();
                nextReplicated = again
                        ? Calls.start(() -> destinationEnds.apply(wanted))
                        : CompletableFuture.completedFuture(Map.of());
            }
            replicated.keySet().removeIf(aligned.negate());
            return changed;
        }

        /**
         * Returns whether an idle source has something for a round, without listing any partition on the source. What it reads belongs
         * to the next round.
         *
         * @param thorough whether to check for commits and records outside of transactions too
         */
        boolean hasChanges(Predicate<TopicPartition> aligned, boolean thorough) {
            scanners.readTransactions();
            if (thorough) {
                scanners.readOffsets(true);
            }
            return takeReplicated(aligned, thorough) || logs.transactions.hasChanges() || logs.offsets.hasChanges();
        }

        /**
         * Requests the groups' offsets, with which a later round compares those that it has followed. They differ if a topic became
         * visible long after its creation, or if the source was restored.
         */
        void audit() {
            if (audit.isEmpty()) {
                logs.offsets.watch();
                audit = Optional.of(Calls.start(() -> SourceLogs.committed(groups, synced)));
            }
        }

        private void compare(CompletableFuture<GroupOffsets> reported) {
            audit = Optional.empty();
            Map<String, Round.Absence> absent = coverage.absent();
            done(reported, "group offsets")
                    .map(committed -> SourceLogs.numbered(committed, coverage).stream()
                            .filter(offset -> !absent.containsKey(coverage.partitions()
                                    .get(offset.partition())
                                    .topic()))
                            .toList())
                    .flatMap(logs.offsets::differing)
                    .ifPresent(key -> {
                        throw new Discontinuity("the offset of group '" + Printable.shortLine(key.group()) + "' in "
                                + coverage.partitions().get(key.partition()) + " is not the one in the offsets log");
                    });
        }

        @Override
        public void close() {
            scanners.close();
        }
    }

    private static <T> Optional<T> done(CompletableFuture<T> response, String what) {
        try {
            return Optional.of(response(response));
        } catch (NoAnswerException e) {
            LOG.debug("{} are requested again: {}", what, e.getMessage());
            return Optional.empty();
        }
    }
}
