// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatWriter;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.client.StateClients;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports why this daemon rejects the state topic. It writes the reason to that topic, because {@code mirrorctl} reads it there. It is a
 * heartbeat with a problem, written at the heartbeat interval. Confined to the queue.
 */
final class RefusalNotice {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalNotice.class);

    private final EventQueue queue;
    private final StateTopicConfig config;
    private final int nodeId;
    private long writtenNs;
    private boolean writing;

    /** @param config the daemon's config, under which the topic is rejected because a different one is remembered */
    RefusalNotice(EventQueue queue, StateTopicConfig config, int nodeId) {
        this.queue = queue;
        this.config = config.withoutMemory();
        this.nodeId = nodeId;
        this.writtenNs = System.nanoTime() - HeartbeatWriter.INTERVAL.toNanos();
    }

    /** Writes the notice, unless it has just been written. */
    void write(String why) {
        if (writing || System.nanoTime() - writtenNs < HeartbeatWriter.INTERVAL.toNanos()) {
            return;
        }
        writing = true;
        long now = System.currentTimeMillis();
        StateRecord record = new StateRecord(
                new RecordKey.Heartbeat(nodeId),
                new RecordValue.Heartbeat(now, Coordination.host(), Version.BUILD.text(), false, now, why));
        queue.then(Calls.start(() -> write(record)), (done, problem) -> {
            writing = false;
            writtenNs = System.nanoTime();
            if (problem != null) {
                LOG.debug("cannot report the refusal in the state topic", problem);
            }
        });
    }

    private boolean write(StateRecord record) {
        try (StateTopic topic = Calls.await(() -> StateClients.open(config, false));
                StateWriter writer = StateClients.plainWriter(config, topic)) {
            Calls.await(() -> writer.write(List.of(record)));
            return true;
        }
    }
}
