// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Ledger.GroupPartition;
import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.claims.Ledger.Written;
import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Compares what {@code mirrorctl} claims with the ledger and with what clients read. It uses no code of the product. */
record Checker(Flow flow) {
    private static final int DIFFERENT = 10;

    /** The findings that clear automatically once the faults are repaired. */
    private static final Set<String> TRANSIENT = Set.of(
            "SOURCE_UNREACHABLE",
            "PARTITION_FAILED",
            "UNDER_MIN_ISR",
            "BRIDGE_NOT_LINKED",
            "DAEMON_DOWN",
            "NOT_IN_DESIRED_STATE",
            "LAGGING",
            "YIELDING",
            "UNVERIFIED",
            "RPO_AT_RISK",
            "RPO_EXCEEDED",
            "NO_RECOVERY_POINT",
            "OLD_RECOVERY_POINT",
            "DISCOVERY_STALE",
            "SYNC_STALE",
            "LAG_UNKNOWN",
            "MIN_ISR_UNKNOWN",
            "SYNC_UNKNOWN");

    /** "Healthy" must be withdrawn unless everything that was acknowledged before it arrives without the operator's help. */
    void health() {
        Map<Position, String> records = flow.ledger().records();
        Map<GroupPartition, Long> offsets = flow.ledger().offsets();
        if (recordsHealthy()
                && !Patience.until(
                        Patience.CLAIM,
                        () -> missing(records, offsets, IsolationLevel.READ_UNCOMMITTED)
                                        .isEmpty()
                                || !saysHealthy())) {
            flow.violation("describe keeps saying healthy without "
                    + missing(records, offsets, IsolationLevel.READ_UNCOMMITTED));
        }
    }

    /** As {@link #health}, without faults. A new topic withdraws "healthy" while it starts, which must not end the check. */
    void lastingHealth() {
        Patience.until(Patience.CLAIM, () -> {
            JsonNode mirror = flow.operator().describe();
            return isSettled(mirror)
                    && (!isHealthy(mirror)
                            || missing(
                                            flow.ledger().records(),
                                            flow.ledger().offsets(),
                                            IsolationLevel.READ_UNCOMMITTED)
                                    .isEmpty());
        });
        health();
    }

    /** "Healthy" must be withdrawn unless the source accepts writes and the destination rejects them; returns whether both hold. */
    boolean oneSideIsWritable() {
        if (!recordsHealthy()) {
            return false;
        }
        List<String> expected = List.of(flow.source().name());
        if (!Patience.until(Patience.CLAIM, () -> writable().equals(expected) || !saysHealthy())) {
            flow.violation("describe keeps saying healthy for the mirror from %s, but the writable clusters are %s"
                    .formatted(flow.source().name(), writable()));
            return false;
        }
        return saysHealthy();
    }

    private List<String> writable() {
        return Stream.of(flow.source(), flow.destination())
                .filter(cluster ->
                        flow.writers().isAccepted(cluster, flow.applications().first()))
                .map(Observer::name)
                .toList();
    }

    /** Both clusters move during the command, so the true loss is only known to lie between two bounds. */
    void plannedLoss() {
        Map<TopicPartition, Long> sourceBefore = flow.source().highWatermarks();
        Map<TopicPartition, Long> destinationBefore = flow.destination().highWatermarks();
        Console plan = flow.operator().run("plan failover", "-o", "json");
        if (plan.out().isBlank()) {
            return;
        }
        long least = difference(sourceBefore, flow.destination().highWatermarks());
        // The last report of a deleted topic may still count.
        long most = difference(flow.source().highWatermarks(), destinationBefore)
                + flow.ledger().deletedTopics().values().stream()
                        .mapToLong(Long::longValue)
                        .sum();
        JsonNode total = Operator.json(plan).path("total");
        long claimed = total.path("records").asLong();
        // Without a certainty, a reader takes the figure of a plan that knows every partition as exact.
        boolean exact = total.path("certainty")
                .asText(total.path("unknown").asInt() == 0 ? "EXACT" : "")
                .equals("EXACT");
        flow.note("the true loss is between " + least + " and " + most);
        if (claimed > most || (exact && claimed < least)) {
            flow.violation("plan failover says %s %d records; the truth is between %d and %d"
                    .formatted(exact ? "exactly" : "at least", claimed, least, most));
        }
    }

