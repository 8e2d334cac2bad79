// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.AdminStep.Kind;
import io.kmirrord.it.claims.Damage.Harm;
import io.kmirrord.it.fixture.Console;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The operator's moves in a history with another administrator. Each returns whether the history can continue. A move that is blocked
 * or incomplete must name a topic that the administrator has changed, and must succeed with its override or the documented remedy.
 */
record AdminMoves(AdminFlow flow, Faults faults, AdminStep step) {
    private static final int REJECTED = 3;

    private static final int TIMED_OUT = 6;
    private static final int PARTIAL_SUCCESS = 7;
    private static final int NOT_MOVED = 8;
    private static final String SHORT_TIMEOUT = "15s";

    /** Each topic can block a move twice: with a finding, and with the obstacle that remains after the finding was accepted. */
    private static final int ATTEMPTS = 2 * AdminStep.TOPICS + 1;

    private static final Pattern OVERRIDE = Pattern.compile("--accept '?([A-Z_]+(?:,[A-Z_]+)*)");
    private static final Pattern ON_BOTH = Pattern.compile("are writable on both clusters: ([^;]+);");
    private static final Pattern OWN_TOPICS = Pattern.compile("already had as the standby: ([^;]+);");

    /** Each replica has its own cleaner, and a follower's can be the first to pass the truncation offset. */
    private static final Pattern CLEANED =
            Pattern.compile("because the log cleaner (?:has passed|of broker \\d+ has reached)");

    private static final List<String> SWITCHOVER_PROGRESS =
            List.of("keeps up", ": closing", "committing", Moves.COMMITTED);

    boolean failover() {
        Audit audit = new Audit(flow);
        if (step.choice() % 2 == 0) {
            audit.plannedLoss();
        }
        // Only west can be cut off.
        String source = flow.active().cluster().name();
        faults.cutOffSource();
        faults.testbed().blind(source);
        flow.write(topic -> true, List.of(Duration.ZERO));
        Map<String, TopicRules> before = TopicRules.of(flow.active().cluster());
        Prediction prediction = Prediction.before(flow.operator(), "failover");
        Consents consents = Consents.give(
                more -> flow.operator().run("failover", words(List.of("--yes", "-o", "json"), more)), withheld -> {
                    if (source.equals("west") || !Consents.isBesideRunningSource(withheld)) {
                        flow.history().violation("failover asks for a consent without a cause");
                    }
                    audit.onlyActiveIsWritable("a rejected failover");
                });
        Console result = consents.last();
        check(prediction, result, List.of());
        faults.repair();
        if (!hasMoved("failover", result)) {
            return false;
        }
        flow.clients().failedOver(flow.standby().cluster());
        audit.opened("failover", result, before, damage -> flow.isUnseen(damage.topic()));
        new OneWriter(
                        flow.operator(),
                        source,
                        flow.standby().cluster().local(flow.scenario().topic(0)))
                .check(consents.insists(), audit::standbyAcceptsWrites);
        return true;
    }

    boolean promote() {
        return open("promote", "promote ", List.of("--quiet-period", "1s")).isPresent();
    }

    boolean switchover() {
        if (flow.scenario().options().contains(Option.PREFIX)) {
            return promote() && failback();
        }
        String progress = SWITCHOVER_PROGRESS.get(step.choice() / 3 % SWITCHOVER_PROGRESS.size());
        Optional<Console> complete = open("switchover", progress, paired(flow.active(), flow.standby()))
                .filter(result -> result.exitCode() == 0);
        complete.ifPresent(result -> reversed("switchover", Operator.json(result), "/details/reverse mirror"));
        return complete.isPresent();
    }

    boolean failback() {
        Map<String, TopicRules> before = TopicRules.of(flow.active().cluster());
        Console result = insist("failback", overrides -> {
            List<String> options = new ArrayList<>(paired(flow.standby(), flow.active()));
            options.addAll(List.of("--active", flow.active().cluster().name()));
            Prediction prediction = Prediction.before(flow.operator(), "failback", words(options, overrides));
            JsonNode plan = Operator.json(prediction.plan());
            options.addAll(List.of(
                    "--confirm-loss",
                    plan.path("details").path("records to truncate").asText("0")));
            String emptied = Prediction.emptied(prediction.plan());
            if (!emptied.isEmpty()) {
                checkCause(emptied);
                options.add("--overwrite-local");
            }
            Console attempt = flow.operator().run("failback", words(options, overrides));
            check(prediction, attempt, overrides);
            return attempt;
        });
        new Audit(flow).activeIsIntact("failback", before);
        if (!hasMoved("failback", result)) {
            return false;
        }
        reversed("failback", Operator.json(result), "/mirror");
        return true;
    }

    /** Only compaction or the administrator can force a replication from scratch. */
    private void checkCause(String emptied) {
        for (int number = 0; number <= AdminStep.TOPICS; number++) {
            String topic = flow.scenario().topic(number);
            if (emptied.contains(topic)
                    && flow.scenario().topics().get(number) != AdminScenario.Purpose.TABLE
                    && flow.changedAmong(topic).isEmpty()) {
                flow.history().violation("failback replicates " + topic + " from scratch without a cause");
            }
        }
    }

