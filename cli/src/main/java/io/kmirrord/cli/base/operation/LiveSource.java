// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.codec.SurveyCodec;
import io.kmirrord.model.survey.SurveyResult;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PromotionOutlook;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads live source offsets through the mirror's coordinator, because mirrorctl cannot reach the source. For one thread. */
public record LiveSource(Invocation call) {
    /** The coordinator's response. */
    public record Response(SurveyResult result, PromotionOutlook promotion) {
        Response(SurveyResult.Unavailable why) {
            this(why, PromotionOutlook.NONE);
        }
    }

    /**
     * Has the coordinator run discovery and read the offsets. A missing response is a result, not an error.
     *
     * @param patterns empty: all topics that the mirror has or matches
     * @param timeout for the response
     */
    public Response survey(Destination destination, TopicPatterns patterns, Duration timeout) {
        try {
            Optional<SurveyResult.Unavailable> unserved = unserved(destination);
            return unserved.isPresent()
                    ? new Response(unserved.get())
                    : call.awaiting(
                            "the source's offsets, from the coordinator of mirror " + call.mirror(),
                            () -> request(destination, patterns, timeout));
        } catch (CliException e) {
            return new Response(new SurveyResult.Unavailable(
                    SurveyResult.Cause.REJECTED, "the request for the source's offsets failed: " + e.detail()));
        }
    }

    /** Returns why a request would get no response; empty if the coordinator is running. */
    public Optional<SurveyResult.Unavailable> unserved(Destination destination) {
        int node = destination.coordinatorNode(call.mirror());
        String problem = node == DestinationTopic.NO_LEADER
                ? "its partition of the state topic has no leader"
                : call.heartbeats(destination).problem(node);
        return problem.isEmpty()
                ? Optional.empty()
                : Optional.of(new SurveyResult.Unavailable(
                        SurveyResult.Cause.NO_COORDINATOR, "the mirror has no coordinator: " + problem));
    }

    private Response request(Destination destination, TopicPatterns patterns, Duration timeout) {
        return new Requests(call, destination, call.mirror(), timeout)
                .call(
                        expiresMs -> new DaemonRequest.SurveyRequest(patterns.texts(), expiresMs),
                        Requests.Cleanup.PARTS,
                        "nothing was changed",
                        (key, outcome) -> new Response(
                                destination.read(view -> result(view, key, outcome)), PromotionOutlook.of(outcome)))
                .orElseGet(() -> new Response(new SurveyResult.Unavailable(
                        SurveyResult.Cause.NO_RESPONSE,
                        "the mirror's coordinator did not report the source's offsets within "
                                + Durations.text(timeout.toMillis()))));
    }

    private static SurveyResult result(StateView view, RecordKey.Request key, RecordValue.Outcome outcome) {
        if (!outcome.done()) {
            return ComparisonCode.UNREACHABLE.isOf(outcome)
                    ? new SurveyResult.Unavailable(
                            SurveyResult.Cause.SOURCE_UNREACHABLE, "the source is unreachable: " + outcome.message())
                    : new SurveyResult.Unavailable(SurveyResult.Cause.REJECTED, outcome.message());
        }
        try {
            List<String> lines = OutcomeParts.join(
                    outcome,
                    part -> view.get(
                            new RecordKey.RequestOutcome(key.mirror(), OutcomeParts.id(key.requestId(), part))));
            return new SurveyCodec().decode(lines, outcome.atMs());
        } catch (IllegalArgumentException e) {
            return new SurveyResult.Unavailable(
                    SurveyResult.Cause.NO_RESPONSE, "the coordinator's response cannot be read: " + e.getMessage());
        }
    }
}
