// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressWriter;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the states, heartbeats and progress snapshots of a daemon that replicates one mirror, with the daemon's own writers. It has no
 * source and no logs. Thread-safe.
 */
final class SimulatedDaemon implements AutoCloseable {
    static final String MIRROR = "simulated";

    /** The lag of each partition while it is busy. */
    static final int LAG = 7;

    private static final int HEARTBEAT_SECONDS = 5;
    private static final int SNAPSHOT_SECONDS = 10;
    private static final String SOURCE_CLUSTER = "simulated-source-cluster";

    private record Partition(PartitionId id, String topic) {}

    private final int node;
    private final long generation = System.currentTimeMillis();
    private final StateTopic topic;
    private final StateWriter states;
    private final ProgressWriter progress;
    private final List<Partition> partitions = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<Future<?>> tasks = new ArrayList<>();
    private final AtomicLong snapshots = new AtomicLong();
    private volatile boolean busy = true;

    /** Creates the state topics and the mirror, whose source profile does not exist. */
    SimulatedDaemon(String bootstrapServers, int node) {
        this.node = node;
        StateTopicConfig config = StateTopicConfig.of(bootstrapServers);
        topic = StateClients.open(config, true).join();
        states = StateClients.plainWriter(config, topic);
        progress = StateClients.progressWriter(config);
        Map<String, String> settings = Map.of("source.profile", "none");
        write(List.of(new StateRecord(
                new RecordKey.Mirror(MIRROR, 1, "create"),
                new RecordValue.Mirror(
                        settings, List.of(), List.of(), SOURCE_CLUSTER, generation, false, generation))));
    }

    /** Starts the heartbeats and the snapshots. To be called once. */
    synchronized void start() {
        tasks.add(timer.scheduleAtFixedRate(this::beat, 0, HEARTBEAT_SECONDS, TimeUnit.SECONDS));
        tasks.add(timer.scheduleAtFixedRate(this::report, 0, SNAPSHOT_SECONDS, TimeUnit.SECONDS));
    }

    /** Records topics as MIRRORING, and includes them in later snapshots. */
    void add(Map<String, UUID> topics, int partitionsEach) {
        long nowMs = System.currentTimeMillis();
        Memory memory = Memory.beginning(null).withTouch(Touch.MIRRORED).withContact(SOURCE_CLUSTER, nowMs);
        StateName state = StateName.MIRRORING;
        Recorded mirroring = new Recorded(
                new EffectId(generation, 0, 1), state, "", state, memory, 0, null, -1, -1, null, 0, 0, nowMs);
        List<StateRecord> records = new ArrayList<>();
        List<Partition> added = new ArrayList<>();
        topics.forEach((name, id) -> {
            records.add(new StateRecord(
                    new RecordKey.MirrorTopic(MIRROR, name, generation, 1, "start"),
                    StateValues.topic(id, Desired.MIRRORING, false, false, nowMs)));
            for (int index = 0; index < partitionsEach; index++) {
                records.add(new StateRecord(
                        new RecordKey.MirrorPartitionState(MIRROR, id, index, generation, 0),
                        new RecordValue.MirrorPartitionState(name, mirroring)));
                added.add(new Partition(new PartitionId(MIRROR, id, index), name));
            }
        });
        write(records);
        partitions.addAll(added);
    }

    int partitions() {
        return partitions.size();
    }

    void setBusy(boolean busy) {
        this.busy = busy;
    }

    /** Waits until a whole snapshot that started after this call has had time to arrive; throws if a write has failed. */
    void awaitSnapshot() {
        long before = snapshots.get();
        Topics.await("the simulated daemon has written a snapshot", () -> {
            requireRunning();
            return snapshots.get() >= before + 2;
        });
    }

    private synchronized void requireRunning() {
        for (Future<?> task : tasks) {
            if (task.isDone()) {
                try {
                    task.get();
                } catch (ExecutionException e) {
                    throw new IllegalStateException("the simulated daemon failed", e.getCause());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("interrupted", e);
                }
            }
        }
    }

    private void write(List<StateRecord> records) {
        states.write(records).join();
    }

    private void beat() {
        long nowMs = System.currentTimeMillis();
        write(List.of(new StateRecord(
                new RecordKey.Heartbeat(node),
                StateValues.heartbeat(
                        nowMs, "localhost", "simulated", true, nowMs, "", null, List.of("ProgressSnapshots")))));
    }

    private void report() {
        long nowMs = System.currentTimeMillis();
        List<PartitionProgress> snapshot = new ArrayList<>();
        for (Partition partition : partitions) {
            // Each partition has figures of its own, so that a snapshot compresses no better than a real one.
            int rate = busy ? 1 + snapshot.size() % 997 : 0;
            long end = 1_000_000L + 31L * snapshot.size() + rate * (nowMs - generation) / 1_000;
            long replicated = busy ? end - LAG : end;
            snapshot.add(new PartitionProgress(
                    partition.id(),
                    partition.topic(),
                    0,
                    0,
                    end,
                    replicated,
                    replicated,
                    rate % 50,
                    -1,
                    200 * end,
                    "",
                    nowMs,
                    true,
                    new Activity(rate, rate, 200, busy),
                    false,
                    new PartitionProgress.Confirmation(node, nowMs - rate, true)));
        }
        progress.write(node, snapshot);
        snapshots.incrementAndGet();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        progress.close();
        states.close();
        topic.close();
    }
}