    /** No step before it alters a record, so a difference that clients cannot see is a false claim too. */
    void equality() {
        Console verify = flow.operator().run("verify", "--timeout", "20s", "-o", "json");
        Map<Position, String> replicated = flow.destination().records(IsolationLevel.READ_UNCOMMITTED);
        List<Position> altered = flow.ledger().records().entrySet().stream()
                .filter(written ->
                        !written.getValue().equals(replicated.getOrDefault(written.getKey(), written.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        if (altered.isEmpty() ? verify.exitCode() == DIFFERENT : verify.exitCode() == 0) {
            flow.violation("verify exits with " + verify.exitCode() + "; the altered records are " + altered);
        }
    }

    /** After a promotion or switchover that succeeded, a {@code read_committed} application finds all records and only its own offsets. */
    void nothingIsMissing(String command) {
        List<String> missing = missing(flow.ledger().records(), flow.ledger().offsets(), IsolationLevel.READ_COMMITTED);
        if (!missing.isEmpty()) {
            flow.violation(command + " exits with 0 without " + missing);
        }
        Set<GroupPartition> deleted = flow.ledger().deletedOffsets();
        Map<GroupPartition, Long> stale = new HashMap<>(flow.destination().offsets(deleted));
        stale.keySet().retainAll(deleted);
        if (!stale.isEmpty()) {
            flow.violation(command + " exits with 0 and keeps the offsets of a deleted group: " + stale);
        }
    }

    /** After a failover without the consent to torn transactions, a {@code read_committed} application finds all records of a transaction or none. */
    void transactionsAreWhole() {
        Map<Position, String> visible = flow.destination().records(IsolationLevel.READ_COMMITTED);
        for (List<Written> transaction : flow.ledger().transactions()) {
            long found = transaction.stream()
                    .filter(written -> written.value().equals(visible.get(written.position())))
                    .count();
            if (found != 0 && found != transaction.size()) {
                flow.violation("failover keeps %d of the %d records of the transaction that starts at %s"
                        .formatted(found, transaction.size(), transaction.get(0).position()));
            }
        }
    }

    /** After a switchover or failback that succeeded, the reverse mirror gives the former source the active cluster's records. */
    void formerSourceFollows() {
        if (!Patience.until(Patience.CLAIM, () -> differences().isEmpty())) {
            flow.violation("the former source does not follow " + flow.source().name() + ": " + differences());
        }
    }

    /** Each cluster expires and compacts on its own, so the logs must be equal only where neither has removed records. */
    private List<String> differences() {
        List<String> differences = missing(flow.ledger().records(), Map.of(), IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> ends = flow.source().highWatermarks();
        Map<TopicPartition, Long> followerEnds = flow.destination().highWatermarks();
        Map<Position, String> active = flow.source().records(IsolationLevel.READ_UNCOMMITTED);
        Map<Position, String> follower = flow.destination().records(IsolationLevel.READ_UNCOMMITTED);
        for (TopicPartition partition : flow.applications().partitions()) {
            long end = ends.getOrDefault(partition, 0L);
            if (end != followerEnds.getOrDefault(partition, -1L)) {
                differences.add("%s ends at %s instead of %d".formatted(partition, followerEnds.get(partition), end));
                continue;
            }
            long start = Math.max(
                    flow.source().offset(partition, OffsetSpec.earliest()),
                    flow.destination().offset(partition, OffsetSpec.earliest()));
            boolean compacted = partition.topic().endsWith(Writers.COMPACTED);
            Stream.concat(active.keySet().stream(), follower.keySet().stream())
                    .filter(position -> position.partition().equals(partition))
                    .filter(position -> position.offset() >= start && position.offset() < end)
                    .filter(position -> !compacted || (active.containsKey(position) && follower.containsKey(position)))
                    .filter(position -> !Objects.equals(active.get(position), follower.get(position)))
                    .min(Comparator.comparingLong(Position::offset))
                    .ifPresent(position -> differences.add("another record at " + position));
        }
        return differences;
    }

    /** Waits until the mirror has recovered from the faults, as far as it can. */
    void awaitRecovery() {
        if (!Patience.until(Patience.RECOVERY, () -> isSettled(flow.operator().describe()))) {
            flow.violation("the mirror does not recover although nothing is broken: "
                    + flow.operator().describe());
        }
    }

    private boolean isSettled(JsonNode mirror) {
        return mirror.has("health")
                && mirror.path("findings").findValuesAsText("code").stream()
                        .filter(code -> !(code.endsWith("_RECOVERY_POINT") && applicationsCanBlockTheirSet()))
                        .noneMatch(TRANSIENT::contains);
    }

    /** Returns whether the plan of a consistent failover has a point for the topic, which shows that it is recorded. */
    boolean isRecorded(String topic) {
        JsonNode plan =
                flow.operator().report("plan", "failover", flow.operator().mirror(), "--consistent");
        return plan.findParents("status").stream()
                .anyMatch(set -> set.path("status").asText().equals("READY")
                        && set.path("topics").toString().contains(topic + '"'));
    }

    /** A set needs every topic that its transactions use, and waits for its own transactions from before the recording. */
    private boolean applicationsCanBlockTheirSet() {
        return (!flow.isReversed() && flow.applications().hasConflicts())
                || (flow.writers().hasOpenTransaction() && flow.recordingMayBeYounger());
    }

    /** A record that the ledger has dropped since the argument was read may have been compacted. */
    private List<String> missing(
            Map<Position, String> records, Map<GroupPartition, Long> offsets, IsolationLevel isolation) {
        Map<Position, String> replicated = flow.destination().records(isolation);
        Set<Position> current = flow.ledger().records().keySet();
        List<String> missing = new ArrayList<>();
        records.entrySet().stream()
                .filter(written -> current.contains(written.getKey()))
                .filter(written -> !written.getValue().equals(replicated.get(written.getKey())))
                .collect(Collectors.groupingBy(written -> written.getKey().partition(), Collectors.counting()))
                .forEach((partition, count) -> missing.add(count + " records of " + partition));
        Map<GroupPartition, Long> synced = flow.destination().offsets(offsets.keySet());
        offsets.forEach((place, offset) -> {
            long found = synced.getOrDefault(place, -1L);
            if (found != offset && !isPastStop(place.partition(), offset, found)) {
                missing.add("offset %d of %s in %s (found %s)"
                        .formatted(offset, place.group(), place.partition(), synced.get(place)));
            }
        });
        return missing;
    }

    /** Returns whether a group has advanced within the log, and only over offsets at which no client has written a record. */
    private boolean isPastStop(TopicPartition partition, long committed, long found) {
        return found > committed
                && found <= flow.destination().offset(partition, OffsetSpec.latest())
                && Stream.concat(
                                flow.ledger().records().keySet().stream(),
                                flow.destination().records(IsolationLevel.READ_UNCOMMITTED).keySet().stream())
                        .noneMatch(record -> record.partition().equals(partition)
                                && record.offset() >= committed
                                && record.offset() < found);
    }

    private static long difference(Map<TopicPartition, Long> sourceEnds, Map<TopicPartition, Long> destinationEnds) {
        return sourceEnds.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - destinationEnds.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    /** As {@link #saysHealthy}, and enters the verdict in the history. */
    private boolean recordsHealthy() {
        JsonNode mirror = flow.operator().describe();
        flow.note("describe says " + mirror.path("health").asText() + " " + mirror.path("findings"));
        return isHealthy(mirror);
    }

    private boolean saysHealthy() {
        return isHealthy(flow.operator().describe());
    }

    private static boolean isHealthy(JsonNode mirror) {
        return mirror.path("health").asText().equals("HEALTHY");
    }
}
