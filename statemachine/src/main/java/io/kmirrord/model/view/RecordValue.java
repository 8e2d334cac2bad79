// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Value of a record of {@code __mirror_state}. Immutable. Component names are those of the JSON. */
public sealed interface RecordValue
        permits DaemonRequest,
                RpoValue,
                ReplicaOrder,
                RecordValue.Dated,
                RecordValue.Revised,
                RecordValue.Magic,
                RecordValue.Mirror,
                RecordValue.MirrorTopic,
                RecordValue.MirrorPartitionState,
                RecordValue.Salvage,
                RecordValue.Outcome,
                RecordValue.Operation,
                RecordValue.RestoredFrom,
                RecordValue.Drill,
                RecordValue.Heartbeat {

    /** Order among the values of one key: the greater one wins. 0 for keys that are written once. */
    default long order() {
        return 0;
    }

    /** The last value of a key wins, as in compaction: a clock can be set back. The time only orders different keys. */
    sealed interface Dated extends RecordValue
            permits Lineage,
                    MarkDelivery,
                    TransactionUse,
                    JournalStart,
                    SyncReport,
                    Verification,
                    TombstoneHistory,
                    DrillEnd,
                    Takeover,
                    DrillOffsets {
        long atMs();

        @Override
        default long order() {
            return atMs();
        }
    }

    /** Among several values of one key, the highest revision wins. */
    sealed interface Revised extends RecordValue {
        long revision();

        @Override
        default long order() {
            return revision();
        }
    }

    /**
     * Format of the topic.
     *
     * @param format {@code kmirrord}
     * @param formatVersion 1
     */
    record Magic(String format, int formatVersion) implements RecordValue {}

    /**
     * Definition of a mirror.
     *
     * @param started patterns of {@code includes} that were started: only topics that match them start automatically
     * @param sinceGeneration desired states and states of an earlier generation belong to a deleted mirror of the same name
     * @param deleted the mirror and its records are no longer visible
     * @param edition see {@link Editions}
     */
    record Mirror(
            Map<String, String> config,
            List<String> includes,
            List<String> excludes,
            List<String> started,
            @Nullable String sourceClusterId,
            long sinceGeneration,
            boolean deleted,
            long atMs,
            int edition)
            implements RecordValue {
        public Mirror {
            config = Map.copyOf(config);
            includes = List.copyOf(includes);
            excludes = List.copyOf(excludes);
            started = List.copyOf(started);
        }

        /** Creates a mirror with all patterns started if it was ever started; the source's id is known from the first start on. */
        public Mirror(
                Map<String, String> config,
                List<String> includes,
                List<String> excludes,
                @Nullable String sourceClusterId,
                long sinceGeneration,
                boolean deleted,
                long atMs) {
            this(
                    config,
                    includes,
                    excludes,
                    sourceClusterId == null ? List.of() : includes,
                    sourceClusterId,
                    sinceGeneration,
                    deleted,
                    atMs,
                    0);
        }
    }

    /**
     * Desired state of a topic, as in {@link io.kmirrord.statemachine.DesiredState}.
     *
     * @param topicId null until known
     * @param rewind not stored if null
     */
    record MirrorTopic(
            @Nullable UUID topicId,
            Desired desired,
            boolean overwriteLocal,
            boolean confirmCut,
            Map<Integer, Long> seenEnds,
            Map<Integer, Long> chosenStarts,
            long atMs,
            @Nullable Rewind rewind,
            long offsetGap)
            implements RecordValue {
        public MirrorTopic {
            seenEnds = Map.copyOf(seenEnds);
            chosenStarts = Map.copyOf(chosenStarts);
        }

        /** Creates a desired state without a rewind. */
        public MirrorTopic(
                @Nullable UUID topicId,
                Desired desired,
                boolean overwriteLocal,
                boolean confirmCut,
                Map<Integer, Long> seenEnds,
                Map<Integer, Long> chosenStarts,
                long atMs) {
            this(topicId, desired, overwriteLocal, confirmCut, seenEnds, chosenStarts, atMs, null, 0);
        }

        /** Returns the same with another rewind, or with none. */
        public MirrorTopic withRewind(@Nullable Rewind other) {
            return new MirrorTopic(
                    topicId, desired, overwriteLocal, confirmCut, seenEnds, chosenStarts, atMs, other, offsetGap);
        }
    }

    record MirrorPartitionState(String topic, Recorded state) implements RecordValue {
        @Override
        public long order() {
            return state.id().step();
        }
    }

    /**
     * Records that a truncation removed, with the location of their salvage; also the content of the manifest beside the file.
     *
     * @param topicId of the destination's topic at that time
     * @param reason for the truncation
     * @param sourceClusterId null if it was not known
     * @param fromOffset first offset that the truncation removed
     * @param endOffset offset after the last
     * @param records in the batches, transaction markers included
     * @param bytes of the file
     * @param crc32c of the whole file, 0 to 2^32 - 1
     * @param nodeId the node whose host stores the file
     * @param host of that node, for operators
     * @param path of the file on that host, absolute
     * @param atMs wall clock
     */
    record Salvage(
            String topic,
            UUID topicId,
            int partition,
            long generation,
            int leaderEpoch,
            SalvageReason reason,
            @Nullable String sourceClusterId,
            long fromOffset,
            long endOffset,
            long batches,
            long records,
            long bytes,
            long crc32c,
            int nodeId,
            String host,
            String path,
            long atMs,
            SalvageOrigin origin)
            implements RecordValue {}

    /**
     * Outcome of a request or an operation.
     *
     * @param nodeId the node whose daemon executed it, -1 if it was not a daemon
     * @param details additional information, such as a count of aborted transactions
     */
    record Outcome(boolean done, String message, int nodeId, long atMs, Map<String, String> details)
            implements RecordValue {
        public Outcome {
            details = Map.copyOf(details);
        }
    }

    /**
     * Operation of an operator. Reported by the client and not verified; the broker's authorizer log is authoritative.
     *
     * @param verb of mirrorctl
     * @param omittedTopics how many more topics it had than fit into the record
     * @param tracksStandby whether it raises an alert until its topics have a standby: true for a failover, except before 0.7.0
     */
    record Operation(
            String verb,
            List<String> topics,
            String claimedBy,
            String host,
            String clientVersion,
            long atMs,
            int omittedTopics,
            boolean tracksStandby)
            implements RecordValue {
        public Operation {
            topics = List.copyOf(topics);
        }

        /** Creates an operation that omits no topics and raises no alert. */
        public Operation(
                String verb, List<String> topics, String claimedBy, String host, String clientVersion, long atMs) {
            this(verb, topics, claimedBy, host, clientVersion, atMs, 0, false);
        }
    }

    /**
     * This state topic continues the one that the key names.
     *
     * @param exportedMs wall clock of the export
     */
    record RestoredFrom(long exportedMs) implements RecordValue {}

    /**
     * The stop of a generation is a drill.
     *
     * @param followed the started patterns before the drill, and the names of topics that the mirror was waiting for
     */
    record Drill(long generation, List<String> followed, long atMs) implements RecordValue {
        public Drill {
            followed = List.copyOf(followed);
        }
    }

    /**
     * The mirrors through which the source received a topic, the source's own first; written only if there are any. A cluster that mirrors
     * from this one uses it to detect that it would create a loop (KIP-1279 section 17).
     */
    record Lineage(List<Hop> hops, long atMs) implements Dated {
        public Lineage {
            hops = List.copyOf(hops);
        }
    }

    /**
     * Group offsets of partitions were synced in this generation: from now on they move backwards only if the source's do, if a truncation
     * must be applied, or if the offset is not known to be the group's own. Written when it changes.
     *
     * @param revision a counter, from 1; in records of earlier releases, which had only the first two lists, the sum of their sizes
     * @param partitions that had a first round; only grows
     * @param cutsFollowed ids of salvages to whose truncation the groups were clamped (hazards.md#stale-group-offsets), except the groups
     *     in {@code cutsOwed}; only grows
     * @param cutsOwed groups that could not be clamped yet, in order: they had members, were rejected or could not be read
     * @param ownPlaces groups that have their own offsets on the destination, in order: they had members, or were ahead of a source offset
     *     that had not moved backwards. A list as long as {@link #MOST_OWN_PLACES} stands for all groups
     * @param groups origins of the offsets of synced groups, in order; an earlier release drops them when it writes
     * @param localGroups groups that clients of the destination have used since the last move, in order; the sync does not advance them
     * @param firstEnds by partition, where its first replication ends, if its first round found that incomplete. Until then it holds
     *     back no group
     */
    record GroupSync(
            long revision,
            List<Integer> partitions,
            List<String> cutsFollowed,
            List<CutOwed> cutsOwed,
            List<String> ownPlaces,
            List<SyncedGroup> groups,
            long atMs,
            List<String> localGroups,
            Map<Integer, Long> firstEnds)
            implements Revised {
        /** Keeps the record small. */
        public static final int MOST_OWN_PLACES = 1_000;

        /** Before anything was synced. */
        public static final GroupSync NONE =
                new GroupSync(0, List.of(), List.of(), List.of(), List.of(), List.of(), 0, List.of(), Map.of());

        public GroupSync {
            partitions = List.copyOf(partitions);
            cutsFollowed = List.copyOf(cutsFollowed);
            cutsOwed = List.copyOf(cutsOwed);
            ownPlaces = List.copyOf(ownPlaces);
            groups = List.copyOf(groups);
            localGroups = List.copyOf(localGroups);
            firstEnds = Map.copyOf(firstEnds);
        }
    }

    /**
     * Configs of a topic that were synced in this generation. Written when it changes, before the configs are.
     *
     * @param revision a counter, from 0 with the creation of the topic
     * @param set by key, as last synced: a key in it that the source no longer has is removed on the destination too
     * @param shrinks by key, source values that are not applied yet, because they would reduce retention
     * @param remoteStorage the topic has remote storage on the destination, and some node does not support that
     * @param origins which configs are a cluster's own
     * @param drift which configs are expected, and which others may have removed records
     */
    record ConfigSync(
            long revision,
            Map<String, String> set,
            Map<String, Shrink> shrinks,
            boolean remoteStorage,
            long atMs,
            ConfigOrigins origins,
            ConfigDrift drift)
            implements Revised {
        public ConfigSync {
            set = Map.copyOf(set);
            shrinks = Map.copyOf(shrinks);
        }

        /** Creates a record as earlier releases wrote it. */
        public ConfigSync(
                long revision, Map<String, String> set, Map<String, Shrink> shrinks, boolean remoteStorage, long atMs) {
            this(revision, set, shrinks, remoteStorage, atMs, ConfigOrigins.NONE);
        }

        /** Creates the record of a topic whose configs have not been compared yet. */
        public ConfigSync(
                long revision,
                Map<String, String> set,
                Map<String, Shrink> shrinks,
                boolean remoteStorage,
                long atMs,
                ConfigOrigins origins) {
            this(revision, set, shrinks, remoteStorage, atMs, origins, ConfigDrift.NONE);
        }

        /** Returns this record as the successor of a stored one. */
        public ConfigSync after(ConfigSync stored, ConfigDrift newDrift) {
            return new ConfigSync(stored.revision() + 1, set, shrinks, remoteStorage, atMs, origins, newDrift);
        }
    }

    /**
     * The sorted ACLs of a resource pattern that the mirror added, and so may remove. Written before an addition, after a removal.
     *
     * @param revision a counter, from 1
     * @param vanishedMs by principal, the wall clock since which the removal of its ACLs is delayed
     */
    record AclSync(long revision, List<Acl> acls, long atMs, Map<String, Long> vanishedMs) implements Revised {
        public AclSync {
            acls = List.copyOf(acls);
            vanishedMs = Map.copyOf(vanishedMs);
        }
    }

    /**
     * Parts of a mirror that are not synced, with reasons. Written when it changes.
     *
     * @param skipped in order; if there are many, only some of each reason
     * @param counts of all skipped items, by reason
     */
    record SyncReport(List<Skipped> skipped, Map<String, Integer> counts, long atMs) implements Dated {
        public SyncReport {
            skipped = List.copyOf(skipped);
            counts = Map.copyOf(counts);
        }
    }

    /**
     * Comparisons of a partition with the source.
     *
     * @param last the last one that ended, null if none did; {@code running}: the one in progress
     * @param fullMs start of the last one that compared everything, wall clock; 0 if none did
     */
    record Verification(
            String topic,
            @Nullable VerifyPass last,
            @Nullable VerifyPass running,
            long fullMs,
            long atMs) implements Dated {
        /** Returns those of the two passes that exist. */
        public List<VerifyPass> passes() {
            return Stream.of(last, running).filter(Objects::nonNull).toList();
        }
    }

    /**
     * Heartbeat.
     *
     * @param beat a counter; decreases only after a tombstone, because it starts at the wall clock
     * @param problem why the daemon does nothing, and what to do about it; empty if it acts
     * @param allowedAddresses entries of {@link io.kmirrord.model.settings.AllowedAddresses}; null if the daemon does not report
     *     them. Only {@code mirrorctl} reads them: no daemon takes permissions from the state topic
     * @param requests the features of the daemon, which only 0.7.0 reads
     * @param coordinated by mirror, for those that the daemon coordinates; empty if its release does not report them
     * @param forgotten topics that the daemon's broker leads and whose start the state topic has lost
     * @param holds topics that the daemon's broker leads and whose switchover is unfinished
     * @param moved the listeners and principals whose clients the broker sends to another cluster
     * @param salvageRoom the bytes that salvages can still use on the host; -1 if unknown
     */
    record Heartbeat(
            long beat,
            String host,
            String daemonVersion,
            boolean bridgeLinked,
            long atMs,
            String problem,
            @Nullable List<String> allowedAddresses,
            List<String> requests,
            Map<String, Coordinated> coordinated,
            List<FencedTopic> forgotten,
            List<HeldTopics> holds,
            List<String> moved,
            Rehearsal rehearsal,
            BridgeCondition bridge,
            long salvageRoom)
            implements RecordValue {
        public Heartbeat {
            allowedAddresses = allowedAddresses == null ? null : List.copyOf(allowedAddresses);
            requests = List.copyOf(requests);
            coordinated = Map.copyOf(coordinated);
            forgotten = List.copyOf(forgotten);
            holds = List.copyOf(holds);
            moved = List.copyOf(moved);
        }

        /** Creates a heartbeat that reports only the daemon's problem. */
        public Heartbeat(
                long beat, String host, String daemonVersion, boolean bridgeLinked, long atMs, String problem) {
            this(
                    beat,
                    host,
                    daemonVersion,
                    bridgeLinked,
                    atMs,
                    problem,
                    null,
                    List.of(),
                    Map.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Rehearsal.NONE,
                    BridgeCondition.NONE,
                    -1);
        }

        @Override
        public long order() {
            return beat;
        }
    }
}
