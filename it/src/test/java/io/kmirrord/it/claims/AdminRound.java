// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.List;

/** Plays the scenario of a seed with another administrator on a mirror of its own, and removes it afterwards. Not thread-safe. */
final class AdminRound {
    private static final int TIMEOUT = 6;

    private final AdminScenario scenario;
    private final Testbed testbed;
    private final History history;
    private final AdminFlow flow;

    AdminRound(AdminScenario scenario, Testbed testbed, History history) {
        this.scenario = scenario;
        this.testbed = testbed;
        this.history = history;
        this.flow = new AdminFlow(scenario, testbed, history);
    }

    void play() {
        history.add(scenario.toString());
        testbed.configure(scenario.clusters());
        start();
        for (AdminStep step : scenario.script()) {
            history.add(step.toString());
            if (!perform(step)) {
                break;
            }
        }
        history.add("removing the mirrors");
        testbed.clear(scenario.mirror(), history);
    }

    private void start() {
        for (int number = 0; number < AdminStep.TOPICS; number++) {
            flow.active()
                    .create(
                            scenario.topic(number),
                            1 + number % 2,
                            scenario.topics().get(number).configs());
        }
        flow.write(topic -> true, List.of(Option.OLD_AGE));
        String pattern = flow.standby().cluster().local(scenario.mirror() + ".").replace(".", "\\.") + ".*";
        FirstStart.start(flow.operator(), testbed, scenario.options()::contains, pattern, "earliest");
        // Kafka expires and compacts whole segments, so the old records must be replicated on their own.
        new Audit(flow).settle();
        flow.write(topic -> true, List.of(Duration.ZERO));
    }

    /** Returns whether the history can continue. */
    private boolean perform(AdminStep step) {
        String topic = scenario.topic(step.topic());

        switch (step.kind()) {
            case DELETE, CREATE, WIDEN, CONFIGURE, RESET_CONFIGS, COLLIDE -> flow.change(step, false);
            case RETIRE -> retire(topic);
            case WRITE -> flow.write(topic::equals, AdminFlow.OLD_AND_NEW);
            case KILL_DAEMON -> daemon().kill();
            case SETTLE -> {
                restartDaemon();
                new Audit(flow).settle();
            }
            case FAILOVER, PROMOTE, SWITCHOVER, FAILBACK -> {
                restartDaemon();
                return move(step);
            }
        }
        return true;
    }

    private boolean move(AdminStep step) {
        AdminMoves moves = new AdminMoves(flow, new Faults(testbed), step);
        return switch (step.kind()) {
            case FAILOVER -> moves.failover();
            case PROMOTE -> moves.promote();
            case SWITCHOVER -> moves.switchover();
            case FAILBACK -> moves.failback();
            default -> throw new IllegalArgumentException(step + " is not a move");
        };
    }

    private DaemonProcess daemon() {
        Site standby = flow.standby().site();
        return standby.daemons().beside(standby.cluster().brokers().get(0).id());
    }

    /** A switchover is rightly rejected until the new process has written a heartbeat. */
    private void restartDaemon() {
        if (!daemon().isAlive()) {
            daemon().start();
            if (!Patience.until(
                    Patience.RECOVERY,
                    () -> flow.operator().run("check").exitCode() != TIMEOUT
                            && !flow.operator()
                                    .describe()
                                    .findValuesAsText("code")
                                    .contains("DAEMON_DOWN"))) {
                history.violation("the restarted daemon stays down");
            }
        }
    }

    private void retire(String topic) {
        flow.delete(flow.active(), topic);
        if (flow.isMirrored()) {
            restartDaemon();
            flow.stop(topic);
        }
        flow.delete(flow.standby(), topic);
    }
}
