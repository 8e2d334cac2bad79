// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.ReplicaLog.Item;
import io.kmirrord.it.fixture.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks the numbers that a stop and the following truncation print against the logs.
 *
 * @param forks the offset of each partition from which the clusters differ since the stop
 */
record Counts(OutageFlow flow, Map<TopicPartition, Long> forks) {
    /** Reads the forks from the standby, which has just stopped and had these logs before. */
    static Counts afterStop(OutageFlow flow, Map<TopicPartition, ReplicaLog> before) {
        Map<TopicPartition, ReplicaLog> source = flow.active().leaderLogs();
        Map<TopicPartition, Long> forks = new HashMap<>();
        flow.standby()
                .leaderLogs()
                .forEach((partition, log) -> forks.put(
                        partition,
                        log
                                .from(before.getOrDefault(partition, ReplicaLog.EMPTY)
                                        .end())
                                .stream()
                                .filter(item -> !item.isData()
                                        && !requireNonNull(source.get(partition))
                                                .items()
                                                .contains(item))
                                .mapToLong(Item::offset)
                                .findFirst()
                                .orElse(log.end())));
        return new Counts(flow, forks);
    }

    long fork(TopicPartition partition) {
        return forks.getOrDefault(partition, 0L);
    }

    void stopped(JsonNode report) {
        long aborted = flow.standby().leaderLogs().entrySet().stream()
                .flatMap(log -> log.getValue().from(fork(log.getKey())).stream())
                .filter(item -> item.type() == ReplicaLog.Type.ABORT)
                .count();
        check("transactions aborted", detail(report, "transactions aborted"), aborted, true);
        long lost = offsetsAfterForks(flow.active());
        check(
                "loss",
                report.at("/loss/offsets").asLong(),
                lost,
                report.at("/loss/certainty").asText().equals("EXACT"));
        check("records not copied", detail(report, "records not copied, as last known"), lost, false);
    }

    void plannedFailback(JsonNode plan) {
        check("records to truncate", detail(plan, "records to truncate"), offsetsAfterForks(flow.standby()), true);
    }

    private long offsetsAfterForks(Brokers cluster) {
        return cluster.leaderLogs().entrySet().stream()
                .mapToLong(log -> log.getValue().end() - fork(log.getKey()))
                .sum();
    }

    /** Returns the standby's records after the forks that are of the given types. */
    Map<TopicPartition, List<Item>> tails(Set<ReplicaLog.Type> types) {
        Map<TopicPartition, List<Item>> tails = new HashMap<>();
        flow.standby()
                .leaderLogs()
                .forEach((partition, log) -> tails.put(
                        partition,
                        log.from(fork(partition)).stream()
                                .filter(item -> types.contains(item.type()))
                                .toList()));
        return tails;
    }

    /** Returns how many of these records the standby no longer has. */
    long removed(Map<TopicPartition, List<Item>> tails) {
        return flow.standby().leaderLogs().entrySet().stream()
                .flatMap(log -> tails.getOrDefault(log.getKey(), List.of()).stream()
                        .filter(item -> !log.getValue().items().contains(item)))
                .count();
    }

    /** An unfinished command may truncate more after it has printed its count. */
    void truncated(Console result, Map<TopicPartition, List<Item>> tails) {
        check("records cut", detail(Operator.json(result), "records cut"), removed(tails), result.exitCode() == 0);
    }

    /** Each of these records is in a listed salvage, and each salvage has as many records as the list says. */
    void salvaged(Map<TopicPartition, List<Item>> tails) {
        if (!Patience.until(Patience.CLAIM, () -> notSalvaged(tails).isEmpty())) {
            flow.violation("records to truncate are in no salvage: " + notSalvaged(tails));
        }
    }

    private Map<TopicPartition, List<Item>> notSalvaged(Map<TopicPartition, List<Item>> tails) {
        Map<TopicPartition, List<Item>> missing = new HashMap<>();
        tails.forEach((partition, tail) -> missing.put(partition, new ArrayList<>(tail)));
        for (JsonNode row : flow.on(flow.standby()).report("salvage", "list").path("salvages")) {
            List<Item> tail = missing.get(new TopicPartition(
                    row.path("topic").asText(), row.path("partition").asInt()));
            if (tail != null) {
                List<Item> saved =
                        ReplicaLog.ofSalvage(Path.of(row.path("path").asText())).items();
                // The count includes the clients' markers, which the file does not distinguish from those of a stop.
                long printed = row.path("records").asLong();
                if (printed < saved.stream().filter(Item::isData).count() || printed > saved.size()) {
                    flow.violation("salvage " + row + " has the records " + saved);
                }
                tail.removeAll(saved);
            }
        }
        missing.values().removeIf(List::isEmpty);
        return missing;
    }

    /** Returns the number with which a detail starts; a report omits those that are zero. */
    static long detail(JsonNode report, String name) {
        return Long.parseLong(report.path("details").path(name).asText("0").split(" ", 2)[0]);
    }

    private void check(String name, long printed, long actual, boolean exact) {
        if (exact ? printed != actual : printed > actual) {
            flow.violation("mirrorctl prints %d for '%s', but the logs show %d".formatted(printed, name, actual));
        }
    }
}
