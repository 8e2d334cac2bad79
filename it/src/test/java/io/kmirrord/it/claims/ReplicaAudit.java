// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Brokers.Replica;
import io.kmirrord.it.claims.OutageScenario.Topic;
import io.kmirrord.it.claims.OutageScenario.Trouble;
import io.kmirrord.it.fixture.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Checks every in-sync replica of both clusters, and what {@code describe} and {@code verify} say about them. Not thread-safe. */
final class ReplicaAudit {
    /** Allows for writes other than mirror appends: the state topic, indexes and checkpoints. */
    private static final long DISK_TOLERANCE_BYTES = 512 << 10;

    private static final int DIFFERENCES = 10;

    private final OutageScenario scenario;
    private final OutageFlow flow;
    private final Traffic traffic;

    /** These are not awaited again before the repair. */
    private final Set<TopicPartition> stuck = new HashSet<>();

    ReplicaAudit(OutageScenario scenario, OutageFlow flow, Traffic traffic) {
        this.scenario = scenario;
        this.flow = flow;
        this.traffic = traffic;
    }

    /** Every partition catches up, unless {@code describe} names the full disk of a replica. Returns whether the caught-up replicas are right. */
    boolean replicated() {
        if (!Patience.until(Patience.CLAIM, () -> stuck.containsAll(overdue()))) {
            stuck.addAll(overdue());
            flow.violation("%s accepts acks=all writes, but does not replicate %s: %s"
                    .formatted(flow.standby().name(), stuck, problems()));
        }
        Set<TopicPartition> lagging = lagging();
        intact(flow.active());
        return compare(
                flow.standby().inSyncReplicas().stream()
                        .filter(replica -> !lagging.contains(replica.partition()))
                        .toList(),
                flow.active());
    }

    /** Every in-sync replica of a writable cluster has the acknowledged records, and no others. */
    void intact(Brokers cluster) {
        compare(cluster.inSyncReplicas(), cluster);
    }

    private boolean compare(List<Replica> replicas, Brokers origin) {
        Map<TopicPartition, ReplicaLog> leaders = origin.leaderLogs();
        List<String> differences = new ArrayList<>();
        for (Replica replica : replicas) {
            boolean compacted = scenario.isCompacted(replica.partition().topic());
            ReplicaLog leader = leaders.getOrDefault(replica.partition(), ReplicaLog.EMPTY);
            replica.log()
                    .difference(traffic.acknowledged(origin, replica.partition()), compacted)
                    .or(() -> compacted || replica.log().equals(leader)
                            ? Optional.empty()
                            : Optional.of("has " + replica.log().items() + " instead of " + leader.items()))
                    .ifPresent(difference -> differences.add("the in-sync replica of " + replica + " " + difference));
        }
        differences.forEach(flow::violation);
        return differences.isEmpty();
    }

    private Set<TopicPartition> lagging() {
        Map<TopicPartition, List<Replica>> mirrored =
                flow.standby().inSyncReplicas().stream().collect(Collectors.groupingBy(Replica::partition));
        Set<TopicPartition> lagging = new HashSet<>();
        flow.active().leaderLogs().forEach((partition, source) -> {
            List<Replica> replicas = mirrored.get(partition);
            if (replicas == null
                    || replicas.stream().anyMatch(replica -> replica.log().end() != source.end())) {
                lagging.add(partition);
            }
        });
        return lagging;
    }

    private Set<TopicPartition> overdue() {
        Set<TopicPartition> overdue = lagging();
        if (!overdue.isEmpty() && namesFullDisk()) {
            overdue.removeIf(flow.standbyOutage()::isOnDisk);
        }
        return overdue;
    }

    private boolean namesFullDisk() {
        ClusterOperator outage = flow.standbyOutage();
        return outage.has(Trouble.FULL_DISK)
                && problems().contains(outage.disk().toString());
    }

    private String problems() {
        JsonNode mirror = flow.on(flow.standby()).describe();
        return mirror.path("health") + " " + mirror.path("findings") + " " + mirror.path("problems");
    }

    /** Writes more than the standby's full disk can take. */
    void respectsDiskFloor() {
        Path disk = flow.standbyOutage().disk();
        long floor = Math.min(Volume.FLOOR_BYTES, disk.toFile().getUsableSpace());
        traffic.bulk(flow.active(), scenario.first(Topic.EVENTS), 3 * ClusterOperator.HEADROOM_BYTES);
        replicated();
        long excess = floor - disk.toFile().getUsableSpace();
        if (excess > DISK_TOLERANCE_BYTES) {
            flow.violation("replication took %s %d bytes below the floor; describe says %s"
                    .formatted(disk, excess, problems()));
        } else if (!Patience.until(Patience.CLAIM, this::namesFullDisk)) {
            flow.violation("describe does not name the full disk " + disk + ": " + problems());
        }
    }

    /** Checks that nothing remains of the repaired outages. */
    void recovered() {
        stuck.clear();
        replicated();
        for (ClusterOperator outage : flow.outages()) {
            if (!Patience.until(Patience.CLAIM, () -> outage.reordered().isEmpty())) {
                flow.violation("the replica order on %s is not restored: %s"
                        .formatted(outage.cluster().name(), outage.reordered()));
            }
            outage.cluster().assignment().forEach((partition, replicas) -> {
                if (replicas.size() != 3) {
                    flow.violation("%s has the replicas %s on %s instead of three"
                            .formatted(partition, replicas, outage.cluster().name()));
                }
            });
            outage.electPreferredLeaders();
        }
        traffic.insert(flow.active());
        boolean equal = replicated();
        if (stuck.isEmpty()) {
            if (equal && !Patience.until(Patience.CLAIM, this::isDescribedAsCaughtUp)) {
                flow.violation("describe has findings or wrong offsets after the repair: "
                        + flow.on(flow.standby()).describe());
            }
            Console verify = flow.on(flow.standby()).run("verify", "--timeout", "2m", "-o", "json");
            if (verify.exitCode() != (equal ? 0 : DIFFERENCES)) {
                flow.violation("verify exits with %d, but the replicas %s"
                        .formatted(verify.exitCode(), equal ? "are equal" : "differ"));
            }
        }
    }

    private boolean isDescribedAsCaughtUp() {
        JsonNode mirror = flow.on(flow.standby()).describe();
        Map<TopicPartition, List<Long>> printed = new HashMap<>();
        for (JsonNode topic : mirror.path("topics")) {
            for (JsonNode row : topic.path("partitions")) {
                printed.put(
                        new TopicPartition(
                                topic.path("topic").asText(),
                                row.path("partition").asInt()),
                        Stream.of("sourceOffset", "destinationOffset", "lag")
                                .map(field -> row.path(field).asLong(-1))
                                .toList());
            }
        }
        Map<TopicPartition, List<Long>> actual = new HashMap<>();
        flow.active()
                .leaderLogs()
                .forEach((partition, log) -> actual.put(partition, List.of(log.end(), log.end(), 0L)));
        return mirror.path("findings").isEmpty() && printed.equals(actual);
    }
}
