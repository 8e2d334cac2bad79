// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Damage.Harm;
import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.claims.Ledger.Written;
import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** The commands that move the applications of a flow to the other cluster, with the checks of their claims. */
record Moves(Flow flow, Faults faults) {
    /** The progress line between the commit and the stop, when both clusters reject writes. */
    static final String COMMITTED = ": opening";

    /** The progress lines at which a switchover can be killed. */
    static final List<String> KILL_POINTS =
            List.of(": closing", "committing", COMMITTED, COMMITTED, "is writable", "starting mirror");

    private static final String[] FAILOVER = {"--yes", "--timeout", "3m", "-o", "json"};
    private static final int REJECTED = 3;
    private static final int PARTIAL_SUCCESS = 7;
    private static final int REOPENED = 8;

    /** Returns whether it succeeded. */
    boolean promote() {
        int exitCode = attempt("promote", "--yes", "--timeout", "20s").exitCode();
        flow.writers().finish();
        // A promote that never succeeds would make no false claim either.
        if (exitCode != 0 && exitCode != PARTIAL_SUCCESS && !hasConflicts()) {
            flow.checker().awaitRecovery();
            exitCode = predicted("promote", "--yes", "--timeout", "2m").exitCode();
            if (exitCode != 0) {
                flow.violation("promote exits with " + exitCode + " although the source is idle and nothing is broken");
            }
        }
        if (exitCode == 0) {
            flow.checker().nothingIsMissing("promote");
        }
        flow.stopped();
        return exitCode == 0;
    }

    void failover() {
        Optional<Overtaking> overtaking = Overtaking.cause(flow);
        faults.cutOffSource();
        flow.limited().ifPresent(LimitedTopic::writeUntilClosed);
        flow.writers().burst(flow.applications().first(), 25);
        flow.checker().plannedLoss();
        faults.restartProcesses();
        // All sets or none may be rejected, and the default remains available then.
        Console result = flow.has(Option.CONSISTENT) ? predicted("failover --consistent", FAILOVER) : null;
        boolean consistent = result != null && result.exitCode() != REJECTED;
        boolean tears = false;
        if (result == null || !consistent) {
            Prediction prediction = Prediction.before(flow.operator(), "failover");
            Consents consents = Consents.give(
                    more -> prediction.check(flow.operator().run("failover", Consents.with(List.of(FAILOVER), more))),
                    this::checkWithheld);
            result = consents.last();
            tears = consents.tears();
        }
        checkFailover(result);
        if (!tears) {
            flow.checker().transactionsAreWhole();
            overtaking.ifPresent(Overtaking::check);
        }
        new OpenedLogs(flow::has, flow.source(), flow.destination(), flow::violation)
                .afterFailover(flow.applications().first());
        flow.writers().finish();
        flow.ledger().failedOver(flow.destination().records(IsolationLevel.READ_COMMITTED));
        flow.failedOver();
    }

    /** Only topics that transactions or an order connect may wait for a consent, and they must then reject writes. */
    private void checkWithheld(Console result) {
        if (Consents.isBesideRunningSource(result)) {
            flow.violation("failover is rejected although the source is cut off");
        }
        for (TopicPartition partition : flow.destination().partitions()) {
            String topic = partition.topic();
            if (!Consents.readOnly(result).contains(flow.destination().local(topic))) {
                continue;
            }
            if (!flow.hasTransactions(topic) && !flow.has(Option.ORDERED)) {
                flow.violation("failover leaves " + topic + " read-only, which has had no transaction");
            }
            if (flow.writers().isAccepted(flow.destination(), partition)) {
                flow.violation("failover reports " + topic + " as read-only, but it accepts a write");
            }
        }
    }

    private void checkFailover(Console result) {
        if (result.exitCode() == 0) {
            flow.limited().ifPresent(topic -> topic.checkBound(Operator.json(result)));
        } else if (result.exitCode() != PARTIAL_SUCCESS
                || Consents.leavesReadOnly(result)
                || !namesMissingTopic(Operator.json(result))) {
            flow.violation("failover exits with " + result.exitCode() + " although the destination is complete");
        }
    }

    private void checkSourceCloses() {
        TopicPartition first = flow.applications().first();
        new OneWriter(flow.operator(), flow.source().name(), first.topic()).check(false, () -> {
            Optional<Written> late = flow.writers().tryOnce(flow.source(), first);
            late.ifPresent(one -> flow.ledger().setAside((_, value) -> value.equals(one.value())));
            return late.isPresent();
        });
    }

    /** A mirror that is disconnected from its source does not learn that a missing topic has since been deleted. */
    private boolean namesMissingTopic(JsonNode report) {
        List<TopicPartition> absent = new ArrayList<>(flow.applications().partitions());
        absent.removeAll(flow.destination().partitions());
        List<String> missing = new ArrayList<>(Observer.topics(absent));
        missing.addAll(flow.applications().autoCreated());
        missing.addAll(flow.ledger().deletedTopics().keySet());
        return missing.stream().anyMatch(topic -> new Damage(topic, Harm.ABSENT, "is absent").isNamedIn(report));
    }

