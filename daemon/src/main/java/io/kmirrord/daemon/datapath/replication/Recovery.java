// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.replication.CopyState.Beginning;
import io.kmirrord.daemon.datapath.replication.CopyState.Ended;
import io.kmirrord.daemon.datapath.replication.CopyState.Head;
import io.kmirrord.daemon.datapath.replication.CopyState.Stage;
import io.kmirrord.daemon.datapath.replication.CopyState.Waiting;
import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Turns errors into steps. Pure. */
final class Recovery {
    private final Limits limits;

    Recovery(Limits limits) {
        this.limits = limits;
    }

    CopyStep refused(Head head, CopyEvent.Refused refusal, RandomGenerator random) {
        String what = refusal.operation() + " rejected, " + refusal.code() + ": " + refusal.message();
        return react(Reaction.to(refusal.code()), head, PartitionFailures.ofBridge(refusal.code(), what), random);
    }

    CopyStep unanswered(Head head, CopyEvent.Unanswered lost, RandomGenerator random) {
        String what = "no response to " + lost.operation() + ": " + lost.message();
        return react(Reaction.WAIT, head, new Failure(FailureCode.BRIDGE_UNAVAILABLE, what), random);
    }

    /** Handles all errors of the source except an offset out of range. */
    CopyStep sourceFailed(Head head, CopyEvent.SourceFailed failed, RandomGenerator random) {
        Reaction reaction = Reaction.to(failed.error());
        String what = "source broker " + head.source().brokerId() + ": " + failed.message();
        return react(
                reaction == Reaction.OFFSETS ? Reaction.REFRESH : reaction,
                head,
                new Failure(
                        PartitionFailures.ofSource(failed.error()), PartitionFailures.advised(failed.error(), what)),
                random);
    }

    /** Handles possible corruption, which is retried and then reported. */
    CopyStep doubt(Head head, FailureCode code, String what, RandomGenerator random) {
        return react(Reaction.DOUBT, head, new Failure(code, what), random);
    }

    /** Returns whether {@link #doubt} would retry. */
    boolean retriesDoubt(Head head) {
        return head.doubts() + 1 < limits.doubtfulAttempts();
    }

    CopyStep fail(Head head, FailureCode code, String what) {
        return end(head, new CopyReport.Failed(new Failure(code, what)), what);
    }

    CopyStep end(Head head, CopyReport report, String reason) {
        return CopyStep.move(new Ended(head.next()), reason, new CopyEffect.StopFetch(), new CopyEffect.Report(report));
    }

    /** Restarts immediately, abandoning a fetch in flight. */
    CopyStep beginAgain(Head given, String why) {
        Head head = given.next();
        return CopyStep.move(
                new Beginning(head, Stage.BEGIN, LogEnd.UNREAD),
                why,
                new CopyEffect.StopFetch(),
                new CopyEffect.Begin(head.attempt(), head.leaderEpoch(), head.highestSourceEpoch()));
    }

    private CopyStep react(Reaction reaction, Head head, Failure failure, RandomGenerator random) {
        Head failed = head.failed();
        String what = failure.detail();
        return switch (reaction) {
            case WAIT -> wait(failed, what, false, random);
            case REFRESH, OFFSETS -> wait(failed, what, true, random);
            case DOUBT -> doubted(head.doubted(), failure, random);
            case AGAIN ->
                failed.failures() == 1 ? beginAgain(failed, "restarting: " + what) : wait(failed, what, false, random);
            case FAIL -> fail(head, failure.code(), what);
        };
    }

    private CopyStep doubted(Head head, Failure failure, RandomGenerator random) {
        return head.doubts() >= limits.doubtfulAttempts()
                ? fail(head, failure.code(), failure.detail() + " (" + head.doubts() + " times in a row)")
                : wait(head, failure.detail(), true, random);
    }

    private CopyStep wait(Head head, String what, boolean refresh, RandomGenerator random) {
        long delayMs = limits.backoff().delay(head.failures(), random).toMillis();
        List<CopyEffect> effects = new ArrayList<>();
        effects.add(new CopyEffect.StopFetch());
        if (refresh) {
            effects.add(new CopyEffect.RefreshSource());
        }
        effects.add(new CopyEffect.Schedule(head.attempt(), delayMs));
        // The reason omits the delay, so that the same reason is logged and reported only once.
        return new CopyStep(new Waiting(head), effects, "retrying: " + what);
    }
}
