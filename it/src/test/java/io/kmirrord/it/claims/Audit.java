// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Damage.Harm;
import io.kmirrord.it.fixture.Console;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Compares what {@code mirrorctl} reports with what plain clients find, in a history with another administrator. It uses no code of the product. */
record Audit(AdminFlow flow) {
    /** After a sync, the standby must get everything that {@code describe} does not name. */
    void settle() {
        if (!Patience.until(Patience.RECOVERY, () -> flow.operator().run("sync").exitCode() == 0)) {
            flow.history().violation("sync keeps failing");
        }
        Map<String, TopicRules> active = TopicRules.of(flow.active().cluster());
        boolean settled = Patience.until(Patience.CLAIM, () -> unexcused(active).isEmpty());
        JsonNode mirror = flow.operator().describe();
        flow.history().add("describe says " + mirror.path("health").asText() + " " + mirror.path("findings"));
        if (!settled) {
            flow.history().add(mirror.toString());
            flow.history()
                    .violation("describe keeps saying %s, but on the standby %s"
                            .formatted(mirror.path("health").asText(), unexcused(active)));
        }
        flow.settled();
    }

    private List<Damage> unexcused(Map<String, TopicRules> active) {
        List<Damage> damages = flow.clients().inspect(flow.standby().cluster(), active);
        if (!damages.isEmpty()) {
            JsonNode mirror = flow.operator().describe();
            damages.removeIf(damage -> hasCause(damage) && damage.isNamedIn(mirror));
        }
        return damages;
    }

    /** No report excuses damage that the administrator did not cause, such as a standby that ignores a longer retention. */
    private boolean hasCause(Damage damage) {
        return switch (damage.harm()) {
            case RECORDS_AT_RISK -> flow.wasChangedOnStandby(damage.topic());
            // Records can overtake the sync of a config, but not of one that was changed before the mirror started.
            case RECORDS_MISSING ->
                flow.wasChangedOnStandby(damage.topic()) || flow.wasChangedWhileMirrored(damage.topic());
            default -> mayBeReported(damage);
        };
    }

    private boolean mayBeReported(Damage damage) {
        return damage.harm() == Harm.SHORTER_DEFAULT
                || !flow.changedAmong(damage.topic()).isEmpty();
    }

    /** An exact loss includes the records of every partition that the standby lacks. */
    void plannedLoss() {
        JsonNode total = Operator.json(flow.operator().run("plan failover", "-o", "json"))
                .path("total");
        Testbed.awaitMetadata(flow.standby().site());
        long least = flow.clients().owedOutside(flow.standby().cluster().partitions());
        if (total.path("certainty").asText().equals("EXACT")
                && total.path("records").asLong() < least) {
            flow.history()
                    .violation("plan failover says exactly %s records, but the standby lacks partitions with %d"
                            .formatted(total.path("records"), least));
        }
    }

    /**
     * Moves the applications to the standby, where they read every owed record, write to every partition, and read again.
     *
     * @param before the topics of the cluster that they leave
     * @param unknowable selects the damage that the command had no means to see
     */
    void opened(String command, Console result, Map<String, TopicRules> before, Predicate<Damage> unknowable) {
        Testbed.awaitMetadata(flow.standby().site());
        Observer opened = flow.standby().cluster();
        List<Damage> damages = flow.clients().inspect(opened, before);
        checkOpenedLog(command);
        flow.moveApplications();
        Map<String, TopicRules> after = TopicRules.of(opened);
        for (PlainClients.Rejection rejection : flow.clients().write(opened, after, AdminFlow.OLD_AND_NEW)) {
            if (rejection.isAdmittedBy(after) || rejection.isAdmittedBy(before)) {
                Harm harm = rejection.isAdmittedBy(after) ? Harm.CLOSED : Harm.WRITE_REJECTED;
                damages.add(new Damage(rejection.partition().topic(), harm, "rejects a write: " + rejection));
            }
        }
        flow.history().add("the clients find on " + opened.name() + ": " + damages);
        JsonNode report = Operator.json(result);
        boolean claimsAllPartitions = command.equals("failover") && result.exitCode() == 0;
        damages.removeIf(damage -> damage.harm() != Harm.CLOSED && unknowable.test(damage));
        damages.removeIf(damage -> damage.isNamedIn(report)
                && mayBeReported(damage)
                && !(claimsAllPartitions && damage.harm() == Harm.ABSENT));
        if (!damages.isEmpty()) {
            flow.history()
                    .violation("%s exits with %d, but on %s %s"
                            .formatted(command, result.exitCode(), opened.name(), damages));
        }
        activeIsIntact(command, after);
    }

    private void checkOpenedLog(String command) {
        OpenedLogs logs = new OpenedLogs(
                flow.scenario().options()::contains,
                flow.active().cluster(),
                flow.standby().cluster(),
                flow.history()::violation);
        TopicPartition unchanged = new TopicPartition(flow.scenario().topic(0), 0);
        if (command.equals("failover")) {
            logs.afterFailover(unchanged);
        } else {
            logs.afterPlannedMove(unchanged);
        }
    }

    /** Nothing excuses damage to the active cluster. */
    void activeIsIntact(String command, Map<String, TopicRules> expected) {
        List<Damage> damages = flow.clients().inspect(flow.active().cluster(), expected);
        if (!damages.isEmpty()) {
            flow.history().violation("after " + command + ", on the active cluster " + damages);
        }
    }

    /** The active cluster must accept writes, and the standby must reject them for the topic that the administrator never changes. */
    void onlyActiveIsWritable(String event) {
        flow.write(topic -> true, List.of(Duration.ZERO));
        if (standbyAcceptsWrites()) {
            flow.history().violation("the standby accepts writes after " + event);
        }
    }

    boolean standbyAcceptsWrites() {
        return Writers.accepts(
                flow.standby().cluster(), new TopicPartition(flow.scenario().topic(0), 0));
    }
}
