// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.bridge.wire.LowDisk;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.coordinator.sync.groups.Brokers;
import io.kmirrord.daemon.coordinator.sync.groups.NetworkBrokers;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.LeaseEnded;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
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

    private static final String ON_BROKER = " on broker ";

    private final CoordinatorParts parts;
    private final Cluster cluster;
    private final Map<String, Object> client;
    private final Supplier<Set<String>> mirrors;
    private final Thread thread;

    /** Confined to the thread. */
    private @Nullable Brokers connections;

    /**
     * Starts the thread.
     *
     * @param client the settings of {@code cluster}
     * @param mirrors those that this daemon coordinates; thread-safe
     */
    public DiskWatch(
            CoordinatorParts parts, Cluster cluster, Map<String, Object> client, Supplier<Set<String>> mirrors) {
        this.parts = parts;
        this.cluster = cluster;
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
                String why = Denials.named(Denials.refusal(e, Permission.DESCRIBE_CLUSTER.onCluster()), parts.writer());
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
    }

    private void check() {
        if (mirrors.get().isEmpty()) {
            disconnect();
            return;
        }
        Collection<Node> running = cluster.brokers();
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
        Map<String, DescribeLogDirsResponseData> responses = new HashMap<>();
        connections
                .exchange(calls, 1)
                .forEach((broker, response) -> responses.put(broker, ((DescribeLogDirsResponse) response).data()));
        mirrors.get().forEach(mirror -> report(mirror, calls.keySet(), responses));
        responses
                .values()
                .forEach(response -> Errors.forCode(response.errorCode()).maybeThrow());
    }

    private void report(String mirror, Set<String> running, Map<String, DescribeLogDirsResponseData> responses) {
        Map<RecordKey.SyncReport, RecordValue.SyncReport> before =
                Calls.await(() -> parts.topic().read(view -> SyncReports.of(view, mirror, MirrorReports.DISKS)));
        List<Skipped> reported = before.values().stream()
                .flatMap(report -> report.skipped().stream())
                .distinct()
                .toList();
        MirrorState state = parts.state(mirror);
        new ReportWriter(state, MirrorReports.DISKS).skipped(before, items(mirror, running, responses, reported));
    }

    /** Returns the new report. A running broker without a usable response keeps its reported items. Pure. */
    static List<Skipped> items(
            String mirror,
            Set<String> running,
            Map<String, DescribeLogDirsResponseData> responses,
            List<Skipped> reported) {
        return running.stream()
                .sorted()
                .flatMap(broker -> {
                    DescribeLogDirsResponseData response = responses.get(broker);
                    return response == null || response.errorCode() != Errors.NONE.code()
                            ? reported.stream().filter(item -> item.name().endsWith(ON_BROKER + broker))
                            : response.results().stream().flatMap(dir -> ifLow(mirror, broker, dir));
                })
                .toList();
    }

    /** Without the free bytes, which would cause a new record in each round. */
    private static Stream<Skipped> ifLow(
            String mirror, String broker, DescribeLogDirsResponseData.DescribeLogDirsResult dir) {
        return dir.unknownTaggedFields().stream()
                .filter(field -> field.tag() == LowDisk.TAG)
                .map(field -> LowDisk.parse(field.data()))
                .filter(disk -> disk.mirrors().contains(mirror))
                .map(disk -> new Skipped(
                        "directory",
                        dir.logDir() + ON_BROKER + broker,
                        FindingCode.DISK_LOW.name(),
                        "has reached disk.floor.bytes (" + disk.floorBytes() + " of " + dir.totalBytes() + " bytes)"));
    }
}
