// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import static io.kmirrord.it.crash.CrashPlan.after;
import static io.kmirrord.it.crash.CrashPlan.around;

import java.util.List;
import java.util.stream.Collectors;

/** The lifecycles of single-partition topics whose daemon crashes, at a different point for each topic. */
enum Life {
    /** Started for the first time, the source begins above 0. */
    FIRST_START(List.of(
            around("PREPARING/CheckingSource", "PersistState", "ReadSourcePosition"),
            around("PREPARING/Fencing", "PutFence"),
            around("PREPARING/Cutting", "PersistState", "PutFence", "RestartAt"),
            around("MIRRORING", "PersistState", "PutFence", "StartFetcher"))),
    /** Stopped, written to, started again. */
    LOCAL_WRITES(List.of(
            around("PREPARING/Describing", "DescribeLog"),
            around("PREPARING/RaisingEpoch", "PersistState", "RaiseEpoch"),
            around("PREPARING/CheckingSource", "ReadSourcePosition"),
            around("PREPARING/Asking", "AskSourceEpoch"),
            around("PREPARING/Confirming", "CompareTail"),
            around("PREPARING/Measuring", "MeasureCut"),
            around("PREPARING/Salvaging", "Salvage"),
            around("PREPARING/Cutting", "PersistState", "PutFence", "Truncate"),
            around("PREPARING/AwaitingBarrier", "AwaitBarrier"),
            around("PREPARING/ComparingTail", "CompareTail"))),
    /** Stopped when empty, written to, started with --overwrite-local. */
    OVERWRITTEN(List.of(List.of(
            after("PREPARING/Salvaging Salvage"),
            after("PREPARING/Cutting RestartAt"),
            after("PREPARING/AwaitingBarrier AwaitBarrier")))),
    /** Started while the source elects leaders. */
    LOW_EPOCH(List.of(around("PREPARING/RaisingEpoch", "RaiseEpoch"))),
    /** The source elects many leaders during a pause. */
    SOURCE_EPOCHS(List.of(around("EPOCH_FENCING", "PersistState", "StopFetcher", "RaiseEpoch"))),
    /** The source's leader epoch comes near. */
    HEADROOM(List.of(around("MIRRORING", "RaiseEpoch"))),
    /** The source forgets records during a pause. */
    GAP(List.of(List.of(after("PREPARING/CheckingSource StopFetcher")), around("PREPARING/Cutting", "ReportGap"))),
    /** The leader at the destination moves. */
    MOVED(List.of(around("UNKNOWN", "StopFetcher"))),
    /** Paused and resumed. */
    PAUSED(List.of(around("PAUSING", "PersistState", "StopFetcher"), around("PAUSED", "PersistState"))),
    /** Stopped with two transactions open. */
    STOPPED(List.of(
            around("STOPPING/REMOVING_FETCHER", "AnnounceState", "StopFetcher", "PutFence"),
            around("STOPPING/AWAITING_HIGH_WATERMARK", "AwaitHighWatermark"),
            around("STOPPING/RAISING_EPOCH", "AnnounceState", "RaiseEpoch"),
            around("STOPPING/REMOVING_FETCHER", "PersistState"),
            around("STOPPING/ABORTING", "AbortOpen"),
            around("STOPPING/MARKING", "PutMark"),
            around("STOPPING/OPENING", "PersistState", "OpenPartition"),
            around("STOPPED", "PersistState"))),
    /** A state log, stopped without the mark. */
    UNMARKED(List.of(
            around("STOPPING/MARKING", "PutMark"),
            List.of(after("STOPPING/OPENING PersistState"), after("STOPPING/OPENING OpenPartition")))),
    /** The same, written to, and stopped before its next start began. */
    STOPPED_AGAIN(List.of(around("STOPPING/FINDING_MARK", "FindMark"))),
    /** Stopped with an offset gap and an open transaction. */
    OFFSET_GAP(List.of(
            around("STOPPING/MARKING", "PutMark"),
            List.of(after("STOPPING/OPENING PersistState"), after("STOPPING/OPENING OpenPartition")))),
    /** Stopped with a rewind that reopens two transactions. */
    REWOUND(List.of(
            around("STOPPING/DESCRIBING", "DescribeLog"),
            around("STOPPING/SALVAGING", "Salvage"),
            around("STOPPING/TRUNCATING", "PersistState", "Truncate"),
            around("STOPPING/AWAITING_BARRIER", "AwaitBarrier"),
            around("STOPPING/RAISING_EPOCH", "PersistState"),
            around("STOPPING/ABORTING", "PersistState", "AbortOpen"),
            List.of(after("STOPPING/MARKING PutMark")),
            around("STOPPING/AWAITING_OPEN", "PersistState"),
            List.of(after("STOPPING/OPENING OpenPartition")))),
    /** Stopped with a rewind to the log start offset. */
    REWOUND_TO_EMPTY(List.of(List.of(after("STOPPING/TRUNCATING RestartAt")))),
    /** Started while the source's leader is away. */
    FAILED(List.of(around("FAILED", "PersistState", "StopFetcher", "ReportFailure", "ScheduleRetry"))),
    /** The source elects a leader that lacks records. */
    UNCLEAN(List.of(
            around("ULE_RECOVERY/Describing", "PersistState", "StopFetcher", "DescribeLog"),
            around("ULE_RECOVERY/Asking", "AskSourceEpoch"),
            around("ULE_RECOVERY/Confirming", "CompareTail"),
            around("ULE_RECOVERY/Measuring", "MeasureCut"),
            around("ULE_RECOVERY/Salvaging", "Salvage"),
            around("ULE_RECOVERY/Cutting", "PersistState", "PutFence", "Truncate"),
            around("ULE_RECOVERY/AwaitingBarrier", "AwaitBarrier"),
            around("ULE_RECOVERY/ComparingTail", "CompareTail")));

    private static final String SEPARATOR = "\n";

    private final String points;

    Life(List<List<String>> points) {
        this.points = points.stream().flatMap(List::stream).collect(Collectors.joining(SEPARATOR));
    }

    /** Returns the crash points. Each gets its own topic. */
    List<String> points() {
        return List.of(points.split(SEPARATOR, -1));
    }
}
