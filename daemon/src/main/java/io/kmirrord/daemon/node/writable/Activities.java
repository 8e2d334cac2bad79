// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.stage.MirroredTopics;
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
 * @param topicIds lists the topics of this cluster
 * @param nowMs wall clock
 */
public record Activities(
        StateTopic topic, BridgeClient bridge, Supplier<CompletableFuture<Set<UUID>>> topicIds, LongSupplier nowMs) {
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
        return topic.read(view -> selector.in(view)
                        .map(mirror -> new Topics(
                                List.copyOf(view.topics(mirror).values()),
                                view.drilled(mirror),
                                MirroredTopics.plainlyStopped(view, mirror)))
                        .orElseGet(() -> new Topics(List.of(), Set.of(), Set.of())))
                .thenCompose(this::judgeExisting);
    }

    /** A deleted topic keeps its fence until the cleanup, and never opens. */
    private CompletableFuture<Activity> judgeExisting(Topics topics) {
        return judge(topics)
                .thenCompose(
                        activity -> activity.role() == Activity.Role.OPENING || activity.role() == Activity.Role.CLOSED
                                ? topicIds.get().thenApply(topics::among).thenCompose(this::judge)
                                : CompletableFuture.completedFuture(activity));
    }

    private CompletableFuture<Activity> judge(Topics topics) {
        return bridge.send(new Request.Describe(List.of()), Response.Description.class)
                .thenCombine(
                        bridge.send(new Request.DescribeHolds(List.of()), Response.Holds.class),
                        (node, held) -> Activity.of(
                                topics.all(),
                                topics.drilled(),
                                topics.retired(),
                                node.fences(),
                                held.holds(),
                                nowMs.getAsLong()));
    }
}
