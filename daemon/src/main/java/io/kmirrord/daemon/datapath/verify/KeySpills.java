// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.statemachine.PartitionId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link KeySpill}s of a few unfinished passes between their turns and across fetch errors. For one thread. */
final class KeySpills implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeySpills.class);

    /** The maximum number of spills, including that of the running pass. */
    static final int MOST = 4;

    /** A spill is valid only for the same pass over the same logs. */
    record Subject(long generation, long sinceMs, int leaderEpoch, int sourceLeader, Set<Integer> replicas) {
        Subject {
            replicas = Set.copyOf(replicas);
        }
    }

    private record Kept(Subject subject, KeySpill spill) {}

    private final BucketFile.Disk disk;
    private final Map<PartitionId, Kept> kept = new LinkedHashMap<>();

    KeySpills(BucketFile.Disk disk) {
        this.disk = disk;
    }

    /** Returns the spill for a partition's turn. If too many passes have failed, the one that has waited longest loses its own. */
    KeySpill of(PartitionId partition, Subject subject) {
        Kept before = kept.remove(partition);
        if (before != null && !before.subject().equals(subject)) {
            if (!before.spill().isEmpty() && before.subject().sinceMs() == subject.sinceMs()) {
                LOG.info(
                        "mirror {}: the verification of partition {} of topic id {} reads the keys again, because a leader or an ISR has changed",
                        partition.mirror(),
                        partition.partition(),
                        partition.topicId());
            }
            before.spill().close();
            before = null;
        }
        kept.values().removeIf(other -> other.spill().isEmpty());
        if (kept.size() >= MOST) {
            discard(kept.keySet().iterator().next());
        }
        Kept now = before == null ? new Kept(subject, new KeySpill(disk)) : before;
        kept.put(partition, now);
        return now.spill();
    }

    /** Returns whether another partition can have a turn without displacing a spill. */
    boolean hasRoom() {
        return kept.values().stream().filter(one -> !one.spill().isEmpty()).count() < MOST;
    }

    void discard(PartitionId partition) {
        Kept removed = kept.remove(partition);
        if (removed != null) {
            removed.spill().close();
        }
    }

    void retain(Set<PartitionId> due) {
        List.copyOf(kept.keySet()).stream()
                .filter(partition -> !due.contains(partition))
                .forEach(this::discard);
    }

    @Override
    public void close() {
        retain(Set.of());
    }
}
