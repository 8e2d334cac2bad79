// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests a discovery as soon as the source's metadata shows added partitions, which would otherwise be unprotected until the next
 * periodic one. The coordinator cannot see them itself, because a daemon polls only the topics that its broker leads. Confined to the node
 * queue.
 */
final class AddedPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(AddedPartitions.class);
    /** Longer than the usual clock skew between hosts. */
    private static final Duration EXPIRY = Duration.ofMinutes(1);

    private final EngineParts parts;
    /** The highest partition counts of the followed topics, by mirror and topic id. A broker with stale metadata reports fewer. */
    private final Map<String, Map<UUID, Integer>> counts = new HashMap<>();

    AddedPartitions(EngineParts parts) {
        this.parts = parts;
    }

    /** @param responsible whether this daemon reports a topic, so that each one has a single reporter */
    void viewed(String mirror, SourceView view, Predicate<String> responsible) {
        Map<UUID, Integer> before = counts.getOrDefault(mirror, Map.of());
        Map<UUID, Integer> now = new HashMap<>();
        boolean grown = false;
        for (SourceTopic topic : view.topics().values()) {
            int count = topic.partitions().size();
            int known = before.getOrDefault(topic.id(), count);
            now.put(topic.id(), Math.max(known, count));
            grown |= count > known && responsible.test(topic.name());
        }
        counts.put(mirror, now);
        if (grown) {
            requestDiscovery(mirror);
        }
    }

    void forget(String mirror) {
        counts.remove(mirror);
    }

    /** The coordinator deletes the request and its outcome after they have expired. */
    private void requestDiscovery(String mirror) {
        StateRecord request = new StateRecord(
                new RecordKey.Request(mirror, UUID.randomUUID().toString()),
                new DaemonRequest.SyncRequest(parts.nowMs().getAsLong() + EXPIRY.toMillis()));
        parts.node().then(parts.writer().write(List.of(request)), (_, problem) -> {
            if (problem != null) {
                LOG.info(
                        "mirror {}: the added partitions wait for the next discovery: {}",
                        mirror,
                        problem.getMessage());
            }
        });
    }
}
