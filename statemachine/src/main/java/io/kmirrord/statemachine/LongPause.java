// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;

/**
 * Handles tombstones that the source removed before they were replicated, because a pause, an outage or a catch-up outlasted their
 * retention (hazards.md#missed-tombstones). No record from that offset on has been appended yet.
 */
public final class LongPause {
    private LongPause() {}

    /**
     * Returns the failure that describes the missed tombstones.
     *
     * @param offset from which the source removed unreplicated records
     * @param lastMs the lowest {@code delete.retention.ms} on the source since the last contact
     */
    public static Failure failure(Memory memory, long offset, long lastMs, long nowMs) {
        String since = (nowMs - Math.abs(memory.contactMs())) / 1_000 + " s ago";
        String why = memory.contactMs() < 0
                ? "replication started " + since
                        + " and has not caught up with the source yet; raise delete.retention.ms on the source, which was as low as "
                        + lastMs + ", and only then replicate from scratch"
                : "the partition was last caught up with the source " + since + "; delete.retention.ms was as low as "
                        + lastMs + " on the source, and raising it restores no tombstone";
        return new Failure(
                FailureCode.LONG_PAUSE,
                "the source deleted records from offset " + offset
                        + " before they were replicated, possibly including tombstones for keys that still exist on the"
                        + " destination: " + why);
    }

    /** Returns a replicating state with its exact time of contact, which is otherwise recorded only every 15 minutes. A pause or stop then records it. */
    public static PartitionState caughtUpAt(PartitionState state, long levelMs) {
        return state instanceof PartitionState.Mirroring mirroring
                        && mirroring.core().memory().contactMs() > 0
                        && levelMs > mirroring.core().memory().contactMs()
                ? mirroring.with(
                        mirroring.core().withMemory(mirroring.core().memory().withContactMs(levelMs)))
                : state;
    }

    static Step found(PartitionState.Mirroring state, Failure failure, Now now) {
        Core core = state.core();
        Memory memory = core.memory();
        // If replication never caught up, a new attempt from scratch would take just as long, so only an operator may
        // request it.
        boolean byItself = core.settings().onLongPause() == Settings.OnLongPause.FULL_COPY && memory.contactMs() > 0;
        if (!byItself && !memory.mayStartOver() && !isRequested(core)) {
            return Entry.failed(state, failure, now);
        }
        return copyAnew(core, failure, now);
    }

    /** Starts replication from scratch; the operator's consent is valid once. */
    static Step copyAnew(Core core, Failure failure, Now now) {
        Memory anew = core.memory()
                .withContactMs(Memory.BEGINS_ANEW)
                .withFailedRevision(core.desired().revision());
        return Entry.preparing(core.withMemory(anew), now, "copied anew, as " + failure.detail())
                // Previously fetched batches are still being appended.
                .after(List.of(new Effect.StopFetcher(core.effectId())));
    }

    /** Returns whether an operator agreed to overwrite this log after it had failed. */
    static boolean isRequested(Core core) {
        int failed = core.memory().failedRevision();
        return core.desired().overwriteLocal() && failed >= 0 && core.desired().revision() > failed;
    }
}
