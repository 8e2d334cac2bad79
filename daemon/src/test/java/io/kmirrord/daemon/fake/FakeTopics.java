// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.job.SourceAccess;
import io.kmirrord.daemon.coordinator.job.SourceSite;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The topics of a source in memory. Thread-safe by one lock. */
public final class FakeTopics implements SourceAccess {
    private final Map<String, ClusterMetadata.Topic> topics = new TreeMap<>();
    private final Map<String, List<Hop>> upstream = new TreeMap<>();
    private final FakeAdmin admin = new FakeAdmin();
    private CompletableFuture<SourcePosition> position = CompletableFuture.completedFuture(new SourcePosition.Absent());
    private int positionRequests;
    private List<UnfinishedSwitchover> switchovers = List.of();
    private List<MirroredTopic> opposite = List.of();
    private final Map<String, Supplier<List<MirroredTopic>>> otherSources = new TreeMap<>();
    private Set<UUID> drilled = Set.of();
    private Optional<SourceSite> site = Optional.empty();
    private Set<Integer> brokers = Set.of();
    private String clusterId = "source";
    private SourcePolicy policy = SourcePolicy.EVERYTHING;
    private @Nullable RuntimeException failure;
    private @Nullable RuntimeException upstreamFailure;
    private boolean lost;

    /** Returns the source's groups, configs and ACLs. */
    public FakeAdmin admin() {
        return admin;
    }

    public synchronized void clusterId(String id) {
        clusterId = id;
    }

    /** Sets the policy that limits the topics this host may replicate. */
    public synchronized void policy(SourcePolicy allowed) {
        policy = allowed;
    }

    /** Sets the exception that every request fails with; null for none. */
    public synchronized void fail(@Nullable RuntimeException reason) {
        failure = reason;
    }

    /** Creates or replaces a topic with the leader epochs of its partitions. */
    public synchronized void topic(String name, UUID id, int... leaderEpochs) {
        List<ClusterMetadata.Partition> partitions = new ArrayList<>();
        for (int number = 0; number < leaderEpochs.length; number++) {
            partitions.add(new ClusterMetadata.Partition(
                    number, 1, leaderEpochs[number], List.of(1), List.of(1), Errors.NONE));
        }
        topics.put(
                name,
                new ClusterMetadata.Topic(
                        name,
                        new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()),
                        Errors.NONE,
                        name.startsWith("_internal"),
                        partitions));
    }

    /** Gives every partition of a topic other replicas. */
    public synchronized void replicas(String name, List<Integer> brokers) {
        topics.computeIfPresent(
                name,
                (same, topic) -> new ClusterMetadata.Topic(
                        name,
                        topic.id(),
                        topic.error(),
                        topic.internal(),
                        topic.partitions().stream()
                                .map(one -> new ClusterMetadata.Partition(
                                        one.partition(),
                                        one.leaderId(),
                                        one.leaderEpoch(),
                                        brokers,
                                        brokers,
                                        Errors.NONE))
                                .toList()));
    }

    /** Makes the source return an error for a topic. */
    public synchronized void error(String name, Errors error) {
        topics.put(name, new ClusterMetadata.Topic(name, Uuid.ZERO_UUID, error, false, List.of()));
    }

    public synchronized void delete(String name) {
        topics.remove(name);
    }

    /** Returns the response of {@link #allTopics}. */
    public synchronized SourceListing listing() {
        return new SourceListing(
                new ClusterMetadata(
                        clusterId,
                        FakeDestination.nodesOf(brokers, Set.of()).addresses(),
                        List.copyOf(topics.values())),
                policy);
    }

    @Override
    public synchronized SourceListing allTopics(String mirror) {
        failIfSet();
        return listing();
    }

    /** Sets whether the source is known to be lost, which affects no other request. */
    public synchronized void lost(boolean known) {
        lost = known;
    }

    @Override
    public synchronized void requireNotLost(String mirror) {
        if (lost) {
            throw Calls.failure("a request", new NoBrokerException("no broker responds", null));
        }
    }

    @Override
    public synchronized SourceAdmin admin(String mirror) {
        failIfSet();
        return admin;
    }

    @Override
    public synchronized Optional<Grantee> grantee(String mirror) {
        return failure == null ? Optional.of(admin.grantee()) : Optional.empty();
    }

    /** Sets the chain of mirrors through which the source received a topic; none if the topic originates on the source. */
    public synchronized void upstream(String topic, Hop... hops) {
        upstream.put(topic, List.of(hops));
        upstream.values().removeIf(List::isEmpty);
    }

    /** Lets only the requests for the source's own mirrors fail. */
    public synchronized void failUpstream(RuntimeException reason) {
        upstreamFailure = reason;
    }

    /** Sets the topics of the source's own mirrors of this cluster. */
    public synchronized void mirrorBack(List<MirroredTopic> topics) {
        opposite = topics;
    }

    /** Gives one mirror another source, whose response may throw. */
    public synchronized void mirrorBack(String mirror, Supplier<List<MirroredTopic>> response) {
        otherSources.put(mirror, response);
    }

    @Override
    public synchronized List<MirroredTopic> opposite(String mirror) {
        failIfSet();
        return otherSources.getOrDefault(mirror, () -> opposite).get();
    }

    /** Sets the position that the source reports for its own mirrors of this cluster, for every partition. */
    public synchronized void position(SourcePosition said) {
        position = CompletableFuture.completedFuture(said);
    }

    /** Sets the future that further requests for a position wait for. */
    public synchronized void holdPosition(CompletableFuture<SourcePosition> response) {
        position = response;
    }

    public synchronized int positionRequests() {
        return positionRequests;
    }

    @Override
    public Map<String, FormerMirror> formerMirrors(String mirror, Map<String, UUID> topics) {
        return Map.of();
    }

    @Override
    public synchronized CompletableFuture<SourcePosition> position(PartitionId partition, String topic) {
        positionRequests++;
        return position.copy();
    }

    @Override
    public synchronized Map<String, List<Hop>> upstream(String mirror, Map<String, UUID> asked) {
        if (failure != null) {
            throw Calls.failure("a request", failure);
        }
        if (upstreamFailure != null) {
            throw Calls.failure("a request", upstreamFailure);
        }
        Map<String, List<Hop>> found = new TreeMap<>(upstream);
        found.keySet().retainAll(asked.keySet());
        return found;
    }

    public synchronized void brokers(Integer... ids) {
        brokers = Set.of(ids);
    }

    /** Gives the source a state topic. */
    public synchronized void install(SourceSite installed) {
        site = Optional.of(installed);
    }

    @Override
    public synchronized Optional<SourceSite> site(String mirror) {
        return site;
    }

    /** Sets the topics that it has stopped for a drill. */
    public synchronized void drill(UUID... topicIds) {
        drilled = Set.of(topicIds);
    }

    @Override
    public synchronized Set<UUID> drilled(String mirror) {
        return drilled;
    }

    /** Sets the switchovers that its state topic shows as unfinished. */
    public synchronized void unfinished(UnfinishedSwitchover... shown) {
        switchovers = List.of(shown);
    }

    @Override
    public synchronized List<UnfinishedSwitchover> switchovers(String mirror) {
        failIfSet();
        return switchovers;
    }

    @Override
    public Map<String, String> unconfirmedLimits(String mirror) {
        return Map.of();
    }

    private void failIfSet() {
        if (failure != null) {
            throw Calls.failure("a request", failure);
        }
    }
}
