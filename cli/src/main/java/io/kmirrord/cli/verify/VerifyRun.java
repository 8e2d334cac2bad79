// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.LiveSource;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.survey.SurveyResult;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Has the daemons compare mirror partitions with the source. For one thread; blocks, and fails as {@link VerifyRequestPlan} does.
 *
 * @param rate bytes per second that each daemon reads; empty: the mirror's setting
 */
public record VerifyRun(Invocation call, TopicPatterns patterns, Optional<Long> rate) {
    public static final String DEFAULT_TIMEOUT = "10m";

    private static final Duration CONFIRMATION = Duration.ofSeconds(10);
    private static final long LEAST_RATE = 1_000;
    private static final long MOST_RATE = 1L << 40;

    /** Returns why a rate is invalid, to follow the name of its option; empty if it is valid. */
    public static Optional<String> rateProblem(long bytes) {
        return bytes < LEAST_RATE || bytes > MOST_RATE
                ? Optional.of(
                        bytes + " is out of range; accepted: " + LEAST_RATE + " to " + MOST_RATE + " bytes per second")
                : Optional.empty();
    }

    /** Returns the latest results, and starts nothing. */
    public VerifyReport status(Destination destination) {
        Verifications seen = destination.readToEnd(this::read);
        return VerifyReport.of(
                call.mirror(),
                seen.partitions(patterns, seen::requestedMs, here(destination, seen), call.heartbeats(destination)));
    }

    /** Requests a verification without waiting for it. */
    public void request(Destination destination) {
        send(destination, plan(destination));
    }

    /** Requests a verification, and returns its results. It continues after the timeout, and once a lost source is back. */
    public VerifyReport carryOut(Destination destination, Duration timeout) {
        VerifyRequestPlan plan = plan(destination);
        RecordKey request = send(destination, plan);
        List<VerifiedPartition> partitions = lostSource(destination, timeout)
                .map(why -> await(destination, plan, Duration.ZERO).stream()
                        .map(partition -> partition.blockedBy(why))
                        .toList())
                .orElseGet(() -> await(destination, plan, timeout));
        if (partitions.stream().allMatch(VerifiedPartition::isOver)) {
            destination.write(List.of(new StateRecord(request, null)));
        }
        return VerifyReport.of(call.mirror(), partitions);
    }

    /** Cancels all requested verifications of the mirror, and returns the result as a sentence. */
    public String stop(Destination destination) {
        long nowMs = call.clock().millis();
        List<StateRecord> requests =
                destination.readToEnd(view -> VerifyRequestPlan.withdrawn(view, call.mirror(), nowMs));
        destination.write(requests);
        return requests.isEmpty() ? "no verification is pending" : "cancelled; the results so far are kept";
    }

    /** The coordinator confirms the daemons' reports, because operators verify a source that has just been restored. */
    private Optional<String> lostSource(Destination destination, Duration timeout) {
        OptionalLong sinceMs = Snapshot.sourceAwaySinceMs(destination, call.mirror());
        boolean lost = sinceMs.isPresent()
                && new LiveSource(call)
                                .survey(destination, patterns, Collections.min(List.of(timeout, CONFIRMATION)))
                                .result()
                        instanceof SurveyResult.Unavailable unavailable
                && unavailable.cause() == SurveyResult.Cause.SOURCE_UNREACHABLE;
        return lost
                ? Optional.of("no response from the source since " + Durations.utc(sinceMs.getAsLong()))
                : Optional.empty();
    }

    private VerifyRequestPlan plan(Destination destination) {
        return new VerifyRequestPlan(call.mirror(), patterns, rate, call.daemonsNowMs(destination));
    }

    private RecordKey send(Destination destination, VerifyRequestPlan plan) {
        StateRecord request = destination.readToEnd(view -> plan.decide(view, call.stamp()));
        destination
                .read(view -> StateQuota.of(view, call.mirror(), plan.atMs()))
                .require();
        destination.write(List.of(request));
        return request.key();
    }

    private List<VerifiedPartition> await(Destination destination, VerifyRequestPlan plan, Duration wait) {
        ProgressLines progress = call.progress("verify " + call.mirror() + ": ");
        var waiter = new Waiter(
                destination,
                call.clock(),
                wait,
                true,
                progress,
                "verification continues in the background; run `mirrorctl verify " + call.mirror()
                        + " --status` to see its progress");
        var here = here(destination, destination.read(this::read));
        return waiter.until(
                () -> {
                    var partitions = destination
                            .read(this::read)
                            .partitions(plan.patterns(), topic -> plan.atMs(), here, call.heartbeats(destination));
                    var done = partitions.stream()
                            .filter(VerifiedPartition::isOver)
                            .count();
                    if (done < partitions.size()) {
                        progress.update(done + " of " + Plural.of(partitions.size(), "partition") + " compared"
                                + obstacle(partitions));
                    }
                    return partitions;
                },
                partitions -> partitions.stream().allMatch(VerifiedPartition::isOver));
    }

    private static String obstacle(List<VerifiedPartition> partitions) {
        return partitions.stream()
                .filter(one -> !one.isOver() && !one.reason().isEmpty())
                .findFirst()
                .map(one -> "; waiting for " + one.topic() + "-" + one.partition() + ": " + one.reason())
                .orElse("");
    }

    private Verifications read(StateView view) {
        return Verifications.of(view, call.mirror(), call.clock().millis());
    }

    private static Map<String, DestinationTopic> here(Destination destination, Verifications seen) {
        return destination.topics(seen.facts().topics().keySet());
    }
}
