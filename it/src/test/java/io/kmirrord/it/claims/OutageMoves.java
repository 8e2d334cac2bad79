// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.OutageScenario.Move;
import io.kmirrord.it.claims.OutageScenario.Trouble;
import io.kmirrord.it.claims.OutageScenario.Twist;
import io.kmirrord.it.claims.ReplicaLog.Item;
import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The moves of a history with a cluster operator. Each must succeed during the outages, except for the documented waits. After any other
 * failure, the outages are repaired so that the history can continue. Not thread-safe.
 */
final class OutageMoves {
    private static final int REJECTED = 3;
    private static final int NOT_MOVED = 8;

    private final OutageScenario scenario;
    private final OutageFlow flow;
    private final Traffic traffic;
    private final ReplicaAudit audit;
    private final Tombstones tombstones;

    /** Null while the standby mirrors the active cluster. */
    private @Nullable Counts stop;

    private boolean inDrill;
    private boolean insisted;

    OutageMoves(OutageScenario scenario, OutageFlow flow, Traffic traffic, ReplicaAudit audit) {
        this.scenario = scenario;
        this.flow = flow;
        this.traffic = traffic;
        this.audit = audit;
        this.tombstones = new Tombstones(scenario, flow, traffic);
    }

    boolean isMirroring() {
        return stop == null;
    }

    void perform(Move move) {
        if (inDrill) {
            checkCompactionIsSuspended();
        }
        switch (move) {
            case DRILL -> open(List.of("--drill"));
            case FAILOVER -> {
                flow.testbed().blind(flow.active().name());
                open(List.of());
                flow.swapRoles();
            }
            case END_DRILL -> endDrill();
            case FAILBACK -> failback();
            case SWITCHOVER -> switchover();
        }
        inDrill = move == Move.DRILL;
        if (!isMirroring()) {
            traffic.diverge(flow.standby(), inDrill);
        }
        if (move == Move.FAILOVER) {
            checkSourceCloses();
        }
    }

    private void checkSourceCloses() {
        Brokers former = flow.standby();
        TopicPartition events = scenario.first(OutageScenario.Topic.EVENTS);
        Observer clients = new Observer(former.name(), former.bootstrapServers(), former.admin(), "", _ -> false);
        flow.testbed().connect();
        new OneWriter(flow.on(flow.active()), former.name(), events.topic())
                .check(insisted, () -> Writers.accepts(clients, events));
    }

    /** The active cluster has compacted its tables since the drill's writes, so the standby's cleaners had enough time too. */
    private void checkCompactionIsSuspended() {
        for (TopicPartition partition : flow.standby().partitions().keySet()) {
            if (scenario.isCompacted(partition.topic())) {
                long fork = requireNonNull(stop).fork(partition);
                long cleaned = flow.standby().cleanedTo(partition);
                if (cleaned > fork) {
                    flow.violation("a cleaner has reached offset %d of %s during a drill that started at %d"
                            .formatted(cleaned, partition, fork));
                }
            }
        }
    }

    private void open(List<String> options) {

        if (isMirroring() && scenario.twists().contains(Twist.OPEN_TRANSACTION)) {
            traffic.duringTransaction(flow.active(), () -> {
                audit.replicated();
                failover(options);
            });
        } else {
            failover(options);
        }
        audit.intact(flow.standby());
    }

    private void failover(List<String> options) {
        Map<TopicPartition, ReplicaLog> before = flow.standby().leaderLogs();
        Console result = consentedFailover(options);
        if (result.exitCode() != 0) {
            fail("failover", result);
            result = repeat(() -> consentedFailover(options));
        }
        if (stop == null) {
            stop = Counts.afterStop(flow, before);
            traffic.handOver(flow.active(), flow.standby(), stop::fork);
        } else if (!result.out().contains("drill")) {
            flow.violation("failover does not mention the drill whose records it keeps");
        }
        stop.stopped(Operator.json(result));
    }

    /** The source is running, and a transaction can be older than the journal. Nothing else needs a consent. */
    private Console consentedFailover(List<String> options) {
        Prediction prediction = Prediction.before(flow.on(flow.standby()), "failover");
        Set<String> transactional = scenario.twists().contains(Twist.OPEN_TRANSACTION)
                ? Set.of(scenario.name(OutageScenario.Topic.EVENTS))
                : Set.of();
        Consents consents = Consents.give(
                more -> prediction.check(run(flow.standby(), "failover", List.of(Consents.with(options, more)))),
                withheld -> {
                    if (Consents.isBesideRunningSource(withheld)
                            ? options.contains("--drill")
                            : !transactional.containsAll(Consents.readOnly(withheld))) {
                        flow.violation("failover asks for a consent without a cause: " + Operator.json(withheld));
                    }
                });
        insisted = consents.insists();
        return consents.last();
    }

