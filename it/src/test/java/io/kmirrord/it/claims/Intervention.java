// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A command of the second operator, who does not know what the first one is doing. Immutable.
 *
 * @param onActive whether it runs on the cluster that the applications use, or on the other one
 * @param oneTopic whether it selects only the second topic, if it can select topics
 * @param cancelAt the progress text at which it is killed, counted from 1; 0 if it runs to its end
 * @param choice not negative; selects the mirror, and the advice that is followed
 */
record Intervention(Command command, boolean onActive, boolean oneTopic, int cancelAt, int choice) {
    /** MIRROR is one of the cluster's mirrors, PEER the other cluster, and the weight the relative frequency. */
    enum Command {
        START(8, "start MIRROR"),
        /** On the active cluster, this gives up its records on purpose. */
        START_INSISTING(3, "start MIRROR --confirm-loss 1000000000000 --confirm-cut --overwrite-local"),
        STOP(8, "stop MIRROR"),
        FAILOVER(5, "failover MIRROR"),
        FAILOVER_INSISTING(3, "failover MIRROR --accept SOURCE_RUNNING"),
        DRILL(5, "failover MIRROR --drill"),
        END_DRILL(4, "end-drill MIRROR"),
        PROMOTE(3, "promote MIRROR --quiet-period 1s"),
        SWITCHOVER(5, "switchover MIRROR"),
        ABORT(2, "switchover MIRROR --abort"),
        FAILBACK(6, "failback MIRROR"),
        REOPEN(3, "reopen MIRROR"),
        PAUSE(2, "pause MIRROR"),
        RESUME(2, "resume MIRROR"),
        RECOVER(1, "recover MIRROR"),
        SYNC(1, "sync MIRROR"),
        CREATE(3, "create another --source PEER --topics PATTERN"),
        CONFIG(1, "config MIRROR --set groups.sync.interval.ms=2000"),
        DELETE(4, "delete MIRROR"),
        RPO_SET(1, "rpo set MIRROR --max 1h"),
        RPO_RELEASE(1, "rpo release MIRROR"),
        REPLAY(3, "salvage replay MIRROR --peer PEER"),
        PRUNE(4, "salvage prune MIRROR --older-than 1ms"),
        SALVAGES(1, "salvage list MIRROR"),
        LIST(1, "list"),
        DESCRIBE(3, "describe MIRROR"),
        LAG(1, "lag MIRROR"),
        HISTORY(1, "history MIRROR"),
        CHECK(1, "check MIRROR"),
        DIFF(1, "diff MIRROR"),
        VERIFY(1, "verify MIRROR"),
        PLAN_FAILOVER(1, "plan failover MIRROR"),
        PLAN_PROMOTE(1, "plan promote MIRROR"),
        PLAN_SWITCHOVER(1, "plan switchover MIRROR"),
        PLAN_FAILBACK(3, "plan failback MIRROR");

        private final int weight;
        final String line;

        Command(int weight, String line) {
            this.weight = weight;
            this.line = line;
        }
    }

    private static final List<Command> WEIGHTED = Stream.of(Command.values())
            .flatMap(command -> Collections.nCopies(command.weight, command).stream())
            .toList();

    static Intervention of(SplittableRandom random) {
        return new Intervention(
                Scenario.any(random, WEIGHTED),
                random.nextBoolean(),
                random.nextInt(5) == 0,
                random.nextInt(4) == 0 ? random.nextInt(1, 6) : 0,
                random.nextInt(1_000));
    }

    @Override
    public String toString() {
        return command
                + (onActive ? " on the active" : " on the standby")
                + (oneTopic ? " for one topic" : "")
                + (cancelAt > 0 ? " cancelled at " + cancelAt : "");
    }
}
