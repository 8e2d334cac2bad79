// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Ledger.GroupPartition;
import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Compares what {@code mirrorctl} claims with the ledger and with what clients read. It uses no code of the product. */
record Checker(Operator operator, Ledger ledger, Observer source, Observer destination, History history) {
    /** A mirror is healthy with a replication lag of up to 60 s; the rest is for a loaded machine. */
    private static final Duration HEALTHY_BUT_INCOMPLETE = Duration.ofSeconds(90);

    private static final int DIFFERENT = 10;

    /** "Healthy" must be withdrawn unless everything that was acknowledged before it arrives without the operator's help. */
    void health() {
        Map<Position, String> records = ledger.records();
        Map<GroupPartition, Long> offsets = ledger.offsets();
        if (!saysHealthy(operator.run("describe"))) {
            return;
        }
        if (!Poll.until(
                HEALTHY_BUT_INCOMPLETE,
                () -> missing(records, offsets, IsolationLevel.READ_UNCOMMITTED).isEmpty()
                        || !saysHealthy(operator.unrecorded("describe")))) {
            history.violation("describe keeps saying healthy without "
                    + missing(records, offsets, IsolationLevel.READ_UNCOMMITTED));
        }
    }

    /** Both clusters move during the command, so the true loss is only known to lie between two bounds. */
    void plannedLoss() {
        Map<TopicPartition, Long> sourceBefore = source.highWatermarks();
        Map<TopicPartition, Long> destinationBefore = destination.highWatermarks();
        Console plan = operator.run("plan failover", "-o", "json");
        if (plan.out().isBlank()) {
            return;
        }
        long least = difference(sourceBefore, destination.highWatermarks());
        long most = difference(source.highWatermarks(), destinationBefore);
        JsonNode total = Operator.json(plan).path("total");
        long claimed = total.path("records").asLong();
        // Without a certainty, a reader takes the figure of a plan that knows every partition as exact.
        boolean exact = total.path("certainty")
                .asText(total.path("unknown").asInt() == 0 ? "EXACT" : "")
                .equals("EXACT");
        history.add("the true loss is between " + least + " and " + most);
        if (claimed > most || (exact && claimed < least)) {
            history.violation("plan failover says %s %d records; the truth is between %d and %d"
                    .formatted(exact ? "exactly" : "at least", claimed, least, most));
        }
    }

    /** No step alters a record, so a difference that clients cannot see is a false claim too. */
    void equality() {
        Console verify = operator.run("verify", "--timeout", "20s", "-o", "json");
        Map<Position, String> replicated = destination.records(IsolationLevel.READ_UNCOMMITTED);
        List<Position> altered = ledger.records().entrySet().stream()
                .filter(written ->
                        !written.getValue().equals(replicated.getOrDefault(written.getKey(), written.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        if (altered.isEmpty() ? verify.exitCode() == DIFFERENT : verify.exitCode() == 0) {
            history.violation("verify exits with " + verify.exitCode() + "; the altered records are " + altered);
        }
    }

    /** After a promotion or switchover that succeeded, a {@code read_committed} application finds all records and its offsets. */
    void nothingIsMissing(String command) {
        List<String> missing = missing(ledger.records(), ledger.offsets(), IsolationLevel.READ_COMMITTED);
        if (!missing.isEmpty()) {
            history.violation(command + " exits with 0 without " + missing);
        }
    }

    /** After a switchover or failback that succeeded, the former source gets exactly the destination's records. */
    void sourceFollows(List<String> topics) {
        Function<Observer, Map<Position, String>> records = cluster -> {
            Map<Position, String> all = new HashMap<>(cluster.records(IsolationLevel.READ_UNCOMMITTED));
            all.keySet()
                    .removeIf(position -> !topics.contains(position.partition().topic()));
            return all;
        };
        if (!Poll.until(HEALTHY_BUT_INCOMPLETE, () -> records.apply(source).equals(records.apply(destination)))) {
            history.violation("the former source does not follow the destination in " + topics);
        }
    }

    private List<String> missing(
            Map<Position, String> records, Map<GroupPartition, Long> offsets, IsolationLevel isolation) {
        Map<Position, String> replicated = destination.records(isolation);
        List<String> missing = new ArrayList<>();
        records.entrySet().stream()
                .filter(written -> !written.getValue().equals(replicated.get(written.getKey())))
                .collect(Collectors.groupingBy(written -> written.getKey().partition(), Collectors.counting()))
                .forEach((partition, count) -> missing.add(count + " records of " + partition));
        Map<GroupPartition, Long> synced = destination.offsets(offsets.keySet());
        offsets.forEach((place, offset) -> {
            if (!offset.equals(synced.get(place))) {
                missing.add("offset %d of %s in %s (found %s)"
                        .formatted(offset, place.group(), place.partition(), synced.get(place)));
            }
        });
        return missing;
    }

    private static long difference(Map<TopicPartition, Long> sourceEnds, Map<TopicPartition, Long> destinationEnds) {
        return sourceEnds.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - destinationEnds.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    static boolean saysHealthy(Console describe) {
        return describe.out().lines().findFirst().orElse("").contains(" is healthy");
    }
}