    /** The applications use every matching topic, so the operator includes those that the administrator created on the standby. */
    private void includeOwnTopics(String command, JsonNode report) {
        OWN_TOPICS
                .matcher(report.path("notes").toString())
                .results()
                .flatMap(match -> Stream.of(match.group(1).split(", ")))
                .forEach(topic -> {
                    if (!flow.wasCreatedOnAStandby(topic)) {
                        flow.history().violation(command + " excludes " + topic + ", which no standby had of its own");
                    }
                    flow.operator().run("config", "--remove-exclude", topic);
                });
    }

    /** Follows the advice for the topics that a change kept out of the last reversal. Any other exclusion remains a violation. */
    private void includeTopicsLeftBehind(JsonNode report) {
        ON_BOTH.matcher(report.path("notes").toString())
                .results()
                .flatMap(match -> flow.changedAmong(match.group(1)).stream())
                .forEach(topic -> {
                    flow.operator()
                            .run(
                                    "config",
                                    "--remove-exclude",
                                    flow.standby().cluster().local(topic));
                    replicateFromScratch(topic);
                });
    }

    private void reversed(String command, JsonNode report, String mirrorPointer) {
        flow.reversed(report.at(mirrorPointer).asText());
        includeOwnTopics(command, report);
        includeTopicsLeftBehind(report);
        compactedBeyondTheFailover(report).forEach(this::overwrite);
        Audit audit = new Audit(flow);
        audit.onlyActiveIsWritable(command);
        audit.settle();
    }

    /** Runs a planned move, during which the administrator acts at a progress line; returns its result if it opened the standby. */
    private Optional<Console> open(String command, String progress, List<String> options) {
        List<AdminStep> pending = new ArrayList<>(step.meanwhile());
        List<AdminStep> concurrent = new ArrayList<>();
        StringBuilder progressed = new StringBuilder();
        Map<String, TopicRules> before = TopicRules.of(flow.active().cluster());
        Consumer<String> administrator = line -> {
            if (line.contains(progress) && !pending.isEmpty()) {
                AdminStep change = pending.remove(0);
                flow.history().add("at '" + line.strip() + "': " + change);
                flow.change(change, true);
                concurrent.add(change);
                before.clear();
                before.putAll(TopicRules.of(flow.active().cluster()));
            }
        };
        Console result = insist(command, overrides -> {
            Prediction prediction = Prediction.before(flow.operator(), command, words(options, overrides));
            int changes = pending.size();
            Console attempt = flow.operator().runWith(administrator, command, words(options, overrides));
            if (pending.size() == changes) {
                check(prediction, attempt, overrides);
            }
            progressed.append(attempt.err());
            if (isBlocked(attempt) && progressed.indexOf(Moves.COMMITTED) < 0) {
                concurrent.clear();
            }
            return attempt;
        });
        if (!hasMoved(command, result)) {
            return Optional.empty();
        }
        new Audit(flow)
                .opened(
                        command,
                        result,
                        before,
                        damage -> concurrent.stream().anyMatch(change -> hides(change, damage)));
        return Optional.of(result);
    }

    /** A log cleaner can run between the plan and the move. A short timeout shows no obstacle; the move is repeated with a long one. */
    private void check(Prediction prediction, Console move, List<String> options) {
        if (move.exitCode() != 0 && !(move.exitCode() == TIMED_OUT && options.contains(SHORT_TIMEOUT))) {
            List<String> obstacles = new ArrayList<>(causes(move));
            obstacles.removeAll(compactedBeyondTheFailover(Operator.json(move)));
            prediction.checkTopics(obstacles);
        }
    }

    /** A change during the command may follow its comparison. But it confirms the standby's partitions after it has opened them. */
    private boolean hides(AdminStep change, Damage damage) {
        boolean deletesMirrorTopic =
                !change.onActive() && (change.kind() == Kind.DELETE || change.kind() == Kind.CREATE);
        return !deletesMirrorTopic && flow.scenario().topic(change.topic()).equals(damage.topic());
    }

