// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews the compaction holds of a drill's topics, and removes those that a failover takes over. Confined to one thread; blocks. */
public final class DrillHolds {
    private static final Logger LOG = LoggerFactory.getLogger(DrillHolds.class);
    private static final Duration TICK = Duration.ofSeconds(5);
    private static final Duration RENEWAL = Duration.ofMinutes(Request.HoldCompaction.TERM_MINUTES / 6);

    private final MirrorCalls calls;
    private final Set<StateView.DesiredTopic> released = ConcurrentHashMap.newKeySet();

    private long dueNanos = System.nanoTime();

    public DrillHolds(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Checks once, and returns the time until the next check. */
    public Duration run() {
        Map<StateView.DesiredTopic, Boolean> stopped = Calls.await(() -> calls.state()
                .topic()
                .read(view -> view.topics(calls.mirror()).values().stream()
                        .filter(topic -> topic.state() == Desired.STOPPED && topic.topicId() != null)
                        .filter(topic -> view.isDrilled(topic) || wasDrilled(view, topic))
                        .collect(Collectors.toMap(topic -> topic, view::isDrilled))));
        boolean due = System.nanoTime() - dueNanos >= 0;
        released.retainAll(stopped.keySet());
        stopped.forEach((topic, drill) -> {
            if (drill ? due : released.add(topic)) {
                send(topic, drill ? Request.HoldCompaction.TERM_MINUTES : 0);
            }
        });
        if (due) {
            dueNanos = System.nanoTime() + RENEWAL.toNanos();
        }
        return TICK;
    }

    /** Only the end of a drill removes its saved offsets. */
    private static boolean wasDrilled(StateView view, StateView.DesiredTopic topic) {
        return view.get(new RecordKey.DrillOffsets(topic.mirror(), topic.topic(), 0, false))
                .isPresent();
    }

    private void send(StateView.DesiredTopic topic, int minutes) {
        var _ = calls.parts()
                .controller()
                .holdCompaction(new Request.HoldCompaction(
                        new MirrorRef(topic.mirror(), topic.generation()),
                        Objects.requireNonNull(topic.topicId()),
                        minutes,
                        false))
                .whenComplete((written, problem) -> {
                    if (problem != null) {
                        released.remove(topic);
                        LOG.debug(
                                "mirror {}: any compaction hold of topic {} keeps its term: {}",
                                topic.mirror(),
                                topic.topic(),
                                problem.getMessage());
                    }
                });
    }
}
