// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.stage.TopicStage;
import io.kmirrord.model.view.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the topics that were failed over and not failed back, for a metric. It contacts the source only while there are such topics. */
public final class StandbyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyCheck.class);

    private final MirrorCalls calls;

    /** As last read, so that a short outage of the standby does not undo its failback. */
    private Map<UUID, MirroredTopic> opposite = Map.of();

    private volatile int withoutStandby = -1;

    public StandbyCheck(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Returns the count of the last check; -1 before the first one. Thread-safe. */
    public int withoutStandby() {
        return withoutStandby;
    }

    /**
     * Checks once and returns the time until the next check. Confined to one thread; blocks.
     *
     * @throws NoAnswerException if the destination does not respond
     */
    public Duration run() {
        List<MirroredTopic> failedOver = calls.state().readOwn(this::failedOver);
        withoutStandby = failedOver.isEmpty() ? 0 : count(failedOver);
        return calls.parts().timing().discovery();
    }

    private List<MirroredTopic> failedOver(StateView view) {
        boolean dismissed = view.mirror(calls.mirror())
                .filter(definition -> Precaution.dismissed(definition.config()).contains(Precaution.STANDBY))
                .isPresent();
        return dismissed
                ? List.of()
                : MirroredTopics.of(view, calls.mirror()).stream()
                        .filter(MirroredTopic::tracksStandby)
                        .toList();
    }

    private int count(List<MirroredTopic> failedOver) {
        try {
            // This verifies that the source's address still leads to the source.
            calls.source().admin();
            opposite = MirroredTopics.byId(calls.parts().source().opposite(calls.mirror()));
        } catch (NoAnswerException e) {
            LOG.debug("mirror {}: the source has not confirmed a failback: {}", calls.mirror(), e.getMessage());
        }
        Map<UUID, String> existing = calls.parts().destination().topicNames();
        return (int) failedOver.stream()
                .filter(topic -> {
                    UUID id = topic.desired().topicId();
                    return id != null
                            && existing.containsKey(id)
                            && !TopicStage.of(topic, opposite.get(id), TopicStage.Contact.NONE)
                                    .isFailedBack();
                })
                .count();
    }
}
