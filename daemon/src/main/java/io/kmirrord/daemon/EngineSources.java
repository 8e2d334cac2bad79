// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.daemon.coordinator.job.SourceAccess;
import io.kmirrord.daemon.coordinator.job.SourceSite;
import io.kmirrord.daemon.coordinator.topics.SourceDrills;
import io.kmirrord.daemon.partition.Engine;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.assessment.RpoEvidence;
import io.kmirrord.statemachine.assessment.UnfinishedSwitchover;
import io.kmirrord.statemachine.stage.MirroredTopic;
import io.kmirrord.statemachine.stage.MirroredTopics;
import io.kmirrord.statemachine.view.FormerMirror;
import io.kmirrord.statemachine.view.Hop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives the coordinator access to the engine's source connections. The coordinator is created before the engine.
 * Thread-safe.
 */
final class EngineSources implements SourceAccess {
    private volatile @Nullable Engine engine;

    void set(Engine started) {
        engine = started;
    }

    @Override
    public CompletableFuture<SourceListing> allTopics(String mirror) {
        Engine present = engine;
        return present == null ? notYet() : present.allTopics(mirror);
    }

    @Override
    public CompletableFuture<SourceAdmin> admin(String mirror) {
        Engine present = engine;
        return present == null ? notYet() : present.admin(mirror);
    }

    @Override
    public CompletableFuture<Map<String, List<Hop>>> upstream(String mirror, Map<String, UUID> topics) {
        Engine present = engine;
        return present == null ? notYet() : present.upstream(mirror, topics);
    }

    @Override
    public CompletableFuture<Map<String, FormerMirror>> formerMirrors(String mirror, Map<String, UUID> topics) {
        Engine present = engine;
        return present == null ? notYet() : present.formerMirrors(mirror, topics);
    }

    @Override
    public CompletableFuture<SourcePosition> position(PartitionId partition, String topic) {
        Engine present = engine;
        return present == null ? notYet() : present.position(partition, topic);
    }

    @Override
    public CompletableFuture<Map<String, String>> unconfirmedLimits(String mirror) {
        Engine present = engine;
        return present == null
                ? notYet()
                : present.sourceState(mirror, (view, clusterId) -> RpoEvidence.unconfirmed(view, clusterId))
                        .thenApply(found -> found.orElse(Map.of()));
    }

    @Override
    public CompletableFuture<List<UnfinishedSwitchover>> switchovers(String mirror) {
        Engine present = engine;
        return present == null
                ? notYet()
                : present.sourceState(
                                mirror,
                                (view, clusterId) -> UnfinishedSwitchover.of(view).stream()
                                        .filter(one -> one.held().mirror().equals(mirror))
                                        .filter(one -> one.held().destination().equals(clusterId))
                                        .toList())
                        .thenApply(found -> found.orElse(List.of()));
    }

    @Override
    public CompletableFuture<Optional<SourceSite>> site(String mirror) {
        Engine present = engine;
        return present == null ? notYet() : present.sourceState(mirror, (view, clusterId) -> SourceSite.of(view));
    }

    @Override
    public CompletableFuture<Set<UUID>> drilled(String mirror) {
        Engine present = engine;
        return present == null
                ? notYet()
                : present.sourceState(mirror, SourceDrills::topicIds).thenApply(found -> found.orElse(Set.of()));
    }

    @Override
    public CompletableFuture<List<MirroredTopic>> opposite(String mirror) {
        Engine present = engine;
        return present == null
                ? notYet()
                : present.sourceState(mirror, MirroredTopics::from).thenApply(found -> found.orElse(List.of()));
    }

    private static <T> CompletableFuture<T> notYet() {
        return CompletableFuture.failedFuture(new IllegalStateException("the daemon is still starting"));
    }
}
