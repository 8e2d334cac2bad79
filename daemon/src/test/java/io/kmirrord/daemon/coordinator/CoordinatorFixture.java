// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import io.kmirrord.daemon.config.CleanupConfig;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.SourceCalls;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.fake.FakeAccounts;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.FakeController;
import io.kmirrord.daemon.fake.FakeDestination;
import io.kmirrord.daemon.fake.FakeGroups;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.FakeTopics;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.StateWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** The coordinator of node 1 with everything around it in memory; nothing of it is started yet. */
public final class CoordinatorFixture implements AutoCloseable {
    public final FakeStateTopic topic = new FakeStateTopic();
    public final States states = new States(topic);
    public final FakeTopics source = new FakeTopics();
    public final FakeDestination destination = new FakeDestination();
    public final FakeGroups groups = new FakeGroups();
    final FakeGroups shares = new FakeGroups();
    public final FakeConfigs configs = new FakeConfigs();
    public final FakeAccounts accounts = new FakeAccounts();
    public final FakeAcls acls = new FakeAcls("destination");
    public final EventQueue queue = new EventQueue("kmirrord-coordinator");
    public final AtomicLong clock = new AtomicLong(1_000_000);
    public final AtomicLong nanos = new AtomicLong();
    public final FakeBridge bridge = new FakeBridge();
    public final FakeController controller =
            new FakeController(created -> destination.topic(created.name(), created.topicId(), created.partitions()));
    public final MirrorCoordinator coordinator;

    public CoordinatorFixture() {
        this(Duration.ofMillis(50));
    }

    /** @param discovery how often it looks for new topics */
    public CoordinatorFixture(Duration discovery) {
        bridge.rule(controller::answer);
        coordinator = new MirrorCoordinator(parts(discovery), new CleanupConfig(Duration.ofDays(1), 1_000), () -> {
            throw new AssertionError("no mirror of this fixture enables consistent failover");
        });
    }

    /** Starts the coordinator, which receives two heartbeats of its own daemon and leads the partition of mirror m. */
    public void start() {
        coordinator.start();
        states.beat(1, 1, true);
        states.beat(1, 2, true);
        queue.post(() -> coordinator.led(Set.of(StatePartitions.of("m"))));
    }

    @Override
    public void close() {
        queue.post(coordinator::close);
        queue.close();
    }

    /** Returns the calls of a job of mirror m that a test runs itself. */
    public MirrorCalls calls() {
        MirrorState state = new MirrorState(topic, topic, "m", 1, clock::get);
        return new MirrorCalls(
                parts(Duration.ofSeconds(30)), state, new SourceCalls(source, state), new HeartbeatMonitor(1));
    }

    private CoordinatorParts parts(Duration discovery) {
        return new CoordinatorParts(
                queue,
                topic,
                topic,
                new ProbeWriter(),
                new ControllerCalls(bridge, new Backoff(Duration.ofMillis(5), Duration.ofMillis(20))),
                source,
                destination,
                groups,
                shares,
                configs,
                accounts,
                acls,
                (type, mirror) -> new FakeCommits(type == GroupType.SHARE ? shares : groups, new AtomicReference<>()),
                "__mirror_state",
                "__mirror_progress",
                1,
                new CoordinatorParts.Timing(discovery, Duration.ofMillis(20)),
                new Backoff(Duration.ofMillis(5), Duration.ofMillis(20)),
                clock::get,
                nanos::get);
    }

    /** Writes immediately; tests do not check its writes. */
    private final class ProbeWriter implements StateWriter {
        @Override
        public CompletableFuture<Void> write(List<StateRecord> records) {
            records.forEach(StateCodec::checked);
            records.forEach(record -> topic.put(record.key(), record.value()));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean isFenced() {
            return false;
        }

        @Override
        public void close() {
            // Nothing is held.
        }
    }
}
