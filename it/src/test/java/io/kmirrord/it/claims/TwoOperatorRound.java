// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.Standing.State;
import io.kmirrord.it.claims.TwoOperatorScenario.Task;
import io.kmirrord.it.claims.TwoOperatorScenario.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Plays the scenario of a seed with a second operator, and removes its mirrors afterwards. The first operator follows the runbooks whatever
 * the second one has done, so any command may be rejected. In the end, the documented commands must restore a standby. Not thread-safe.
 */
final class TwoOperatorRound implements AutoCloseable {
    private static final int REPAIRS = 5;
    private static final Duration CATCH_UP = Duration.ofSeconds(20);

    private final TwoOperatorScenario scenario;
    private final Testbed testbed;
    private final History history;
    private final Operator operator;
    private final Production production;
    private final Shell shell;
    private final Faults faults;

    TwoOperatorRound(TwoOperatorScenario scenario, Testbed testbed, History history) {
        this.scenario = scenario;
        this.testbed = testbed;
        this.history = history;
        this.operator = new Operator(testbed.namedClusters(), "east", scenario.mirror(), history);
        this.production = new Production(scenario, testbed, operator);
        this.shell = new Shell(operator, production, scenario.topics());
        this.faults = new Faults(testbed);
    }

    void play() {
        history.add(scenario.toString());
        production.createTopics();
        FirstStart.start(operator, testbed, _ -> false, scenario.pattern(), "earliest");
        production.resume("the first start");
        scenario.script().forEach(this::perform);
        history.add("restoring the standby");
        faults.repair();
        production.resume("the repair");
        scenario.topics().forEach(this::restoreStandby);
        for (String cluster : List.of("west", "east")) {
            for (String mirror : shell.mirrors(cluster)) {
                if (scenario.replays()) {
                    // Further advice could take the standby away again.
                    shell.run(replay(cluster, mirror));
                }
                shell.run(Shell.on(cluster, "salvage prune " + mirror + " --older-than 1ms"));
            }
        }
        production.checkConservation();
        production.close();
        testbed.clear(scenario.mirror(), history);
    }

    private void perform(Turn turn) {
        history.add(turn.toString());
        List<Intervention> pending = new ArrayList<>(turn.interventions());
        Predicate<String> listener = _ -> {
            if (turn.meanwhile() && pending.size() == turn.interventions().size()) {
                intervene(pending.removeFirst());
            }
            return false;
        };
        perform(turn.task(), listener);
        pending.forEach(this::intervene);
        production.transact();
    }

    /** The first operator looks at the first topic for the roles of the clusters. */
    private void perform(Task task, Predicate<String> listener) {
        String topic = scenario.topics().getFirst();
        String active = production.active(topic);
        String standby = Production.other(active);
        String mirror = mirror(standby, topic);
        Consumer<String> onStandby = line -> shell.run(Shell.on(standby, line.formatted(mirror)), false, listener);
        switch (task) {
            case DISASTER -> {
                // The topics fall behind by different amounts, which tears a transaction.
                onStandby.accept("pause %s --topics " + topic);
                production.transact();
                if (active.equals("west")) {
                    faults.cutOffSource();
                }
                production.resume("the disaster");
            }
            case FAILOVER ->
                Consents.give(
                        more -> shell.run(List.of(Consents.with(Shell.on(standby, "failover " + mirror), more))),
                        _ -> {});
            case REPAIR -> faults.repair();
            case FAILBACK -> failback(active, mirror(active, topic), "", listener);
            case REPLAY -> shell.runAndFollow(replay(standby, mirror), _ -> false, 0);
            case SWITCHOVER -> onStandby.accept("switchover %s");
            case PROMOTE -> onStandby.accept("promote %s --quiet-period 1s");
            case DRILL -> onStandby.accept("failover %s --drill");
            case END_DRILL -> onStandby.accept("end-drill %s");
        }
    }

    private String mirror(String cluster, String topic) {
        String mirror = production.standing(cluster, topic).mirror();
        return mirror.isEmpty() ? scenario.mirror() : mirror;
    }

    /** Returns whether it has succeeded. */
    private boolean failback(String active, String mirror, String options, Predicate<String> listener) {
        List<String> line = Shell.on(active, "failback " + mirror + " --active " + active + options);
        List<String> plan = Shell.on(active, "plan failback " + mirror + " --active " + active + options);
        return shell.run(shell.failback(plan, shell.run(plan)).orElse(line), false, listener)
                .filter(result -> result.exitCode() == 0)
                .isPresent();
    }

    private static List<String> replay(String cluster, String mirror) {
        return Shell.on(cluster, "salvage replay " + mirror + " --peer " + Production.other(cluster));
    }

    private void intervene(Intervention intervention) {
        history.add("the second operator: " + intervention);
        String topic = scenario.topics().getLast();
        String active = production.active(topic);
        String cluster = intervention.onActive() ? active : Production.other(active);
        // A former source knows the failover by the other cluster's name for the mirror.
        List<String> mirrors = shell.mirrors(
                intervention.command() == Intervention.Command.REOPEN ? Production.other(cluster) : cluster);
        List<String> words = Shell.on(
                cluster,
                intervention
                        .command()
                        .line
                        .replace(
                                "MIRROR",
                                mirrors.isEmpty()
                                        ? scenario.mirror()
                                        : mirrors.get(intervention.choice() % mirrors.size()))
                        .replace("PEER", Production.other(cluster))
                        .replace("PATTERN", scenario.pattern()));
        AtomicInteger texts = new AtomicInteger();
        shell.runAndFollow(
                intervention.oneTopic() ? history.advice().adding(words, "--topics", topic) : words,
                text -> !text.isBlank() && texts.incrementAndGet() == intervention.cancelAt(),
                intervention.choice());
    }

    private void restoreStandby(String topic) {
        for (int attempt = 0; attempt < REPAIRS; attempt++) {
            if (production.hasStandby(topic)) {
                return;
            }
            repair(topic, attempt);
            if (production
                                    .standing(Production.other(production.active(topic)), topic)
                                    .state()
                            == State.FOLLOWING
                    && !production.mayBeClosed(topic)
                    && Patience.until(CATCH_UP, () -> production.hasStandby(topic))) {
                return;
            }
        }
        throw new AssertionError("No documented command gives " + topic + " a standby again");
    }

    private void repair(String topic, int attempt) {
        String active = production.active(topic);
        String standby = Production.other(active);
        Standing standing = production.standing(standby, topic);
        String selection = standing.mirror() + " --topics " + topic;
        if (production.mayBeClosed(topic)) {
            shell.run(Shell.on(standby, "switchover " + standing.mirror() + (attempt % 2 == 0 ? " --abort" : "")));
        } else if (standing.state() == State.DRILL) {
            shell.run(Shell.on(standby, "end-drill " + selection + " --overwrite-local"));
        } else if (standing.state() == State.FOLLOWING && attempt == 0) {
            shell.run(Shell.on(standby, "resume " + selection));
        } else if (standing.state() == State.FOLLOWING
                || production.standing(active, topic).state() != State.STOPPED
                || !failback(active, mirror(active, topic), " --overwrite-local --topics " + topic, _ -> false)) {
            String mirror = standing.mirror();
            if (mirror.isEmpty()) {
                mirror = "restored";
                shell.run(Shell.on(standby, "create restored --source " + active + " --topics " + scenario.pattern()));
            }
            shell.run(Shell.on(
                    standby,
                    Intervention.Command.START_INSISTING.line.replace("MIRROR", mirror) + " --topics " + topic));
        }
    }

    @Override
    public void close() {
        production.close();
    }
}
