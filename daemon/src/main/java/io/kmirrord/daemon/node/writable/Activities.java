// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads the {@link Activity} of mirrors from the state topic and the local bridge. Thread-safe.
 *
 * @param topicIds lists the topics of this cluster; blocks
 * @param nowMs wall clock
 */
public record Activities(StateTopic topic, BridgeClient bridge, Supplier<Set<UUID>> topicIds, LongSupplier nowMs) {
    private record Topics(List<DesiredTopic> all, Set<String> drilled, Set<String> retired) {
        Topics among(Set<UUID> ids) {
            return new Topics(
                    all.stream()
                            .filter(one -> one.topicId() != null && ids.contains(one.topicId()))
                            .toList(),
                    drilled,
                    retired);
        }
    }

    /** Does not block. Fails if the state topic or the bridge is unusable, because an outdated role would move clients. */
    public CompletableFuture<Activity> of(MirrorSelector selector) {
        Health health = topic.health();
        if (!health.isHealthy()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("state topic not healthy: " + health.text()));
        }
        return Calls.start(() -> judgeExisting(Calls.await(() -> topic.read(view -> topics(view, selector)))));
    }

    private static Topics topics(StateView view, MirrorSelector selector) {
        return selector.in(view)
                .map(mirror -> new Topics(
                        List.copyOf(view.topics(mirror).values()),
                        view.drilled(mirror),
                        MirroredTopics.plainlyStopped(view, mirror)))
                .orElseGet(() -> new Topics(List.of(), Set.of(), Set.of()));
    }

    /** A deleted topic keeps its fence until the cleanup, and never opens. */
    private Activity judgeExisting(Topics topics) {
        Activity activity = judge(topics);
        return activity.role() == Activity.Role.OPENING || activity.role() == Activity.Role.CLOSED
                ? judge(topics.among(topicIds.get()))
                : activity;
    }

    private Activity judge(Topics topics) {
        var node = bridge.send(new Request.Describe(List.of()), Response.Description.class);
        var holds = Calls.await(() -> bridge.send(new Request.DescribeHolds(List.of()), Response.Holds.class))
                .holds();
        var fences = Calls.await(() -> node).fences();
        return Activity.of(topics.all(), topics.drilled(), topics.retired(), fences, holds, nowMs.getAsLong());
    }
}
