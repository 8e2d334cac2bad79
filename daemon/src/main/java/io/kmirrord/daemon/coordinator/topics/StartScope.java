// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The topics that a start request selects, by its own patterns or, if it has none, by the mirror's. The excludes of both take precedence.
 * Immutable.
 */
public final class StartScope {
    private final RecordValue.Mirror definition;
    private final List<String> includeTexts;
    private final List<String> excludeTexts;
    private final TopicPatterns includes;
    private final TopicPatterns excludes;
    private final boolean outright;

    private StartScope(
            RecordValue.Mirror definition, List<String> includeTexts, List<String> excludeTexts, boolean outright) {
        this.definition = definition;
        this.includeTexts = includeTexts;
        this.excludeTexts = excludeTexts;
        this.includes = TopicPatterns.parse(includeTexts);
        this.excludes = TopicPatterns.parse(excludeTexts);
        this.outright = outright;
    }

    /**
     * Reads the patterns of a request.
     *
     * @throws IllegalArgumentException naming an invalid pattern
     */
    static StartScope of(RecordValue.Mirror definition, DaemonRequest.StartRequest request) {
        boolean own = !request.includes().isEmpty();
        return new StartScope(
                definition,
                own ? request.includes() : definition.includes(),
                union(definition.excludes(), request.excludes()),
                own);
    }

    /**
     * Returns the scope of all topics that a mirror's definition matches, started or not.
     *
     * @throws IllegalArgumentException naming an invalid pattern
     */
    public static StartScope of(RecordValue.Mirror definition) {
        return new StartScope(definition, definition.includes(), definition.excludes(), false);
    }

    /**
     * Returns the scope of the topics that start automatically when they appear on the source.
     *
     * @throws IllegalArgumentException naming an invalid pattern
     */
    static StartScope followed(RecordValue.Mirror definition) {
        return new StartScope(definition, definition.started(), definition.excludes(), false);
    }

    /** Returns the patterns that are followed once a request is granted. If every topic was stopped, the earlier patterns are dropped. */
    static List<String> started(MirrorFacts facts, DaemonRequest.StartRequest request) {
        RecordValue.Mirror definition = facts.definition();
        List<String> requested = request.includes().isEmpty() ? definition.includes() : added(definition, request);
        return facts.isOver() ? requested : union(definition.started(), requested);
    }

    /** Returns the union of both lists, in order and without duplicates. */
    static List<String> union(List<String> one, List<String> two) {
        Set<String> all = new LinkedHashSet<>(one);
        all.addAll(two);
        return List.copyOf(all);
    }

    boolean isEmpty() {
        return includes.isEmpty();
    }

    /** Returns whether the patterns match a topic that is neither internal nor skipped as tooling. */
    public boolean means(String topic) {
        return (matches(topic) || follows(topic))
                && (!Editions.skipsAsTooling(definition, topic) || includeTexts.contains(topic));
    }

    /** A recovered topic follows its topic, except in a start of named topics, which must truncate no others. */
    private boolean follows(String topic) {
        return !outright
                && !excludes.matches(topic)
                && Names.ofRecovered(topic).filter(this::matches).isPresent();
    }

    /** Returns the patterns that a start adds to the definition. A recovered topic is not listed, because its owner will delete it. */
    static List<String> added(RecordValue.Mirror definition, DaemonRequest.StartRequest request) {
        TopicPatterns all = TopicPatterns.parse(union(definition.includes(), request.includes()));
        return request.includes().stream()
                .filter(text -> definition.includes().contains(text)
                        || Names.ofRecovered(text).filter(all::matches).isEmpty())
                .toList();
    }

    /** Returns the matching topics that are skipped as tooling. */
    List<String> tooling(SourceTopics source) {
        return source.topics().keySet().stream()
                .filter(topic -> matches(topic) && !means(topic))
                .toList();
    }

    /** Returns the source's topics that a pattern matches, and that are never mirrored because they start with two underscores. */
    List<String> leftBehind(SourceTopics source) {
        return source.leftBehind().stream()
                .filter(topic -> includes.matches(topic) && !excludes.matches(topic))
                .sorted()
                .toList();
    }

