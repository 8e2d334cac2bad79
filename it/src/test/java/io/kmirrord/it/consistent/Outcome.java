// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * The result of one round.
 *
 * @param verdicts of both applications; empty after a rejection
 * @param daemonKilled whether a daemon was killed before the failover command returned
 */
record Outcome(Scenario scenario, Mode.Response failover, boolean daemonKilled, List<Verdict> verdicts, Loss loss) {
    /** The classification of a round. */
    enum Result {
        CORRECT,
        WRONG,
        /** Consistent only because the failover discarded all output of an application. */
        EMPTY,
        /** Consistent, but beyond {@link Loss#boundMs}. */
        LOST_TOO_MUCH,
        REFUSED
    }

    Result result() {
        if (failover.refused()) {
            return Result.REFUSED;
        }
        if (!verdicts.stream().allMatch(Verdict::isCorrect)) {
            return Result.WRONG;
        }
        if (loss.measuredMs() > boundMs()) {
            return Result.LOST_TOO_MUCH;
        }
        return verdicts.stream().allMatch(verdict -> verdict.survivors() > 0) ? Result.CORRECT : Result.EMPTY;
    }

    private long boundMs() {
        return loss.boundMs(scenario, failover.confirmed());
    }

    boolean isAcceptable() {
        return result() == Result.CORRECT;
    }

    @Override
    public String toString() {
        OptionalLong reported = failover.extraLossMs();
        return String.format(
                Locale.ROOT,
                "%s%s %s%s extraLossMs=%s %s boundMs=%d command=%.1fs %s",
                scenario,
                scenario.daemonKill() && !daemonKilled ? "(missed)" : "",
                result(),
                failover.confirmed() ? "(confirmed)" : "",
                reported.isPresent() ? Long.toString(reported.getAsLong()) : "-",
                loss,
                boundMs(),
                failover.elapsed().toMillis() / 1000.0,
                failover.refused() ? failover.message() : verdicts);
    }
}
