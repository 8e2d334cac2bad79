// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.function.Function;

/** Event handlers of the two states that make the log a prefix of the source's: jobs 3 to 6, see {@link Aligner}. */
interface AligningCells extends LedCells, Aligner.Owner {
    /** Passes an event to the aligner; rejects it while another job is in progress. */
    Step align(Event event, Function<Aligner, Step> job);

    @Override
    default Step on(Event event) {
        return switch (event) {
            case Event.LogDescribed it -> align(it, aligner -> aligner.logDescribed(it));
            case Event.EpochAnswered it -> align(it, aligner -> aligner.epochAnswered(it));
            case Event.CutMeasured it -> align(it, aligner -> aligner.cutMeasured(it));
            case Event.Salvaged it -> align(it, aligner -> aligner.salvaged(it));
            case Event.CutDone it -> align(it, aligner -> aligner.cutDone(it));
            case Event.BarrierReached it -> align(it, aligner -> aligner.barrierReached(it));
            case Event.TailCompared it -> align(it, aligner -> aligner.tailCompared(it));
            default -> LedCells.super.on(event);
        };
    }
}