    /** Makes the source a mirror of the destination, after a promotion or failover. */
    void failback() {
        faults.repair();
        if (flow.isFailedOver()) {
            checkSourceCloses();
        }
        Observer active = flow.destination();
        flow.applications().moveTo(active);
        for (String topic : flow.applications().topics()) {
            flow.writers().burst(new TopicPartition(topic, 0), 3);
        }
        Map<Position, String> before = uncompacted(active);
        Prediction prediction = Prediction.before(flow.operator(), "failback", paired("--active", active.name()));
        String loss = Operator.json(prediction.plan())
                .path("details")
                .path("records to truncate")
                .asText("0");
        String[] options = Consents.with(
                List.of(paired("--yes", "--active", active.name(), "--confirm-loss", loss, "--timeout", "2m")),
                Prediction.emptied(prediction.plan()).isEmpty() ? List.of() : List.of("--overwrite-local"));
        int exitCode =
                prediction.check(flow.operator().run("failback", options)).exitCode();
        Map<Position, String> compactable = active.records(IsolationLevel.READ_UNCOMMITTED);
        if (!uncompacted(active).equals(before)
                || !compactable.entrySet().containsAll(flow.ledger().records().entrySet())) {
            flow.violation("failback has changed the active cluster");
        }
        if (exitCode == 0) {
            reversed();
        } else if (exitCode != PARTIAL_SUCCESS && !hasConflicts()) {
            flow.violation("failback exits with " + exitCode + " although its plan was confirmed");
        }
    }

    private static Map<Position, String> uncompacted(Observer cluster) {
        Map<Position, String> records = cluster.records(IsolationLevel.READ_UNCOMMITTED);
        records.keySet().removeIf(position -> position.partition().topic().endsWith(Writers.COMPACTED));
        return records;
    }

    /** Exchanges source and destination without loss, by the commands that the documentation gives for the mirror. */
    void switchover() {
        if (flow.has(Option.PREFIX)) {
            if (promote()) {
                failback();
            }
            return;
        }
        int exitCode =
                attempt("switchover", paired("--yes", "--timeout", "20s")).exitCode();
        if (exitCode == REJECTED || exitCode == REOPENED) {
            // These writes fail unless the source is open.
            flow.writers().finish();
            flow.writers().burst(flow.applications().first(), 5);
        }
        if (exitCode != 0 && !hasConflicts()) {
            flow.checker().awaitRecovery();
            exitCode = repeatSwitchover();
        }
        completed(exitCode);
    }

    /** Kills the command at a progress line, checks the health of the resulting state, and runs it again. */
    void killedSwitchover(String progress) {
        if (flow.has(Option.PREFIX) || hasConflicts()) {
            switchover();
            return;
        }
        flow.writers().endTransaction(true);
        Prediction prediction = Prediction.before(flow.operator(), "switchover", paired());
        Optional<Console> survived = flow.operator().runUntil(progress, "switchover", paired("--yes"));
        if (survived.isPresent()) {
            prediction.check(survived.get());
            throw new AssertionError("The switchover has ended before it printed '" + progress + "'");
        }
        flow.checker().oneSideIsWritable();
        completed(repeatSwitchover());
    }

    private int repeatSwitchover() {
        int exitCode =
                predicted("switchover", paired("--yes", "--timeout", "2m")).exitCode();
        if (exitCode != 0) {
            flow.violation("switchover exits with " + exitCode + " although nothing is broken");
        }
        return exitCode;
    }

    private void completed(int exitCode) {
        flow.writers().stopSlowProducer();
        if (exitCode != 0) {
            flow.stopped();
            return;
        }
        if (flow.writers().isAccepted(flow.source(), flow.applications().first())) {
            flow.violation("the source accepts a write after a switchover");
        }
        flow.checker().nothingIsMissing("switchover");
        flow.applications().moveTo(flow.destination());
        reversed();
    }

    private void reversed() {
        flow.reverse();
        flow.checker().formerSourceFollows();
        Conservation.check(flow);
    }

    private Console predicted(String command, String... options) {
        return Prediction.before(flow.operator(), command, options)
                .check(flow.operator().run(command, options));
    }

    /** A first attempt can fail by its short timeout or by later writes. Only a conflict is known to precede its plan. */
    private Console attempt(String command, String... options) {
        Prediction prediction = Prediction.before(flow.operator(), command, options);
        Console result = flow.operator().run(command, options);
        return hasConflicts() ? prediction.check(result) : result;
    }

    private boolean hasConflicts() {
        return flow.applications().hasConflicts();
    }

    /** Adds the options of a command that reads both clusters. */
    private String[] paired(String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of(
                "--peer", flow.source().name(), "--source", flow.destination().bootstrapServers()));
        return all.toArray(String[]::new);
    }
}