    private void endDrill() {
        truncate(
                "end-drill",
                Set.of(ReplicaLog.Type.DATA),
                () -> run(flow.standby(), "end-drill", List.of("--dry-run")),
                plan -> run(flow.standby(), "end-drill", consented(plan)));
    }

    private void failback() {
        List<String> options = new ArrayList<>(paired(flow.standby(), flow.active()));
        options.addAll(List.of("--active", flow.active().name()));
        Supplier<Console> planner = () -> flow.on(flow.active()).run("plan failback", words(options, "-o", "json"));
        truncate("failback", Set.of(ReplicaLog.Type.DATA, ReplicaLog.Type.ABORT), planner, plan -> {
            requireNonNull(stop).plannedFailback(Operator.json(plan));
            String loss = Long.toString(Counts.detail(Operator.json(plan), "records to truncate"));
            return run(flow.active(), "failback", consented(plan, words(options, "--confirm-loss", loss)));
        });
    }

    /** Adds the consent that a replication from scratch needs, and which the plan must request. */
    private List<String> consented(Console plan, String... options) {
        if (!tombstones.expire()) {
            return List.of(Prediction.emptied(plan).isEmpty() ? options : words(List.of(options), "--overwrite-local"));
        }
        boolean named = Operator.elements(Operator.json(plan).path("steps")).stream()
                .map(JsonNode::asText)
                .anyMatch(step -> step.contains(tombstones.topic()) && step.contains("from scratch"));
        if (plan.exitCode() == 0 && !(named && plan.out().contains("--overwrite-local"))) {
            flow.violation("the plan does not predict that a tombstone of " + tombstones.topic() + " has expired");
        }
        return List.of(words(List.of(options), "--overwrite-local"));
    }

    /** Runs a command that truncates the standby, to which clients have written records of the given types. */
    private void truncate(
            String name, Set<ReplicaLog.Type> types, Supplier<Console> planner, UnaryOperator<Console> move) {
        tombstones.beforeReturn();
        Counts counts = requireNonNull(stop);
        Map<TopicPartition, List<Item>> tails = counts.tails(types);
        List<Console> plans = new ArrayList<>();
        Supplier<Console> command = () -> {
            Console plan = planner.get();
            plans.add(0, plan);
            checkCause(name, Prediction.emptied(plan), counts);
            return new Prediction(name, plan, flow::violation).check(move.apply(plan));
        };
        Console result = command.get();
        if (isRejected(result)) {
            if (counts.removed(tails) > 0) {
                flow.violation(name + " was rejected, but has truncated records");
            }
            repairCause(name, result, List.of(flow.standbyOutage()));
            result = repeat(command);
        }
        // The count includes the logs that were emptied before the command returned.
        if (!tombstones.expire() && Prediction.emptied(plans.getFirst()).isEmpty()) {
            counts.truncated(result, tails);
        }
        if (result.exitCode() != 0) {
            List<JsonNode> unfinished = unfinished(result);
            List<JsonNode> emptied = unfinished.stream()
                    .filter(row -> row.toString().contains("--overwrite-local"))
                    .toList();
            replicateFromScratch(name, plans.get(0), emptied, counts);
            if (emptied.isEmpty() || emptied.size() < unfinished.size()) {
                repairCause(name, result, List.of(flow.standbyOutage()));
                flow.on(flow.standby()).run("recover", "--no-wait");
            }
        }
        counts.salvaged(tails);
        tombstones.afterReturn();
        stop = null;
    }

    /** A plan may empty a topic only if a partition has nothing in common, a cleaner has passed its fork, or a tombstone has expired. */
    private void checkCause(String name, String emptied, Counts counts) {
        Set<TopicPartition> partitions = flow.standby().partitions().keySet();
        for (String topic : Observer.topics(partitions)) {
            if (emptied.contains(topic + " (")
                    && !(tombstones.expire() && topic.equals(tombstones.topic()))
                    && partitions.stream()
                            .filter(one -> one.topic().equals(topic))
                            .noneMatch(one ->
                                    counts.fork(one) == 0 || flow.standby().cleanedTo(one) > counts.fork(one))) {
                flow.violation("the plan of " + name + " replicates " + topic + " from scratch without a cause");
            }
        }
    }

