// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a mirror's journal. Each round does three things in this order, from which the planner takes its evidence:
 *
 * <ol>
 *   <li>It takes {@code floors} from responses that have already arrived.
 *   <li>It reads the source's transaction log to its end.
 *   <li>It reads the source's offsets log to its end, and the {@code ends}.
 * </ol>
 *
 * <p>So a transaction that is completed in a round has all its markers below that round's ends, and one that has a marker below them is
 * prepared in the next round at the latest. Partitions are numbered through the topics of the {@link Base}, in order. A partition that a
 * later base adds did not exist before, so its offsets in earlier rounds are 0. Immutable. Component names are those of the stored JSON.
 *
 * @param atMs the daemon's wall clock, which gives ages but is not evidence
 * @param floors by partition, the lower of the source's last stable offset and the destination's high watermark
 * @param ends by partition, the source's high watermark, or {@link #UNKNOWN}
 * @param base the state that a reader needs to start at this round; null for most rounds
 */
public record Round(
        long atMs,
        List<Long> floors,
        List<Transaction> prepared,
        List<Completion> completed,
        List<Commit> commits,
        List<Long> ends,
        @Nullable Base base) {
    /** An end offset that was not established. Such a round is not evidence for the partition. */
    public static final long UNKNOWN = -1;

    public Round {
        floors = List.copyOf(floors);
        prepared = List.copyOf(prepared);
        completed = List.copyOf(completed);
        commits = List.copyOf(commits);
        ends = List.copyOf(ends);
    }

    /**
     * A PrepareCommit record.
     *
     * @param number unique in its recording
     * @param id equal for the transactions of one transactional id in a recording; a pseudonym, except in earlier releases
     * @param epoch the producer epoch of its markers
     * @param ownEpoch no other transaction has this producer id and epoch, as with transaction version 2
     * @param atMs by the clock of its coordinator
     * @param offsetLogs its partitions of the offsets log
     * @param outside its topics that the mirror does not replicate; none if its producer has not used the mirror's topics
     * @param name the transactional id; null if its producer has not used the mirror's topics, and in earlier releases
     */
    public record Transaction(
            long number,
            String id,
            long producerId,
            short epoch,
            boolean ownEpoch,
            long atMs,
            List<Integer> partitions,
            List<Integer> offsetLogs,
            List<String> outside,
            @Nullable String name) {
        public Transaction {
            partitions = List.copyOf(partitions);
            offsetLogs = List.copyOf(offsetLogs);
            outside = List.copyOf(outside);
        }

        /** With the transactional id as {@code id}. */
        public Transaction(
                long number,
                String id,
                long producerId,
                short epoch,
                boolean ownEpoch,
                long atMs,
                List<Integer> partitions,
                List<Integer> offsetLogs,
                List<String> outside) {
            this(number, id, producerId, epoch, ownEpoch, atMs, partitions, offsetLogs, outside, null);
        }

        /** Returns its name for messages. */
        public String label() {
            return name == null ? id : name;
        }
    }

    /** The CompleteCommit record of the transaction with this number, at a time by the clock of its coordinator. */
    public record Completion(long number, long atMs) {}

    /**
     * Group offsets that took effect together.
     *
     * @param producerId of the COMMIT marker, like {@code epoch} and {@code atMs}; {@link #PLAIN} outside of a transaction
     * @param outside topics that it has offsets for and that the mirror does not replicate
     */
    public record Commit(
            int offsetLog, long producerId, short epoch, long atMs, List<Offset> offsets, List<String> outside) {
        public static final long PLAIN = -1;

        public Commit {
            offsets = List.copyOf(offsets);
            outside = List.copyOf(outside);
        }
    }

    /** A group's offset in a partition, or {@link #DELETED}. */
    public record Offset(String group, int partition, long offset, String metadata) {
        public static final long DELETED = -1;

        /** Identifies the offsets that replace each other. */
        public record Key(String group, int partition) {}

        public Key key() {
            return new Key(group, partition);
        }
    }

    /**
     * Partitions of a topic that the mirror selects. If a topic gets more partitions, it is listed again with their number, so that
     * no partition's number changes during a recording.
     *
     * @param id on the destination, like {@code generation}; {@link #NOT_STARTED} until the mirror has started the topic
     */
    public record Topic(String name, UUID id, long generation, int partitions) {
        public static final UUID NOT_STARTED = new UUID(0, 0);
    }

    /** The reason why a topic has unknown ends, or is not recorded at all. The names are stored. */
    public enum Absence {
        /** The source has no topic of this name. */
        DELETED,
        /** The source has another topic of this name. */
        RECREATED,
        /** A transaction that was open when the recording started has not ended. */
        OPEN_TRANSACTION,
        /** A leader on the source does not report a current end offset. */
        UNAVAILABLE,
        /** The topic was stopped when the recording started, and has no numbers. */
        STOPPED
    }

    /**
     * The state from which another coordinator continues a recording.
     *
     * @param selection changes with the mirror's source and with its patterns of topics and groups
     * @param series equal for recordings of which each has read the source beyond the start of the next
     * @param transactionLogs by partition of the transaction log, the next offset to read; {@code offsetLogs} likewise
     * @param open offsets of the transactions that have not ended in the offsets log
     * @param follows the base from which the writer continued, in its first entry only
     */
    public record Checkpoint(
            String selection,
            String series,
            List<Long> transactionLogs,
            List<Long> offsetLogs,
            long nextTransaction,
            List<Commit> open,
            @Nullable EntryId follows) {
        public Checkpoint {
            transactionLogs = List.copyOf(transactionLogs);
            offsetLogs = List.copyOf(offsetLogs);
            open = List.copyOf(open);
        }
    }

    /** Identifies an entry of a journal. */
    public record EntryId(String writer, long number) {}

    /**
     * The state at the end of a round.
     *
     * @param starts by partition, the source's log start offset
     * @param pending transactions that are prepared and not completed
     * @param offsets of the groups that the mirror syncs
     * @param localGroups groups of the destination that the mirror would sync, but that have no offsets on the source
     * @param absent by topic; null in earlier releases, like {@code checkpoint}
     */
    public record Base(
            List<Topic> topics,
            List<Long> starts,
            List<Transaction> pending,
            List<Offset> offsets,
            List<String> localGroups,
            @Nullable Map<String, Absence> absent,
            @Nullable Checkpoint checkpoint) {
        public Base {
            topics = List.copyOf(topics);
            starts = List.copyOf(starts);
            pending = List.copyOf(pending);
            offsets = List.copyOf(offsets);
            localGroups = List.copyOf(localGroups);
            absent = absent == null ? null : Map.copyOf(absent);
        }

        /** Creates a base without absent topics, from which no recording can continue. */
        public Base(
                List<Topic> topics,
                List<Long> starts,
                List<Transaction> pending,
                List<Offset> offsets,
                List<String> localGroups) {
            this(topics, starts, pending, offsets, localGroups, null, null);
        }
    }

    /** Returns this round with a base. */
    public Round with(Base added) {
        return new Round(atMs, floors, prepared, completed, commits, ends, added);
    }
}
