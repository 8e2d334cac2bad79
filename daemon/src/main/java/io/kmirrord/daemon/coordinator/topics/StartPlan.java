// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.DaemonRequest.StartRequest;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plan for a request to start topics. Immutable; {@link #of} is pure.
 *
 * @param start topics that get a desired state
 * @param begun topics that already have this request's desired state, from a predecessor that died before writing the outcome
 * @param skipped topics that are already mirrored
 * @param refused topics that cannot be mirrored, with the reason
 * @param create those of {@code start} and {@code begun} that the destination lacks
 * @param moved topics that stay stopped, see {@link MovedTopics}
 * @param tooling topics that a pattern matches and that are mirrored only by name
 * @param leftBehind see {@link StartScope#leftBehind}
 */
record StartPlan(
        List<SourceTopic> start,
        List<SourceTopic> begun,
        List<String> skipped,
        Map<String, Refusal> refused,
        List<SourceTopic> create,
        Set<String> moved,
        List<String> tooling,
        List<String> leftBehind) {

    StartPlan {
        start = List.copyOf(start);
        begun = List.copyOf(begun);
        skipped = List.copyOf(skipped);
        create = List.copyOf(create);
        moved = Set.copyOf(moved);
        tooling = List.copyOf(tooling);
        leftBehind = List.copyOf(leftBehind);
    }

    /** A plan or a rejection; exactly one is not null. */
    record Decision(@Nullable StartPlan plan, @Nullable Refusal refusal) {}

    /**
     * @param scope the topics that the request matches or names explicitly
     * @param destination the destination's topics, at least those that {@code scope} matches
     * @param unfit the destination topics that cannot be started, with the reason
     */
    static Decision of(
            MirrorFacts facts,
            StartRequest request,
            StartScope scope,
            SourceTopics source,
            Map<String, DestinationAccess.Topic> destination,
            Map<String, Refusal> unfit,
            Set<String> moved) {
        String known = facts.definition().sourceClusterId();
        if (known != null && !known.equals(source.clusterId())) {
            return refuse(
                    RefusalCode.SOURCE_OTHER_CLUSTER,
                    "the source reports cluster id " + source.clusterId() + ", but mirror '" + facts.mirror()
                            + "' was created for " + known + "; correct " + SourceSettings.WHERE
                            + ", or create another mirror");
        }
        List<SourceTopic> start = new ArrayList<>();
        List<SourceTopic> begun = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        Map<String, Refusal> refused = new TreeMap<>(scope.missing(facts.mirror(), source));
        for (SourceTopic topic : scope.topics(source)) {
            if (moved.contains(topic.name())) {
                continue;
            }
            DesiredTopic own = facts.own().get(topic.name());
            Refusal first = TopicCheck.of(facts, topic, destination.get(topic.name()));
            Refusal refusal = first == null ? unfit.get(topic.name()) : first;
            if (own != null && own.desired().generation() == request.generation()) {
                begun.add(topic);
            } else if (own != null && own.desired().state() != Desired.STOPPED) {
                skipped.add(topic.name());
                if (scope.namesOutright(topic.name())) {
                    refused.put(topic.name(), secondStart(topic.name(), own));
                }
            } else if (own != null && own.desired().generation() > request.generation()) {
                refused.put(topic.name(), overtaken(topic.name(), own, request));
            } else if (refusal != null) {
                refused.put(topic.name(), refusal);
            } else {
                start.add(topic);
            }
        }
        Refusal outright = outright(scope, refused);
        if (outright != null) {
            return new Decision(null, outright);
        }
        boolean nothing = start.isEmpty() && begun.isEmpty() && moved.isEmpty();
        if (nothing && !waitsForTopics(facts, request, skipped, refused)) {
            return new Decision(null, nothing(scope, skipped, refused));
        }
        List<SourceTopic> create = new ArrayList<>(start);
        begun.stream().filter(topic -> isDesired(facts, topic)).forEach(create::add);
        create.removeIf(topic -> destination.containsKey(topic.name()));
        return new Decision(
                new StartPlan(
                        start, begun, skipped, refused, create, moved, scope.tooling(source), scope.leftBehind(source)),
                null);
    }

    /** Patterns that match nothing yet, or nothing new, are kept for discovery: see KIP-1279, 10.2. */
    private static boolean waitsForTopics(
            MirrorFacts facts, StartRequest request, List<String> skipped, Map<String, Refusal> refused) {
        boolean followsMore = !facts.definition().started().containsAll(StartScope.started(facts, request));
        return !facts.isOver() && (skipped.isEmpty() ? refused.isEmpty() : followsMore);
    }

    private static boolean isDesired(MirrorFacts facts, SourceTopic topic) {
        DesiredTopic own = facts.own().get(topic.name());
        return own != null && own.desired().state() != Desired.STOPPED;
    }

    private static Decision refuse(RefusalCode code, String text) {
        return new Decision(null, new Refusal(code, text));
    }

    private static Refusal secondStart(String topic, DesiredTopic own) {
        return new Refusal(
                RefusalCode.SECOND_START,
                "topic '" + topic + "' was already started in generation "
                        + own.desired().generation() + ", and its desired state is "
                        + own.desired().state()
                        + "; to start a new generation, stop it first; if it is paused, resume it");
    }

    private static Refusal overtaken(String topic, DesiredTopic own, StartRequest request) {
        return new Refusal(
                RefusalCode.GENERATION_OVERTAKEN,
                "topic '" + topic + "' is now in generation " + own.desired().generation()
                        + ", but the request is for generation " + request.generation() + "; retry the start");
    }

    /** Returns the rejection of the whole request, or null. Topics that an operator names start together or not at all. */
    private static @Nullable Refusal outright(StartScope scope, Map<String, Refusal> refused) {
        List<Refusal> named = refused.entrySet().stream()
                .filter(entry -> scope.namesOutright(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        return named.isEmpty() ? null : new Refusal(named.get(0).code(), texts(named));
    }

    private static Refusal nothing(StartScope scope, List<String> skipped, Map<String, Refusal> refused) {
        if (refused.isEmpty() && !skipped.isEmpty()) {
            return new Refusal(
                    RefusalCode.SECOND_START,
                    Plural.of(skipped.size(), "matching topic was", "matching topics were") + " already started: "
                            + NameList.of(skipped).stored() + "; to start a new generation of a topic, stop it first");
        }
        return refused.isEmpty()
                ? new Refusal(
                        RefusalCode.NO_TOPIC,
                        "no topic on the source matches " + scope
                                + ", and a mirror whose topics are all stopped does not wait for new topics; retry when a"
                                + " matching topic exists")
                : new Refusal(refused.values().iterator().next().code(), texts(refused.values()));
    }

    private static String texts(Collection<Refusal> refusals) {
        return new LinkedHashSet<>(refusals)
                .stream().limit(NameList.MOST).map(Refusal::text).collect(Collectors.joining(". "));
    }
}
