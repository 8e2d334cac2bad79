// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.function.Function;

/** Event handlers of the two states that make the log a prefix of the source's: jobs 3 to 6, see {@link Aligner}. */
interface AligningCells extends LedCells, Aligner.Owner {
    /** Passes an event to the aligner; rejects it while another job is in progress. */
    Step align(Event event, Function<Aligner, Step> job);

    @Override
    default Step logDescribed(Event.LogDescribed event) {
        return align(event, aligner -> aligner.logDescribed(event));
    }

    @Override
    default Step epochAnswered(Event.EpochAnswered event) {
        return align(event, aligner -> aligner.epochAnswered(event));
    }

    @Override
    default Step cutMeasured(Event.CutMeasured event) {
        return align(event, aligner -> aligner.cutMeasured(event));
    }

    @Override
    default Step salvaged(Event.Salvaged event) {
        return align(event, aligner -> aligner.salvaged(event));
    }

    @Override
    default Step cutDone(Event.CutDone event) {
        return align(event, aligner -> aligner.cutDone(event));
    }

    @Override
    default Step barrierReached(Event.BarrierReached event) {
        return align(event, aligner -> aligner.barrierReached(event));
    }

    @Override
    default Step tailCompared(Event.TailCompared event) {
        return align(event, aligner -> aligner.tailCompared(event));
    }
}
