// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.facts.Reason;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.PartitionProgress;
import org.jspecify.annotations.Nullable;

/**
 * State of a mirror partition. Immutable. Unknown values are null. Offsets are the last known.
 *
 * @param sourceOffset high watermark on the source
 * @param destinationOffset log end offset on the destination
 * @param lag records
 * @param lagBytes the lag in bytes, estimated from the mean size of the most recently replicated records
 * @param lagMs time since the mirror partition last had all of the source's records; grows while the source is unreachable or the daemon is
 *     down
 * @param writtenPerSecond records written on the source, over the last few minutes
 * @param copiedPerSecond records replicated, over the same period
 * @param sourceAwaySince in UTC, when the source last responded to the daemon; null while it responds
 * @param gaps records that the source deleted before they were replicated; null if there are none
 * @param heldSince in UTC, when the mirror partition stopped following the source's log start offset, because the source retains much less
 * @param leader node id on the destination
 * @param since in UTC, when the state was entered
 * @param reason why it is not in its desired state; empty if it is
 * @param note an additional message from the daemon
 * @param generation of the state
 * @param leaderEpoch of the state
 * @param lastMirrorEpoch from STOPPING on
 * @param lastMirrorOffset from STOPPING on
 * @param markOffset of the last mark, null if the stop wrote none
 * @param offsetGap that the stop left, null if it left none
 * @param certainty of {@code lag}
 * @param asOf in UTC, the time of {@code sourceOffset} and {@code lag}
 * @param sourceConfirmed whether the source has recently confirmed {@code sourceOffset}
 */
public record PartitionReport(
        int partition,
        String state,
        @Nullable Long sourceOffset,
        @Nullable Long destinationOffset,
        @Nullable Long lag,
        @Nullable Long lagBytes,
        @Nullable Long lagMs,
        @Nullable Long writtenPerSecond,
        @Nullable Long copiedPerSecond,
        @Nullable String sourceAwaySince,
        @Nullable Gaps gaps,
        @Nullable String heldSince,
        @Nullable Integer leader,
        @Nullable String since,
        String reason,
        @Nullable String note,
        @Nullable String job,
        @Nullable Long generation,
        @Nullable Integer leaderEpoch,
        @Nullable Integer lastMirrorEpoch,
        @Nullable Long lastMirrorOffset,
        @Nullable Integer stopEpoch,
        @Nullable Long markOffset,
        @Nullable Long offsetGap,
        @Nullable FailureReport failure,
        Quantity.Certainty certainty,
        @Nullable String asOf,
        boolean sourceConfirmed,
        @JsonIgnore Rates rates,
        @JsonIgnore boolean deleted) {

    static PartitionReport of(
            Observation seen, StateView.DesiredTopic desired, PartitionEvidence evidence, int maxAttempts) {
        int partition = evidence.partition();
        Recorded state = seen.facts().statesOf(desired.topicId()).get(partition);
        PartitionProgress progress = seen.report(desired, partition);
        var position = state == null ? null : state.position();
        var gaps = state == null ? Gaps.NONE : state.memory().gaps();
        Figure figure = Figure.of(Loss.lag(evidence));
        Long lag = figure.offsets();
        Rates rates = Rates.of(progress, evidence.source());
        // A deleted partition has no leader that could replace its last state and offset.
        boolean outdated = evidence.local().deleted();
        return new PartitionReport(
                partition,
                (state == null || (outdated && state.state() != StateName.FAILED) ? StateName.UNKNOWN : state.state())
                        .name(),
                known(evidence.source().offset()),
                outdated ? null : known(evidence.local().end()),
                lag,
                lag == null
                        ? null
                        : bytes(lag, progress == null ? -1 : progress.activity().recordBytes()),
                known(evidence.lagMs()),
                rounded(rates.written()),
                rounded(rates.copied()),
                progress == null || progress.sourceAwaySinceMs() < 0
                        ? null
                        : Durations.utc(progress.sourceAwaySinceMs()),
                gaps.count() == 0 ? null : gaps,
                state == null || state.memory().heldSinceMs() == 0
                        ? null
                        : Durations.utc(state.memory().heldSinceMs()),
                leader(seen.topics().get(desired.topic()), partition),
                state == null ? null : Durations.utc(state.sinceMs()),
                evidence.local().obstacle(),
                progress == null || progress.note().isEmpty() ? null : progress.note(),
                state == null || state.job().isEmpty() ? null : state.job(),
                state == null ? null : state.id().generation(),
                state == null ? null : state.id().leaderEpoch(),
                position == null ? null : position.lme(),
                position == null ? null : known(position.lmo()),
                state == null || state.stopEpoch() < 0 ? null : Integer.valueOf(state.stopEpoch()),
                state == null || state.isUnmarked() ? null : known(state.mark()),
                state == null || state.memory().offsetGaps().own() == 0
                        ? null
                        : known(state.memory().offsetGaps().own()),
                state == null ? null : FailureReport.of(desired.mirror(), state, maxAttempts),
                figure.certainty(),
                figure.asOf(),
                evidence.source().isCurrent(),
                rates,
                Reason.isDeleted(desired, state != null, seen.topics().get(desired.topic())));
    }

    private static @Nullable Long bytes(long records, double bytesPerRecord) {
        return records == 0 ? Long.valueOf(0) : rounded(bytesPerRecord < 0 ? bytesPerRecord : records * bytesPerRecord);
    }

    public static @Nullable Long rounded(double value) {
        return value < 0 ? null : Math.round(value);
    }

    /** Returns whether nothing is left to do or report for a partition with this desired state. */
    boolean isAsDesired(String desired) {
        return failure == null && reason.isEmpty() && state.equals(desired);
    }

    boolean isFailed() {
        return failure != null || deleted;
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }

    private static @Nullable Integer leader(@Nullable DestinationTopic topic, int partition) {
        if (topic == null || partition >= topic.leaders().size()) {
            return null;
        }
        var leader = topic.leaders().get(partition);
        return leader == DestinationTopic.NO_LEADER ? null : leader;
    }
}
