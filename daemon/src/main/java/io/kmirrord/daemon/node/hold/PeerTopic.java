// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Another cluster's latest state of a topic that it mirrors from this one. Immutable.
 *
 * @param destination the id of that cluster
 * @param generation of the mirror topic
 * @param takeover the record of the mirror's last failover, of any generation; null if there was none
 * @param failedOver whether a failover has opened a partition in this generation, and no other mirror has started the topic since
 * @param restored whether the state was imported after {@code takeover} was written
 * @param seenEpoch the highest of this cluster's leader epochs under which the generation could replicate; -1 if there is none
 */
record PeerTopic(
        String destination,
        String mirror,
        long generation,
        @Nullable Takeover takeover,
        boolean failedOver,
        boolean restored,
        int seenEpoch) {

    /** Reads the topics by id from the other cluster's view, on its thread. */
    static Map<UUID, PeerTopic> read(StateView view, String peerClusterId, String ownClusterId) {
        List<MirroredTopic> topics = MirroredTopics.from(view, ownClusterId);
        int restores = topics.isEmpty() ? 0 : Takeover.restores(view);
        Map<UUID, PeerTopic> found = new HashMap<>();
        for (MirroredTopic topic : topics) {
            UUID id = topic.desired().topicId();
            if (id == null) {
                continue;
            }
            Takeover takeover = Takeover.last(view, topic.desired()).orElse(null);
            Collection<Recorded> states = topic.states().values();
            PeerTopic read = new PeerTopic(
                    peerClusterId,
                    topic.desired().mirror(),
                    topic.desired().generation(),
                    takeover,
                    topic.ending() == MirroredTopic.Ending.FAILOVER
                            && states.stream().anyMatch(state -> state.state() == StateName.STOPPED),
                    takeover != null && takeover.restores() != restores,
                    states.stream()
                            .mapToInt(state -> state.memory().highestSourceEpoch())
                            .max()
                            .orElse(-1));
            found.merge(id, read, (one, two) -> one.generation >= two.generation ? one : two);
        }
        return found;
    }
}
