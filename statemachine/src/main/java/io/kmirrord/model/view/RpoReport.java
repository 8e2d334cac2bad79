// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;

/**
 * A daemon's view of the RPO limits. Written when it changes. Component names are those of the JSON.
 *
 * @param alarms the topics that have used at least half of their limit
 * @param enforced on a source, all limits of the cluster
 */
public record RpoReport(List<Alarm> alarms, List<Enforced> enforced) implements RpoValue {
    /**
     * A topic, by its name on this cluster.
     *
     * @param exceeded whether the source rejects writes to one of its partitions
     * @param released whether one of them has reopened automatically
     */
    public record Alarm(String mirror, String topic, boolean exceeded, boolean released) {
        public Alarm(String mirror, String topic, boolean exceeded) {
            this(mirror, topic, exceeded, false);
        }
    }

    /**
     * The topics with the same limit.
     *
     * @param destination cluster id of the mirror
     * @param count of the topics; the lists are shortened if the cluster has very many
     * @param unconfirmed those that a leader on this node has had no recent confirmation for
     */
    public record Enforced(
            String mirror,
            String destination,
            long maxMs,
            long releaseAfterMs,
            int count,
            List<String> topics,
            List<String> unconfirmed) {
        public Enforced {
            topics = List.copyOf(topics);
            unconfirmed = List.copyOf(unconfirmed);
        }
    }

    public RpoReport {
        alarms = List.copyOf(alarms);
        enforced = List.copyOf(enforced);
    }
}