    /** Follows the advice of CUT_TO_EMPTY, which needs a cause in the logs, and a plan that predicted it. */
    private void replicateFromScratch(String name, Console plan, List<JsonNode> rows, Counts counts) {
        Set<String> topics = new TreeSet<>();
        for (JsonNode row : rows) {
            TopicPartition partition = new TopicPartition(
                    row.path("topic").asText(), row.path("partition").asInt());
            long fork = counts.fork(partition);
            long cleaned = flow.standby().cleanedTo(partition);
            if (fork > 0 && cleaned <= fork) {
                flow.violation("%s replicates %s from scratch, but it diverges at %d and no cleaner has passed %d"
                        .formatted(name, partition, fork, cleaned));
            }
            if (!plan.out().contains("from scratch")) {
                flow.violation("the plan of " + name + " does not predict a replication from scratch");
            }
            topics.add(partition.topic());
        }
        if (!topics.isEmpty()) {
            Console start = flow.on(flow.standby())
                    .run(
                            "start",
                            "--topics",
                            String.join(",", topics),
                            "--overwrite-local",
                            "--timeout",
                            timeout(),
                            "-o",
                            "json");
            if (start.exitCode() != 0) {
                repairCause("start --overwrite-local", start, List.of(flow.standbyOutage()));
            }
        }
    }

    private void switchover() {
        Supplier<Console> command = () -> predicted("switchover", paired(flow.active(), flow.standby()));
        Console result = command.get();
        if (result.exitCode() != 0) {
            if (isRejected(result) && !result.err().contains(Moves.COMMITTED)) {
                // The source must still be writable.
                traffic.insert(flow.active());
            }
            repairCause("switchover", result, flow.outages());
            if (repeat(command).exitCode() != 0) {
                flow.violation("switchover fails after the repair");
            }
        }
        traffic.handOver(flow.active(), flow.standby(), partition -> Long.MAX_VALUE);
        flow.swapRoles();
        audit.intact(flow.active());
    }

    /** A start needs a daemon on every running broker, and replication needs disk space. Nothing else excuses a failure. */
    private void repairCause(String name, Console result, List<ClusterOperator> outages) {
        boolean excused = outages.stream()
                .anyMatch(outage -> (outage.has(Trouble.DAEMON_KILLED)
                                && isRejected(result)
                                && result.out().contains("daemon"))
                        || (outage.has(Trouble.FULL_DISK) && waitsForDisk(result, outage)));
        if (excused) {
            outages.stream()
                    .filter(outage -> outage.has(Trouble.DAEMON_KILLED) || outage.has(Trouble.FULL_DISK))
                    .forEach(flow::repair);
        } else {
            fail(name, result);
        }
    }

    /** A full disk stops only the partitions of which it has a replica. */
    private static boolean waitsForDisk(Console result, ClusterOperator outage) {
        List<String> waiting = outage.cluster().partitions().keySet().stream()
                .filter(outage::isOnDisk)
                .map(TopicPartition::toString)
                .toList();
        List<String> unfinished = unfinished(result).stream()
                .map(row ->
                        row.path("topic").asText() + "-" + row.path("partition").asInt())
                .toList();
        return unfinished.isEmpty()
                ? waiting.stream().anyMatch(result.out()::contains)
                : waiting.containsAll(unfinished);
    }

    private void fail(String name, Console result) {
        List<JsonNode> unfinished = unfinished(result);
        flow.violation("%s exits with %d, although both clusters accept acks=all writes: %s"
                .formatted(name, result.exitCode(), unfinished.isEmpty() ? Operator.json(result) : unfinished));
        flow.outages().forEach(ClusterOperator::repair);
        flow.outages().forEach(flow::repair);
    }

    /** A command is rightly rejected until the daemons have reported the repair. */
    private Console repeat(Supplier<Console> command) {
        List<Console> results = new ArrayList<>();
        if (!Patience.until(Patience.CLAIM, () -> {
            results.add(0, command.get());
            return !isRejected(results.get(0));
        })) {
            throw new AssertionError("Still rejected after the repair: " + results.get(0));
        }
        return results.get(0);
    }

    private static List<JsonNode> unfinished(Console result) {
        return Operator.elements(Operator.json(result).path("partitions")).stream()
                .filter(row -> !row.path("arrived").asText().equals("YES"))
                .toList();
    }

    private static boolean isRejected(Console result) {
        return result.exitCode() == REJECTED || result.exitCode() == NOT_MOVED;
    }

    private Console predicted(String command, List<String> options) {
        return Prediction.before(flow.on(flow.standby()), command, words(options))
                .check(run(flow.standby(), command, options));
    }

    private Console run(Brokers cluster, String command, List<String> options) {
        return flow.on(cluster).run(command, words(options, "--yes", "-o", "json", "--timeout", timeout()));
    }

    private static String timeout() {
        return Patience.CLAIM.toSeconds() + "s";
    }

    private static List<String> paired(Brokers oldSource, Brokers newSource) {
        return List.of("--peer", oldSource.name(), "--source", newSource.bootstrapServers());
    }

    private static String[] words(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
    }
}
