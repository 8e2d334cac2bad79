// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;

/**
 * Topics that a move away from this cluster holds, or should hold, and that no reverse mirror has taken over. Component names are those
 * of the JSON.
 *
 * @param mirror the mirror on the other cluster that is switched or failed over
 * @param destination the id of that cluster
 * @param committed whether the hold stays until the move is completed; false for a failover that has not closed the topics
 * @param topics sorted; of very many, only some
 * @param failover whether the move is a failover instead of a switchover
 */
public record HeldTopics(String mirror, String destination, boolean committed, List<String> topics, boolean failover) {

    public HeldTopics {
        topics = List.copyOf(topics);
    }

    /** Creates the topics of a switchover. */
    public HeldTopics(String mirror, String destination, boolean committed, List<String> topics) {
        this(mirror, destination, committed, topics, false);
    }
}
