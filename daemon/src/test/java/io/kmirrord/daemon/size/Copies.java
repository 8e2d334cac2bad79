// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import com.sun.management.OperatingSystemMXBean;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.partition.EffectObserver;
import io.kmirrord.daemon.datapath.partition.Engine;
import io.kmirrord.daemon.datapath.partition.EngineParts;
import io.kmirrord.daemon.datapath.partition.LocalLeadership;
import io.kmirrord.daemon.datapath.replication.Limits;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.daemon.node.monitoring.report.Reporter;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Program that replicates many partitions as a daemon does, between a source behind a socket, and a bridge and a state topic in memory.
 * Prints the cost of idle partitions, then waits for records in all of them. Arguments: port of the source, topics, partitions of each,
 * port to connect to when it has measured.
 */
final class Copies {
    static final String MIRROR = "many";
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SETTLED = Duration.ofSeconds(30);
    private static final Duration MEASURED = Duration.ofSeconds(60);
    private static final long FETCH_MEMORY = 128 << 20;
    private static final int LEADER_EPOCH = 6;

    private final FakeStateTopic topic = new FakeStateTopic();
    private final SinkBridge bridge = new SinkBridge();
    private final EventQueue node = new EventQueue("kmirrord-node");
    private final Engine engine;

    private Copies(NettyResources network) {
        Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));
        engine = new Engine(
                new EngineParts(
                        node,
                        bridge,
                        topic,
                        topic,
                        StateTopicConfig.of("127.0.0.1:1"),
                        new ControllerCalls(bridge, backoff),
                        (mirror, partition) -> CompletableFuture.completedFuture(null),
                        new SocketSources(network),
                        new Limits(4, 64 << 20, backoff, 3, 0),
                        new FetchOptions(500, 1, 10 << 20),
                        1 << 20,
                        new FetchPace(System::nanoTime, (task, delay) -> task.run()),
                        new SalvageStore(Path.of("unused"), new SalvageStore.Owner(1, "host"), folder -> 0, () -> 0),
                        manifest -> {},
                        Runnable::run,
                        System::currentTimeMillis,
                        new NoMetrics(),
                        EffectObserver.NONE),
                List.of(new EventQueue("kmirrord-shard-0"), new EventQueue("kmirrord-shard-1")));
        new Reporter(
                        node,
                        engine::statuses,
                        new NoProgress(),
                        partitions -> CompletableFuture.completedFuture(Map.of()),
                        1)
                .start(Duration.ofSeconds(10));
    }

    public static void main(String[] arguments) {
        int topics = Integer.parseInt(arguments[1]);
        int each = Integer.parseInt(arguments[2]);
        try (NettyResources network = NettyResources.start(2, FETCH_MEMORY)) {
            Copies copies = new Copies(network);
            copies.start(Integer.parseInt(arguments[0]), topics, each);
            require("copies begun", topics * each, copies.bridge::begun);
            copies.measureIdle(topics * each);
            System.out.println("idle");
            long begun = System.nanoTime();
            require("copies with their record", topics * each, copies.bridge::filled);
            System.out.printf(
                    "%d partitions woke at once: all copied in %.1f s; heap at most %d MB, fetched data at most %d MB%n",
                    topics * each, (System.nanoTime() - begun) / 1e9, heapPeakMb(), FETCH_MEMORY >> 20);
        }
        System.exit(0);
    }

    private void start(int port, int topics, int each) {
        List<StateRecord> records = new ArrayList<>();
        List<LocalLeadership> led = new ArrayList<>();
        records.add(new StateRecord(
                new RecordKey.Mirror(MIRROR, 1, "op"),
                new RecordValue.Mirror(
                        Map.of("source.bootstrap.servers", "127.0.0.1:" + port),
                        List.of(),
                        List.of(),
                        SleepingLogs.CLUSTER,
                        1,
                        false,
                        0)));
        for (int number = 0; number < topics; number++) {
            String name = SleepingLogs.name(number);
            UUID id = new UUID(
                    SleepingLogs.id(number).getMostSignificantBits(),
                    SleepingLogs.id(number).getLeastSignificantBits());
            records.add(new StateRecord(
                    new RecordKey.MirrorTopic(MIRROR, name, 1, 0, "op"),
                    StateValues.topic(id, Desired.MIRRORING, false, false, 0)));
            for (int partition = 0; partition < each; partition++) {
                records.add(RecordedStates.of(MIRROR, name, id, partition, 1, StateName.MIRRORING, null));
                led.add(new LocalLeadership(new TopicIdPartition(id, partition), name, LEADER_EPOCH));
            }
        }
        var _ = topic.write(records);
        topic.listen(engine);
        node.post(() -> engine.leaderships(led));
    }

    private void measureIdle(int partitions) {
        // The JIT compilers stay busy for a while.
        Poll.until(SETTLED, () -> false);
        OperatingSystemMXBean machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = machine.getProcessCpuTime();
        Poll.until(MEASURED, () -> false);
        System.out.printf(
                "%d idle partitions take %.1f %% of a core%n",
                partitions, 100.0 * (machine.getProcessCpuTime() - before) / MEASURED.toNanos());
    }

    private static void require(String what, int wanted, java.util.function.IntSupplier count) {
        if (!Poll.until(LONG, () -> count.getAsInt() >= wanted)) {
            throw new IllegalStateException(count.getAsInt() + " " + what + ", not " + wanted);
        }
    }

    private static long heapPeakMb() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getType() == MemoryType.HEAP)
                        .map(MemoryPoolMXBean::getPeakUsage)
                        .mapToLong(java.lang.management.MemoryUsage::getUsed)
                        .sum()
                >> 20;
    }
}
