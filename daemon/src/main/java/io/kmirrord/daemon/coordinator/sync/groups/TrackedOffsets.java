// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.model.view.SyncedGroup;
import io.kmirrord.model.view.SyncedGroup.Origin;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * One group's offsets in one topic on the destination, with the origin of each. Kafka does not report who committed an
 * offset, so one counts as the sync's while it has the value that the sync gave it and the group gains no member. Confined
 * to one thread at a time.
 */
final class TrackedOffsets {
    private record Known(Origin origin, CommittedOffset offset) {}

    private final Map<TopicPartition, Known> known = new HashMap<>();
    /** Commits that were not read back yet. One that failed, or was rejected for another topic, may have taken effect. */
    private final Map<TopicPartition, CommittedOffset> sent = new HashMap<>();

    /** The entry that an earlier coordinator recorded, until the offsets are read. */
    private @Nullable SyncedGroup inherited;

    private boolean hadMembers;

    /** See {@link SyncedGroup#vanishedMs}. */
    private long vanishedMs;

    /** The end of the group's {@link OffsetsLog} partition when the source last had all of these offsets. */
    private long sourceLogEnd;

    /** A round has decided about their absence from the source, and left them because of their unknown origin. */
    private boolean left;

    TrackedOffsets(boolean hadMembers) {
        this.hadMembers = hadMembers;
    }

    TrackedOffsets(SyncedGroup recorded) {
        this(recorded.hadMembers());
        inherited = recorded;
        vanishedMs = recorded.vanishedMs();
    }

    /**
     * Observes the offsets that the destination has now.
     *
     * @param active the group has members
     * @param joined it has or had members
     * @param asOnSource the offset is the source's, and the group is not recorded to have offsets of its own
     */
    void observe(
            Map<TopicPartition, CommittedOffset> offsets,
            boolean active,
            boolean joined,
            Predicate<TopicPartition> asOnSource) {
        if (inherited != null) {
            boolean proven =
                    inherited.origin() == Origin.LOCAL || inherited.digest().equals(digest(offsets));
            Origin origin = proven ? inherited.origin() : Origin.UNKNOWN;
            offsets.forEach((partition, offset) -> known.put(partition, new Known(origin, offset)));
            inherited = null;
        }
        boolean used = active || (joined && !hadMembers);
        hadMembers = joined;
        if (used) {
            sent.clear();
        }
        known.keySet().retainAll(offsets.keySet());
        offsets.forEach((partition, offset) -> known.put(
                partition,
                new Known(used ? Origin.LOCAL : originOf(partition, offset, asOnSource.test(partition)), offset)));
        offsets.forEach(sent::remove);
        if (origin() == Origin.LOCAL) {
            vanishedMs = 0;
        }
    }

    private Origin originOf(TopicPartition partition, CommittedOffset offset, boolean asOnSource) {
        Known before = known.get(partition);
        if (offset.equals(sent.get(partition))) {
            return Origin.SYNC;
        }
        if (before == null) {
            // Earlier releases and earlier generations left no record of what they synced.
            return asOnSource && !hadMembers ? Origin.SYNC : Origin.LOCAL;
        }
        if (!before.offset().equals(offset)) {
            return Origin.LOCAL;
        }
        return before.origin() == Origin.UNKNOWN && asOnSource ? Origin.SYNC : before.origin();
    }

    /** The source has an offset in each of the partitions. {@code logEnd} is -1 if it is unknown. */
    void foundOnSource(long logEnd) {
        vanishedMs = 0;
        left = false;
        if (logEnd > 0) {
            sourceLogEnd = logEnd;
        } else if (logEnd == 0 && sourceLogEnd == 0) {
            // A source that has offsets but never had such a log stores them elsewhere, and its log proves nothing.
            sourceLogEnd = -1;
        }
    }

    /** Returns whether the source's log, at this end, is known to have no tombstone for these offsets. */
    boolean lacksTombstone(long logEnd) {
        return logEnd >= 0 && logEnd <= sourceLogEnd;
    }

    /** Returns whether the end of the source's log can distinguish a deletion from a loss. */
    boolean knowsLogEnd() {
        return sourceLogEnd > 0;
    }

    void leave() {
        left = true;
    }

    /** Returns whether they remain of an earlier disappearance, which must not add up with later ones. */
    boolean isLeft() {
        return left && origin() == Origin.UNKNOWN;
    }

    void vanished(long nowMs) {
        vanishedMs = nowMs;
    }

    long vanishedMs() {
        return vanishedMs;
    }

    int size() {
        return known.size();
    }

    boolean isSynced(TopicPartition partition) {
        Known now = known.get(partition);
        return now != null && now.origin() == Origin.SYNC;
    }

    void sending(TopicPartition partition, CommittedOffset offset) {
        sent.put(partition, offset);
    }

    /** The destination accepted the offset that was passed to {@link #sending}. */
    void committed(TopicPartition partition) {
        CommittedOffset offset = sent.get(partition);
        if (offset != null) {
            known.put(partition, new Known(Origin.SYNC, offset));
        }
    }

    void removed(TopicPartition partition) {
        known.remove(partition);
        sent.remove(partition);
    }

    /** A consumer that committed in one partition also relies on the offsets that it found in the others. */
    Origin origin() {
        return known.values().stream()
                .map(Known::origin)
                .max(Comparator.naturalOrder())
                .orElse(Origin.UNKNOWN);
    }

    /** Returns the entry for the state topic; empty if the group has no offsets. */
    Optional<SyncedGroup> entry(String group) {
        if (inherited != null || known.isEmpty()) {
            return Optional.ofNullable(inherited);
        }
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        known.forEach((partition, one) -> offsets.put(partition, one.offset()));
        Origin origin = origin();
        return Optional.of(
                new SyncedGroup(group, origin, hadMembers, origin == Origin.SYNC ? digest(offsets) : "", vanishedMs));
    }

    /** Stored in the state topic, so the result for given offsets must never change. */
    static String digest(Map<TopicPartition, CommittedOffset> offsets) {
        StringBuilder text = new StringBuilder();
        offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(PartitionMaps.BY_NAME))
                .forEach(one -> text.append(one.getKey().partition() + ":"
                        + one.getValue().offset() + ":" + one.getValue().leaderEpoch() + ":"
                        + one.getValue().metadata() + "\n"));
        UUID hash = UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(hash.getMostSignificantBits());
    }
}
