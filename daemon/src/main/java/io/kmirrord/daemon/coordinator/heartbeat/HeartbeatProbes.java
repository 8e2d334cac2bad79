// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateWriter;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Writes probes to partitions of the state topic: tombstones for the heartbeats of nodes that do not exist, which change nothing.
 * Confined to its queue.
 */
public final class HeartbeatProbes {
    /** Above the ids of all nodes. The partition of a heartbeat is the remainder of the node's id. */
    private static final int FIRST = 2_000_000_000;

    private final EventQueue queue;
    private final StateWriter writer;
    private boolean writing;

    /** @param writer used only for probes, which may wait for a partition without a leader */
    public HeartbeatProbes(EventQueue queue, StateWriter writer) {
        this.queue = queue;
        this.writer = writer;
    }

    /** Writes one probe to each partition, unless earlier ones are still in flight. */
    public void write(Set<Integer> partitions) {
        if (writing || partitions.isEmpty()) {
            return;
        }
        writing = true;
        List<StateRecord> probes = partitions.stream()
                .map(partition -> new StateRecord(new RecordKey.Heartbeat(FIRST + partition), null))
                .toList();
        // A failed probe proves nothing, and another one follows.
        queue.then(writer.write(probes), (done, problem) -> writing = false);
    }

    /** Returns the partition that a record probes; empty if the record is not a probe. */
    public static OptionalInt partition(StateRecord record) {
        return record.value() == null && record.key() instanceof RecordKey.Heartbeat key && key.nodeId() >= FIRST
                ? OptionalInt.of(key.nodeId() - FIRST)
                : OptionalInt.empty();
    }
}
