// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressReader;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.client.StateClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads the last reports of partitions that this daemon has taken over. Thread-safe. */
public final class EarlierReports implements AutoCloseable {
    private final StateTopic topic;
    private final ProgressReader reader;
    private final Duration patience;
    private final CompletableFuture<List<ProgressNeed.Daemon>> predecessor;

    /** To be created before this daemon's first heartbeat, which replaces the one that records where its predecessor's reports end. */
    public EarlierReports(StateTopicConfig config, StateTopic topic, int nodeId) {
        this.topic = topic;
        reader = StateClients.progressReader(config);
        patience = config.timeout();
        predecessor = topic.read(view -> ProgressNeed.Daemon.all(view).stream()
                .filter(daemon -> daemon.nodeId() == nodeId)
                .toList());
    }

    /** Does not block; see {@link ProgressReader#read}. */
    public CompletableFuture<Map<PartitionId, PartitionProgress>> read(Set<PartitionId> partitions) {
        return topic.read(ProgressNeed.Daemon::all)
                .thenCombine(
                        predecessor,
                        (present, former) ->
                                Stream.concat(present.stream(), former.stream()).toList())
                .thenCompose(daemons -> reader.read(ProgressNeed.offsetsOf(partitions, daemons), patience));
    }

    @Override
    public void close() {
        reader.close();
    }
}
