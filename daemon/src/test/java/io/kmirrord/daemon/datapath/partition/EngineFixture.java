// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.replication.Limits;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** An engine between a state topic, a bridge, a controller and a source in memory, for one topic of one partition. */
final class EngineFixture implements EngineMetrics, AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    static final UUID ID = new UUID(1, 2);
    static final PartitionId PARTITION = new PartitionId("m", ID, 0);
    static final TopicIdPartition NAME = new TopicIdPartition(ID, 0);

    final FakeStateTopic topic = new FakeStateTopic();
    final FakeBridge bridge = new FakeBridge();
    final FakeSource source = new FakeSource();
    /** Settings with which a client of the source was created. */
    final List<SourceSettings> clients = new CopyOnWriteArrayList<>();

    /** The only cluster that each of these clients accepts. */
    final List<String> onlyClusters = new CopyOnWriteArrayList<>();

    /** Profiles of this host, by name. */
    private final Map<String, SourceProfile> profiles = new ConcurrentHashMap<>();
    /** The errors of unusable profiles, by name. */
    final Map<String, String> profileErrors = new ConcurrentHashMap<>();

    final List<TopicPartition> settled = new CopyOnWriteArrayList<>();
    final List<String> forgotten = new CopyOnWriteArrayList<>();
    final List<FailureCode> failures = new CopyOnWriteArrayList<>();
    /** The free space of the salvage disk. */
    final AtomicLong freeBytes = new AtomicLong(1L << 40);

    final AtomicInteger salvaged = new AtomicInteger();
    private final EventQueue node = new EventQueue("kmirrord-node");
    final FetchPace pace = new FetchPace(System::nanoTime, node::schedule);
    final Engine engine;

    EngineFixture(Path salvage) {
        engine = new Engine(
                new EngineParts(
                        node,
                        bridge,
                        topic,
                        topic,
                        StateTopicConfig.of("127.0.0.1:1"),
                        new ControllerCalls(bridge, new Backoff(Duration.ofMillis(10), Duration.ofMillis(50))),
                        (mirror, partition) -> settled(partition),
                        new Sources(),
                        new Limits(2, 1 << 20, new Backoff(Duration.ofMillis(10), Duration.ofMillis(50)), 3, 1 << 20),
                        new FetchOptions(500, 1, 1 << 20),
                        300,
                        pace,
                        new SalvageStore(
                                salvage, new SalvageStore.Owner(1, "host-1"), folder -> freeBytes.get(), () -> 7_000),
                        manifest -> salvaged.incrementAndGet(),
                        Runnable::run,
                        System::currentTimeMillis,
                        this,
                        EffectObserver.NONE),
                List.of(new EventQueue("kmirrord-shard-0"), new EventQueue("kmirrord-shard-1")));
        topic.listen(engine);
    }

    /** The one source, by its address or by the profile that a test writes here. */
    private final class Sources implements SourceClients {
        @Override
        public SourceConnection open(String mirror, SourceSettings settings, @Nullable String clusterId)
                throws ProfileException {
            SourceProfile profile = profiles.get(settings.profile());
            if (!settings.profile().isEmpty() && profile == null) {
                throw new ProfileException(profileErrors.getOrDefault(
                        settings.profile(), "there is no /sources/" + settings.profile() + ".properties on host h"));
            }
            SourceProfile used = profile == null ? SourceProfile.unlisted(settings) : profile;
            clients.add(settings);
            onlyClusters.add(String.valueOf(clusterId));
            return new SourceConnection(used, source);
        }

        @Override
        public Map<String, String> digests() {
            Map<String, String> digests = new HashMap<>();
            profiles.forEach((name, profile) -> digests.put(name, profile.digest()));
            return digests;
        }

        @Override
        public Map<String, String> problems() {
            return Map.copyOf(profileErrors);
        }
    }

    /** Writes a profile of the source, as an operator does. */
    void profile(String name, String digest, String... topics) {
        SourcePolicy policy =
                new SourcePolicy(TopicPatterns.parse(List.of(topics)), null, "/sources/" + name + " on host h");
        List<Endpoint> bootstrap = List.of(Endpoint.parse("127.0.0.1:1"));
        profiles.put(
                name,
                new SourceProfile(
                        bootstrap, AddressMap.identity(), Map.of(), ChannelSecurity.plaintext(), policy, digest));
    }

    private CompletableFuture<Void> settled(TopicPartition partition) {
        settled.add(partition);
        return CompletableFuture.completedFuture(null);
    }

    void mirror(int revision, Map<String, String> config) {
        mirror(revision, config, "source");
    }

    void mirror(int revision, Map<String, String> config, @Nullable String sourceClusterId) {
        topic.put(
                new RecordKey.Mirror("m", revision, "op"),
                new RecordValue.Mirror(config, List.of("orders"), List.of(), sourceClusterId, 1, false, 0));
    }

    void deleted(int revision) {
        topic.put(
                new RecordKey.Mirror("m", revision, "op"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), "source", 1, true, 0));
    }

    void desired(int revision, Desired desired) {
        topic.put(
                new RecordKey.MirrorTopic("m", "orders", 1, revision, "op"),
                StateValues.topic(ID, desired, false, false, 0));
    }

    /** A state that an earlier leadership recorded, and the fence that replication requires. */
    void recorded(StateName state) {
        if (state == StateName.MIRRORING) {
            bridge.fence(ID, new Fence("m", 1, Phase.MIRRORING, -1, new TreeMap<>()));
        }
        StateRecord record = RecordedStates.of("m", "orders", ID, 0, 1, state, null);
        topic.put(record.key(), record.value());
    }

    /** @param leader of the topic's partition on the source, -1 for none */
    static ClusterMetadata orders(int leader) {
        return new ClusterMetadata(
                "source",
                Map.of(),
                List.of(new ClusterMetadata.Topic(
                        "orders",
                        new Uuid(1, 2),
                        Errors.NONE,
                        false,
                        List.of(new ClusterMetadata.Partition(0, leader, 5, List.of(1), List.of(1), Errors.NONE)))));
    }

    void led(int leaderEpoch) {
        bridge.log(NAME).leaderEpoch(leaderEpoch);
        node.post(() -> engine.leaderships(List.of(new LocalLeadership(NAME, "orders", leaderEpoch))));
    }

    void led(int leaderEpoch, int partitions) {
        node.post(() -> engine.leaderships(IntStream.range(0, partitions)
                .mapToObj(index -> new LocalLeadership(new TopicIdPartition(ID, index), "orders", leaderEpoch))
                .toList()));
    }

    /** Queues all events of an action before the engine handles the first. */
    void together(Runnable action) {
        CompletableFuture<Void> queued = new CompletableFuture<>();
        node.post(queued::join);
        try {
            action.run();
        } finally {
            queued.complete(null);
        }
    }

    Optional<Recorded> state() {
        return topic.ask(view -> view.partition(PARTITION));
    }

    @Nullable
    ActorStatus actor() {
        return engine.statuses().join().stream().findFirst().orElse(null);
    }

    void await(StateName state) {
        await(() -> state().filter(recorded -> recorded.state() == state).isPresent());
    }

    void await(BooleanSupplier condition) {
        assertThat(Poll.until(DEADLINE, condition))
                .as("in time; state %s, requests %s", state(), bridge.requests())
                .isTrue();
    }

    @Override
    public void fetched(String mirror, long bytes) {}

    @Override
    public void appended(String mirror, long bytes, int batches, long nanos) {
        // These tests do not count this event.
    }

    @Override
    public void gap(String mirror, long offsets) {
        // These tests do not count this event.
    }

    @Override
    public void failed(String mirror, FailureCode code) {
        failures.add(code);
    }

    @Override
    public void verified(String mirror, long bytes) {}

    @Override
    public void forget(String mirror) {
        forgotten.add(mirror);
    }

    @Override
    public void close() {
        engine.close();
        node.close();
    }
}
