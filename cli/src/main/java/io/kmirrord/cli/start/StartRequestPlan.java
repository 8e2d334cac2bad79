// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.cli.mirror.PrefixedPatterns;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Topics to start, or confirmations for started topics that FAILED because they lacked one.
 *
 * @param includes empty: the patterns that the mirror has
 * @param confirmedLoss how many records that were written on the destination may be truncated
 * @param fromMs first record of topics that are not on the destination yet, as in the request
 * @param expiresMs until when a daemon may act on the request, wall clock
 */
public record StartRequestPlan(
        String mirror,
        TopicPatterns includes,
        TopicPatterns excludes,
        boolean overwriteLocal,
        boolean confirmCut,
        long confirmedLoss,
        long fromMs,
        long expiresMs,
        boolean replaceEmpty,
        boolean confirmConsumers,
        boolean acceptWiderAccess) {
    /** Failures whose remedy is --overwrite-local. */
    private static final Set<FailureCode> EMPTIED_BY_CONSENT = EnumSet.of(
            FailureCode.CUT_TO_EMPTY,
            FailureCode.LONG_PAUSE,
            FailureCode.SOURCE_LOST_DATA,
            FailureCode.SOURCE_UNSTABLE,
            FailureCode.TAIL_DIFFERS);

    /** Plans a start that restarts topics, for which wider access needs no consent. */
    public StartRequestPlan(
            String mirror,
            TopicPatterns includes,
            TopicPatterns excludes,
            boolean overwriteLocal,
            boolean confirmCut,
            long confirmedLoss,
            long fromMs,
            long expiresMs,
            boolean replaceEmpty,
            boolean confirmConsumers) {
        this(
                mirror,
                includes,
                excludes,
                overwriteLocal,
                confirmCut,
                confirmedLoss,
                fromMs,
                expiresMs,
                replaceEmpty,
                confirmConsumers,
                false);
    }

    /**
     * Records to write.
     *
     * @param request to wait for, empty if there is none
     * @param generation of the topics that start
     */
    public record Decision(Plan plan, Optional<RecordKey.Request> request, long generation) {}

    /**
     * Computes the decision. The daemon determines which topics exist on the source, and whether all nodes are ready.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, NO_PATTERNS, TOPIC_IN_OTHER_MIRROR, ALREADY_STARTED
     */
    public Decision decide(StateView view, Stamp stamp) {
        var facts = MirrorSnapshot.of(view, mirror);
        if (includes.isEmpty() && facts.definition().includes().isEmpty()) {
            throw CliError.NO_PATTERNS.with(mirror);
        }
        PrefixedPatterns.require(TopicNames.of(facts.definition().config()), includes.texts(), excludes.texts());
        refuseTopicsOfOthers(view);
        var consents = consents(facts);
        refuseSecondStart(facts, consents);
        var steps = new ArrayList<String>();
        var writes = new ArrayList<StateRecord>();
        var goals = new ArrayList<Goal>();
        for (var desired : consents) {
            steps.add("start " + desired.topic() + " again with" + consentText());
            writes.add(DesiredStatePlan.revision(
                    desired,
                    desired.state(),
                    overwriteLocal || desired.desired().overwriteLocal(),
                    confirmCut || desired.desired().confirmCut(),
                    // A partition that FAILED on its truncation is read-only, so it has no more records than it
                    // reported.
                    Map.of(),
                    StopDetails.rewind(desired),
                    desired.desired().offsetGap(),
                    stamp));
            goals.add(Goal.fresh(
                    desired.topic(), desired.generation(), desired.state(), facts.statesOf(desired.topicId())));
        }
        var generation = Math.max(stamp.nowMs(), view.highestGeneration(mirror) + 1);
        var requested = requested(consents);
        Optional<RecordKey.Request> request = Optional.empty();
        if (consents.isEmpty() || !requested.isEmpty()) {
            var key = new RecordKey.Request(mirror, stamp.operationId());
            request = Optional.of(key);
            steps.add("request the start of "
                    + (requested.isEmpty() ? "the topics that match the mirror's patterns" : Texts.some(requested)));
            writes.add(new StateRecord(
                    key,
                    new DaemonRequest.StartRequest(
                            requested,
                            excludes.texts(),
                            generation,
                            overwriteLocal,
                            confirmCut,
                            confirmedLoss,
                            fromMs,
                            expiresMs,
                            replaceEmpty,
                            confirmConsumers,
                            // The previous release needs no consent, and rejects the setting that stores it.
                            acceptWiderAccess && Releases.isUpgraded(view, stamp.nowMs()))));
            if (replaceEmpty) {
                steps.add("replace destination topics of the same names that were never written to");
            }
        }
        writes.add(0, stamp.operation(mirror, "start", includes.texts()));
        return new Decision(new Plan(steps, writes, goals, List.of()), request, generation);
    }

    /** Returns the stopped topics of the mirror that this start selects, sorted. */
    public List<String> stoppedTopics(StateView view) {
        return view.topics(mirror).values().stream()
                .filter(desired -> desired.state() == Desired.STOPPED)
                .map(StateView.DesiredTopic::topic)
                .filter(topic -> (includes.isEmpty() || includes.matches(topic)) && !excludes.matches(topic))
                .sorted()
                .toList();
    }

    /** Returns the failed partitions that {@code --overwrite-local} lets start from scratch. */
    public Set<TopicPartition> emptied(StateView view) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        Set<TopicPartition> emptied = new HashSet<>();
        consents(facts)
                .forEach(topic -> facts.statesOf(topic.topicId()).forEach((partition, state) -> {
                    Failure failure = state.failure();
                    if (overwriteLocal && failure != null && EMPTIED_BY_CONSENT.contains(failure.code())) {
                        emptied.add(new TopicPartition(topic.topic(), partition));
                    }
                }));
        return emptied;
    }

    private String consentText() {
        return (overwriteLocal ? " --overwrite-local" : "") + (confirmCut ? " --confirm-cut" : "");
    }

    /** Patterns are left to the daemon: they may match topics that this cluster does not know yet. */
    private void refuseTopicsOfOthers(StateView view) {
        for (var topic : includes.literals()) {
            for (var desired : view.desiredByMirrors(topic)) {
                if (!desired.mirror().equals(mirror) && desired.state() != Desired.STOPPED) {
                    throw CliError.TOPIC_IN_OTHER_MIRROR.with(topic, desired.mirror(), desired.state());
                }
            }
        }
    }

    /**
     * Returns the started topics whose FAILED partitions may continue with the operator's current confirmation. Only topics that the
     * command's names or patterns match count, so that the operator does not accept the loss of other logs unknowingly.
     */
    private List<StateView.DesiredTopic> consents(MirrorSnapshot facts) {
        return facts.topics().values().stream()
                .filter(desired -> desired.state() != Desired.STOPPED)
                .filter(desired -> includes.matches(desired.topic()) && !excludes.matches(desired.topic()))
                .filter(desired -> facts.statesOf(desired.topicId()).values().stream()
                        .anyMatch(state -> DesiredStatePlan.isFailed(desired, state) && consented(state.failure())))
                .toList();
    }

    private boolean consented(@Nullable Failure failure) {
        return failure != null
                && ((confirmCut && failure.code() == FailureCode.CUT_OVER_LIMIT)
                        || (overwriteLocal && EMPTIED_BY_CONSENT.contains(failure.code())));
    }

    private void refuseSecondStart(MirrorSnapshot facts, List<StateView.DesiredTopic> consents) {
        var started = includes.literals().stream()
                .filter(topic -> {
                    var desired = facts.topics().get(topic);
                    return desired != null && desired.state() != Desired.STOPPED && !consents.contains(desired);
                })
                .toList();
        if (!started.isEmpty()) {
            throw CliError.ALREADY_STARTED.with(mirror, Texts.some(started));
        }
    }

    /**
     * Returns the topics that remain to be requested. If there are confirmations, only named topics remain, because the others are already
     * started.
     */
    private List<String> requested(List<StateView.DesiredTopic> consents) {
        if (consents.isEmpty()) {
            return includes.texts();
        }
        return includes.literals().stream()
                .filter(topic ->
                        consents.stream().noneMatch(desired -> desired.topic().equals(topic)))
                .toList();
    }

    /** Returns {@link #fromMs} for earliest, latest or a past time; otherwise throws BAD_TIME. */
    public static long parseFrom(String from, long nowMs) {
        return switch (from) {
            case "earliest" -> DaemonRequest.StartRequest.EARLIEST;
            case "latest" -> DaemonRequest.StartRequest.LATEST;
            default -> Durations.past(from, nowMs);
        };
    }
}
