// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.bridge.wire.LowDisk;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.shard.Calls;
import io.kmirrord.daemon.shard.LeaseEnded;
import io.kmirrord.daemon.sync.DaemonsPrincipal;
import io.kmirrord.daemon.sync.MirrorState;
import io.kmirrord.daemon.sync.ReportWriter;
import io.kmirrord.daemon.sync.SyncReports;
import io.kmirrord.daemon.sync.groups.Brokers;
import io.kmirrord.daemon.sync.groups.NetworkBrokers;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.MirrorReports;
import io.kmirrord.statemachine.view.Skipped;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the log directories of all brokers that have no room for a mirror of this coordinator. It has a thread of its own, because the
 * other checks wait for the source, and its own connections, because the Admin client hides tagged fields. Thread-safe.
 */
public final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private record Directory(String name, long totalBytes, LowDisk disk) {}

    private final CoordinatorParts parts;
    private final Admin admin;
    private final Map<String, Object> client;
    private final Supplier<Set<String>> mirrors;
    private final Thread thread;

    /** The last response of each running broker. Confined to the thread, like the connections. */
    private final Map<String, List<Directory>> low = new TreeMap<>();

    private @Nullable Brokers connections;

    /**
     * Starts the thread.
     *
     * @param client the settings of {@code admin}
     * @param mirrors those that this daemon coordinates; thread-safe
     */
    public DiskWatch(CoordinatorParts parts, Admin admin, Map<String, Object> client, Supplier<Set<String>> mirrors) {
        this.parts = parts;
        this.admin = admin;
        this.client = client;
        this.mirrors = mirrors;
        this.thread = Threads.start("kmirrord-disks", this::run);
    }

    /** Does not block. */
    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        String logged = "";
        while (!Thread.currentThread().isInterrupted()) {
            try {
                check();
                logged = "";
            } catch (LeaseEnded e) {
                break;
            } catch (RuntimeException e) {
                String why =
                        DaemonsPrincipal.named(DaemonsPrincipal.refusal(e, "DESCRIBE on the cluster"), parts.writer());
                if (!why.equals(logged)) {
                    LOG.warn("cannot check the brokers' free disk space; retrying: {}", why);
                    logged = why;
                }
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        disconnect();
    }

    private void disconnect() {
        if (connections != null) {
            connections.close();
            connections = null;
        }
        low.clear();
    }

    private void check() {
        if (mirrors.get().isEmpty()) {
            disconnect();
            return;
        }
        Collection<Node> running =
                Calls.await(() -> Answers.future(admin.describeCluster().nodes()));
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        request.topics()
                .add(new DescribeLogDirsRequestData.DescribableLogDirTopic()
                        .setTopic(LowDisk.TOPIC)
                        .setPartitions(List.of(0)));
        Map<String, Brokers.Call> calls = new HashMap<>();
        running.forEach(broker ->
                calls.put(broker.idString(), new Brokers.Call(broker, new DescribeLogDirsRequest.Builder(request))));
        if (connections == null) {
            connections = new NetworkBrokers(client, "kmirrord-disks-" + parts.nodeId(), running);
        }
        connections
                .exchange(calls, 1)
                .forEach((broker, response) -> low.put(broker, read(broker, (DescribeLogDirsResponse) response)));
        low.keySet().retainAll(calls.keySet());
        mirrors.get().forEach(this::report);
    }

    private static List<Directory> read(String broker, DescribeLogDirsResponse response) {
        Errors.forCode(response.data().errorCode()).maybeThrow();
        return response.data().results().stream()
                .flatMap(dir -> dir.unknownTaggedFields().stream()
                        .filter(field -> field.tag() == LowDisk.TAG)
                        .map(field -> new Directory(
                                dir.logDir() + " on broker " + broker, dir.totalBytes(), LowDisk.parse(field.data()))))
                .toList();
    }

    /** Without the free bytes, which would cause a new record in each round. */
    private void report(String mirror) {
        List<Skipped> found = low.values().stream()
                .flatMap(List::stream)
                .filter(dir -> dir.disk().mirrors().contains(mirror))
                .map(dir -> new Skipped(
                        "directory",
                        dir.name(),
                        FindingCode.DISK_LOW.name(),
                        "has reached disk.floor.bytes (" + dir.disk().floorBytes() + " of " + dir.totalBytes()
                                + " bytes)"))
                .toList();
        MirrorState state = new MirrorState(parts.topic(), parts.writer(), mirror, parts.nodeId(), parts.nowMs());
        new ReportWriter(state, MirrorReports.DISKS)
                .skipped(
                        Calls.await(
                                () -> parts.topic().read(view -> SyncReports.of(view, mirror, MirrorReports.DISKS))),
                        found);
    }
}