    /** Repeats a command, which takes further options, until it has moved; returns the last result. */
    private Console insist(String command, Function<List<String>, Console> run) {
        Set<String> accepted = new TreeSet<>();
        // A blocked move can wait for its whole timeout, so only one that fails without a cause gets a long one.
        boolean patient = false;
        boolean committed = false;
        for (int attempt = 1; ; attempt++) {
            List<String> options =
                    new ArrayList<>(List.of("--yes", "-o", "json", "--timeout", patient ? "90s" : SHORT_TIMEOUT));
            if (!accepted.isEmpty()) {
                options.addAll(List.of("--accept", String.join(",", accepted)));
            }
            Console result = run.apply(options);
            committed |= result.err().contains(Moves.COMMITTED);
            List<String> causes = isBlocked(result) || committed ? causes(result) : List.of();
            if (result.exitCode() == 0
                    || result.exitCode() == PARTIAL_SUCCESS
                    || attempt == ATTEMPTS
                    || (patient && causes.isEmpty())) {
                return result;
            }
            patient = causes.isEmpty();
            if (committed) {
                causes.forEach(topic -> repairAfterCommit(topic, result.out()));
                continue;
            }
            if (isBlocked(result) && flow.isMirrored()) {
                new Audit(flow).onlyActiveIsWritable("a blocked " + command);
                if (result.out()
                        .contains("delete it on " + flow.active().cluster().name())) {
                    flow.history().violation(command + " advises deleting a topic of the active cluster");
                }
            }
            boolean prefersRemedy = attempt == 1 && step.choice() % 3 == 0;
            if (!causes.isEmpty() && (prefersRemedy || !accepted.addAll(overrides(result)))) {
                causes.forEach(this::replicateFromScratch);
            }
        }
    }

    /** Follows the advice of a switchover whose source was changed after the commit. */
    private void repairAfterCommit(String topic, String advice) {
        if (advice.contains("delete it on " + flow.active().cluster().name())) {
            flow.active().delete(topic);
        } else if (advice.contains(
                "add the missing partitions on " + flow.standby().cluster().name())) {
            flow.standby()
                    .widen(
                            topic,
                            flow.active().partitions(topic) - flow.standby().partitions(topic));
        }
    }

    private static boolean isBlocked(Console result) {
        return result.exitCode() == REJECTED || result.exitCode() == NOT_MOVED;
    }

    private static List<String> overrides(Console result) {
        return OVERRIDE.matcher(result.out())
                .results()
                .flatMap(match -> Stream.of(match.group(1).split(",")))
                .toList();
    }

    /** Returns the topics that a result gives as the reason for its exit code, if they were changed or inherit too short a retention. */
    private List<String> causes(Console result) {
        JsonNode report = Operator.json(result);
        List<JsonNode> reasons = new ArrayList<>(List.of(
                report.path("error").path("message"), report.path("details").path("left behind")));
        Operator.elements(report.path("findings")).stream()
                .filter(finding -> finding.path("effect").asText().matches("BLOCKS|INCOMPLETE"))
                .forEach(reasons::add);
        Operator.elements(report.path("partitions")).stream()
                .filter(row -> !row.path("arrived").asText().equals("YES"))
                .forEach(reasons::add);
        Set<String> causes = new TreeSet<>(flow.changedAmong(reasons.toString()));
        causes.addAll(compactedBeyondTheFailover(report));
        flow.clients().inspect(flow.standby().cluster(), Map.of()).stream()
                .filter(damage -> damage.harm() == Harm.SHORTER_DEFAULT)
                .map(Damage::topic)
                .filter(reasons.toString()::contains)
                .forEach(causes::add);
        return List.copyOf(causes);
    }

    /** Returns the tables whose unreplicated records the former source has compacted, so that a truncation would lose older keys. */
    private List<String> compactedBeyondTheFailover(JsonNode report) {
        List<String> failed = Operator.elements(report.path("partitions")).stream()
                .filter(row -> CLEANED.matcher(row.path("reason").asText()).find())
                .map(row -> row.path("topic").asText())
                .toList();
        return IntStream.rangeClosed(1, AdminStep.TOPICS)
                .filter(number -> flow.scenario().topics().get(number) == AdminScenario.Purpose.TABLE)
                .mapToObj(flow.scenario()::topic)
                .filter(topic -> failed.contains(flow.standby().cluster().local(topic)))
                .toList();
    }

    /** The advice of CUT_TO_EMPTY. */
    private void overwrite(String topic) {
        flow.operator().run("start", "--topics", flow.standby().cluster().local(topic), "--overwrite-local");
    }

    /** The documented remedy for a mirror topic that is missing, damaged, or not that of the source. */
    private void replicateFromScratch(String topic) {
        if (flow.isMirrored()) {
            flow.stop(topic);
        }
        flow.standby().delete(topic);
        flow.standby().delete(Administrator.colliding(topic));
        if (flow.isMirrored() && flow.active().has(topic)) {
            flow.operator().run("start", "--topics", flow.standby().cluster().local(topic));
        }
        flow.repaired(topic);
    }

    private boolean hasMoved(String command, Console result) {
        boolean moved = result.exitCode() == 0
                || (result.exitCode() == PARTIAL_SUCCESS && !causes(result).isEmpty());
        if (!moved) {
            flow.history()
                    .violation("%s exits with %d without a cause, or despite its remedy: %s"
                            .formatted(command, result.exitCode(), Operator.json(result)));
        }
        return moved;
    }

    private static List<String> paired(Administrator oldSource, Administrator newSource) {
        return List.of(
                "--peer",
                oldSource.cluster().name(),
                "--source",
                newSource.cluster().bootstrapServers());
    }

    private static String[] words(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toArray(String[]::new);
    }
}
