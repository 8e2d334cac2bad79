// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Has the daemons compare mirror partitions with the source. For one thread; blocks, and fails as {@link VerifyRequestPlan} does.
 *
 * @param rate bytes per second that each daemon reads; empty: the mirror's setting
 */
public record VerifyRun(Invocation call, TopicPatterns patterns, Optional<Long> rate) {
    public static final String DEFAULT_TIMEOUT = "10m";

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

    /** Requests a verification, and returns its results. It continues after the timeout. */
    public VerifyReport carryOut(Destination destination, Duration timeout) {
        VerifyRequestPlan plan = plan(destination);
        RecordKey request = send(destination, plan);
        List<VerifiedPartition> partitions = await(destination, plan, timeout);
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
                        progress.update(done + " of " + Plural.of(partitions.size(), "partition") + " compared");
                    }
                    return partitions;
                },
                partitions -> partitions.stream().allMatch(VerifiedPartition::isOver));
    }

    private Verifications read(StateView view) {
        return Verifications.of(view, call.mirror(), call.clock().millis());
    }

    private static Map<String, DestinationTopic> here(Destination destination, Verifications seen) {
        return destination.topics(seen.facts().topics().keySet());
    }
}
