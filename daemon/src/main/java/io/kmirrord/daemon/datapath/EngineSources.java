// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath;

import io.kmirrord.daemon.coordinator.job.SourceAccess;
import io.kmirrord.daemon.coordinator.job.SourceSite;
import io.kmirrord.daemon.coordinator.topics.SourceDrills;
import io.kmirrord.daemon.datapath.partition.Engine;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SourcePosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives the coordinator access to the engine's source connections. The coordinator is created before the engine.
 * Thread-safe.
 */
public final class EngineSources implements SourceAccess {
    private volatile @Nullable Engine engine;

    public void set(Engine started) {
        engine = started;
    }

    @Override
    public SourceListing allTopics(String mirror) {
        return Calls.await(() -> request(present -> present.allTopics(mirror)));
    }

    @Override
    public void requireNotLost(String mirror) {
        Calls.await(() -> request(present -> present.unlessLost(mirror).thenApply(_ -> true)));
    }

    @Override
    public SourceAdmin admin(String mirror) {
        return Calls.await(() -> request(present -> present.admin(mirror)));
    }

    @Override
    public Optional<Grantee> grantee(String mirror) {
        CompletableFuture<SourceAdmin> admin = request(present -> present.admin(mirror));
        return admin.state() == Future.State.SUCCESS
                ? Optional.of(admin.resultNow().grantee())
                : Optional.empty();
    }

    @Override
    public Map<String, List<Hop>> upstream(String mirror, Map<String, UUID> topics) {
        return Calls.await(() -> request(present -> present.upstream(mirror, topics)));
    }

    @Override
    public Map<String, FormerMirror> formerMirrors(String mirror, Map<String, UUID> topics) {
        return Calls.await(() -> request(present -> present.formerMirrors(mirror, topics)));
    }

    @Override
    public CompletableFuture<SourcePosition> position(PartitionId partition, String topic) {
        return request(present -> present.position(partition, topic));
    }

    @Override
    public Map<String, String> unconfirmedLimits(String mirror) {
        return state(mirror, RpoEvidence::unconfirmed).orElse(Map.of());
    }

    @Override
    public List<UnfinishedSwitchover> switchovers(String mirror) {
        return state(
                        mirror,
                        (view, clusterId) -> UnfinishedSwitchover.of(view).stream()
                                .filter(one -> one.held().mirror().equals(mirror))
                                .filter(one -> one.held().destination().equals(clusterId))
                                .toList())
                .orElse(List.of());
    }

    @Override
    public Optional<SourceSite> site(String mirror) {
        return state(mirror, (view, _) -> SourceSite.of(view));
    }

    @Override
    public Set<UUID> drilled(String mirror) {
        return state(mirror, SourceDrills::topicIds).orElse(Set.of());
    }

    @Override
    public List<MirroredTopic> opposite(String mirror) {
        return state(mirror, MirroredTopics::from).orElse(List.of());
    }

    private <T> Optional<T> state(String mirror, BiFunction<StateView, String, T> query) {
        return Calls.await(() -> request(present -> present.sourceState(mirror, query)));
    }

    private <T> CompletableFuture<T> request(Function<Engine, CompletableFuture<T>> request) {
        Engine present = engine;
        return present == null
                ? CompletableFuture.failedFuture(new IllegalStateException("the daemon is still starting"))
                : request.apply(present);
    }
}