    /** Returns the report of one of the topics that are {@link #leftBehind}. */
    static Refusal leftBehind(String mirror, String topic) {
        return Refusal.topic(
                        RefusalCode.INTERNAL_TOPIC,
                        topic,
                        "is not mirrored, because it starts with '__' and has no known application's prefix")
                .advising(
                        "if an application needs it after a failover, have it use another name; otherwise run `mirrorctl config "
                                + mirror + " --add-exclude " + topic + "`");
    }

    /** Returns why a topic cannot start yet: daemons and storage bridges of 0.7.0 take it for an internal topic. */
    static @Nullable Refusal awaitsUpgrade(MirrorFacts facts, String topic) {
        String onSource =
                TopicNames.of(facts.definition().config()).source(topic).orElse(topic);
        return facts.upgraded() || !(Names.hasApplicationPrefix(topic) || Names.hasApplicationPrefix(onSource))
                ? null
                : Refusal.topic(
                                RefusalCode.INTERNAL_TOPIC,
                                topic,
                                "is not mirrored yet, because releases before " + Releases.CURRENT
                                        + " reject names that start with '__'")
                        .advising("upgrade every daemon and storage bridge of the destination, or exclude it");
    }

    boolean excludes(String topic) {
        return excludes.matches(topic);
    }

    private boolean matches(String topic) {
        return !Names.isInternal(topic) && includes.matches(topic) && !excludes.matches(topic);
    }

    /** Returns the matching topics, sorted by name. */
    public List<SourceTopic> topics(SourceTopics source) {
        List<SourceTopic> meant = new ArrayList<>();
        source.topics().values().forEach(topic -> {
            if (means(topic.name())) {
                meant.add(topic);
            }
        });
        meant.sort(Comparator.comparing(SourceTopic::name));
        return meant;
    }

    /** Returns why topics that are named explicitly, or that exist on the source and match, cannot be used. */
    Map<String, Refusal> missing(String mirror, SourceTopics source) {
        Map<String, Refusal> missing = new TreeMap<>();
        source.unavailable().forEach((topic, why) -> {
            if (means(topic)) {
                missing.put(
                        topic,
                        Refusal.about(
                                source.code(topic),
                                topic,
                                source.conflicts().getOrDefault(topic, new Clauses(why, ""))));
            }
        });
        for (String name : includes.literals()) {
            if (Names.isInternal(name)) {
                missing.put(
                        name,
                        Refusal.topic(
                                RefusalCode.INTERNAL_TOPIC,
                                name,
                                "is internal and cannot be mirrored; accepted: names that do not start with '__',"
                                        + " or that start with " + String.join(", ", Names.APPLICATION_PREFIXES)));
            } else if (excludes.matches(name)) {
                missing.put(
                        name,
                        Refusal.topic(RefusalCode.NO_TOPIC, name, "is excluded by " + excludeTexts)
                                .advising("remove the exclusion with `mirrorctl config " + mirror
                                        + " --remove-exclude PATTERN`"));
            } else if (source.copies().containsKey(name)) {
                missing.put(
                        name,
                        new Refusal(
                                RefusalCode.NO_TOPIC,
                                "topic '" + name + "': " + source.copies().get(name)));
            } else if (!source.topics().containsKey(name) && !missing.containsKey(name)) {
                missing.put(
                        name,
                        Refusal.topic(
                                        RefusalCode.NO_TOPIC,
                                        name,
                                        "does not exist on the source, or is hidden from the mirror")
                                .advising(Permission.ifHidden(name, TopicNames.of(definition.config()))));
            }
        }
        return missing;
    }

    /** Returns whether the request itself names a topic, rather than a pattern or the mirror's definition. */
    boolean namesOutright(String topic) {
        return outright && includes.literals().contains(topic);
    }

    @Override
    public String toString() {
        return includeTexts + (excludeTexts.isEmpty() ? "" : " without " + excludeTexts);
    }
}
