// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StartEffects;
import io.kmirrord.model.view.StartOutcome;
import io.kmirrord.statemachine.RefusalCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Accumulates the outcome of a start. Confined to one thread. */
final class StartReport {
    private final long generation;
    private final Set<String> started = new TreeSet<>();
    private final Set<String> skipped;
    private final Set<String> moved;
    private final List<String> tooling;
    private final List<String> leftBehind;
    private final Set<String> created = new TreeSet<>();
    private final Map<String, String> refused = new TreeMap<>();
    private final Map<String, String> dropped = new TreeMap<>();

    /** @param failed why topics of the plan are left out, by name */
    StartReport(DaemonRequest.StartRequest request, StartPlan plan, Map<String, String> failed) {
        generation = request.generation();
        moved = plan.moved();
        tooling = plan.tooling();
        leftBehind = plan.leftBehind();
        skipped = new TreeSet<>(plan.skipped());
        plan.refused().forEach((topic, refusal) -> refused.put(topic, refusal.text()));
        refused.putAll(failed);
        plan.start().stream()
                .map(SourceTopic::name)
                .filter(name -> !failed.containsKey(name))
                .forEach(started::add);
        plan.begun().stream().map(SourceTopic::name).forEach(started::add);
    }

    boolean nothingStarts() {
        return started.isEmpty();
    }

    /** Records the result of a topic creation. {@code why} is null on success. */
    void created(String topic, @Nullable String why) {
        if (why == null) {
            created.add(topic);
        } else {
            refused.put(topic, why);
        }
    }

    /** Records the configs that topics lose by their replacement. */
    void drops(Map<String, String> configs) {
        dropped.putAll(configs);
    }

    /** Records that the destination's topic of this name, if any, stays as it is. */
    void lost(String topic, String why) {
        dropped.remove(topic);
        refused.put(topic, why);
    }

    /** Returns whether a requested topic can be mirrored now or may appear later. */
    boolean done() {
        return (started.isEmpty() && (refused.isEmpty() || !skipped.isEmpty()))
                || started.stream().anyMatch(topic -> !refused.containsKey(topic));
    }

    String message() {
        if (started.isEmpty() && refused.isEmpty()) {
            String now = skipped.isEmpty()
                    ? "no topic matches yet"
                    : Plural.of(skipped.size(), "matching topic was", "matching topics were") + " already started";
            return now + "; the patterns are saved, and matching topics start automatically when they appear"
                    + omissions();
        }
        StringBuilder text = new StringBuilder();
        text.append(Plural.of(started.size(), "topic"))
                .append(" starting in generation ")
                .append(generation);
        if (!created.isEmpty()) {
            text.append(", ").append(created.size()).append(" created");
        }
        if (!skipped.isEmpty()) {
            text.append("; ").append(skipped.size()).append(" already started");
        }
        return text + omissions() + droppedConfigs() + refusals();
    }

    /** Returns the message of a dry run. */
    String preview() {
        return "would start "
                + (started.isEmpty() ? "no topic yet" : NameList.of(started).stored()) + omissions() + droppedConfigs()
                + refusals();
    }

    private String omissions() {
        return (moved.isEmpty()
                        ? ""
                        : "; skipped, because the destination has taken them over: "
                                + NameList.of(moved).stored()
                                + " (only if their applications use the source, start them with --topics)")
                + (tooling.isEmpty()
                        ? ""
                        : "; skipped, because they belong to tools of the source cluster: "
                                + NameList.of(tooling).stored() + " (to mirror them, name them in --topics)")
                + (leftBehind.isEmpty()
                        ? ""
                        : "; never mirrored, because they start with '__': "
                                + NameList.of(leftBehind).stored());
    }

    private String droppedConfigs() {
        return dropped.isEmpty()
                ? ""
                : "; warning: --replace-empty drops the configs of "
                        + NameList.of(dropped.entrySet().stream()
                                        .map(topic -> topic.getKey() + " (" + topic.getValue() + ")")
                                        .toList())
                                .stored()
                        + "; to keep one, set it on the source topic";
    }

    private String refusals() {
        return refused.isEmpty()
                ? ""
                : "; " + refused.size() + " cannot be mirrored: "
                        + refused.values().stream().limit(NameList.MOST).collect(Collectors.joining(". "));
    }

    NameList refused() {
        return NameList.of(refused.keySet());
    }

    /** Returns the details of the outcome. */
    Map<String, String> details(String retention, StartEffects effects) {
        StartOutcome response = new StartOutcome(
                OptionalLong.of(generation),
                NameList.of(started),
                NameList.of(skipped),
                NameList.of(created),
                refused(),
                NameList.of(moved),
                retention,
                effects);
        return done()
                ? response.details()
                : new Rejection(RefusalCode.NOT_CREATED.name(), response.details()).details();
    }
}
