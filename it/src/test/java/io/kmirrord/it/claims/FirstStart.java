// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.Ledger.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Gives the topics of a flow a history, and starts their mirror. */
record FirstStart(Flow flow, Testbed testbed) {
    private static final int HISTORY = 10;

    /** More than the history, because a mirror delays a deletion of half of a partition. */
    private static final int RECENT = 15;

    /** Returns when the history is replicated, and both clusters have expired or uploaded what their configs select. */
    void run() {
        Applications applications = flow.applications();
        applications.emptyTopic(3, false);
        applications.emptyTopic(1, flow.has(Option.COMPACTED));
        Duration age = flow.has(Option.OLD_RECORDS) ? Option.OLD_AGE : Duration.ZERO;
        applications.partitions().forEach(partition -> flow.writers().burst(partition, HISTORY, age));
        flow.ledger().expired(awaitExpiry(flow.source()));
        flow.ledger().setAside((position, value) -> isLeftOnSourceByChoice(position));
        if (flow.has(Option.FROM_TIME)) {
            writeRecent();
        }
        String pattern = flow.destination().local(flow.name()).replace(".", "\\.") + "-.*";
        start(flow.operator(), testbed, flow::has, pattern, from());
        // Kafka expires and uploads whole segments, so the old records must be replicated on their own.
        if (!Patience.until(
                Patience.RECOVERY,
                () -> flow.destination().highWatermarks().equals(flow.source().highWatermarks()))) {
            throw new AssertionError("Not replicated: " + flow.operator().describe());
        }
        writeRecent();
        awaitExpiry(flow.destination());
        if (flow.has(Option.TIERED) && flow.has(Option.OLD_RECORDS)) {
            awaitPastHistory(flow.destination(), applications.first(), OffsetSpec.earliestLocal());
        }
    }

    private void writeRecent() {
        flow.applications().partitions().forEach(partition -> flow.writers().burst(partition, RECENT));
    }

    private boolean isLeftOnSourceByChoice(Position position) {
        return flow.has(Option.FROM_LATEST)
                || flow.has(Option.FROM_TIME)
                || (flow.has(Option.OVERRIDES) && canExpire(position.partition().topic()));
    }

    private boolean canExpire(String topic) {
        return flow.has(Option.OLD_RECORDS) && !topic.endsWith(Writers.COMPACTED);
    }

    /** Creates and starts a mirror from west to east. */
    static void start(Operator operator, Testbed testbed, Predicate<Option> options, String pattern, String from) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "source.address.map",
                testbed.addressMap(),
                "groups.include",
                operator.mirror() + "-.*",
                "retry.max.backoff.ms",
                "2000"));
        for (Option option : Option.values()) {
            if (options.test(option)) {
                settings.putAll(option.settings);
            }
        }
        List<String> create =
                new ArrayList<>(List.of("--source", testbed.west().cluster().bootstrapServers(), "--topics", pattern));
        settings.forEach((key, value) -> create.addAll(List.of("--set", key + "=" + value)));
        if (operator.run("create", create.toArray(String[]::new)).exitCode() != 0) {
            throw new AssertionError("Cannot create mirror " + operator.mirror());
        }
        // A start is rejected until every daemon of a new cluster has written a heartbeat.
        if (!Patience.until(
                Patience.RECOVERY,
                () -> operator.run("start", "--from", from, "--timeout", "3m").exitCode() == 0)) {
            throw new AssertionError("Cannot start mirror " + operator.mirror());
        }
    }

    private String from() {
        if (flow.has(Option.FROM_TIME)) {
            return Instant.now().minus(Duration.ofDays(1)).toString();
        }
        return flow.has(Option.FROM_LATEST) ? "latest" : "earliest";
    }

    /** Returns the topics whose history the cluster does not retain, once it has expired. */
    private Set<String> awaitExpiry(Observer cluster) {
        List<TopicPartition> expiring = flow.applications().partitions().stream()
                .filter(partition -> canExpire(partition.topic()))
                .filter(partition -> !Scenario.keepsOldRecords(
                        Long.parseLong(cluster.configs(partition.topic()).getOrDefault("retention.ms", ""))))
                .toList();
        expiring.forEach(partition -> awaitPastHistory(cluster, partition, OffsetSpec.earliest()));
        return Set.copyOf(Observer.topics(expiring));
    }

    private static void awaitPastHistory(Observer cluster, TopicPartition partition, OffsetSpec spec) {
        if (!Patience.until(Patience.RECOVERY, () -> cluster.offset(partition, spec) >= HISTORY)) {
            throw new AssertionError(cluster.name() + " keeps the old records of " + partition + " on its disk");
        }
    }
}
