// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Removes the source topics that cannot be created on the destination under the mirror's name for them. A cluster has each topic id once,
 * and partitions are found by id: a desired state with the id of a topic of another name would point at that topic's records. Mirrors
 * without a prefix are checked too, because the source can have a prefixed mirror topic. Stateless.
 */
public final class NameConflicts {
    private NameConflicts() {}

    /**
     * Like {@link #without}, for the topics that the mirror matches and does not have yet.
     *
     * @param meant whether the mirror's patterns match a topic
     */
    public static SourceTopics withoutNew(
            MirrorCalls calls, MirrorFacts facts, SourceTopics source, Predicate<String> meant) {
        return without(calls, facts, source, topic -> !facts.own().containsKey(topic) && meant.test(topic));
    }

    /** Like {@link #withoutNew}, but keeps the conflicting topics, whose records a comparison must count as missing. */
    public static SourceTopics withoutCopies(
            MirrorCalls calls, MirrorFacts facts, SourceTopics source, Predicate<String> meant) {
        Map<String, String> copies = withoutNew(calls, facts, source, meant).copies();
        Map<String, SourceTopic> topics = new HashMap<>(source.topics());
        topics.keySet().removeAll(copies.keySet());
        return new SourceTopics(
                source.clusterId(),
                topics,
                source.unavailable(),
                source.notAllowed(),
                Map.of(),
                copies,
                source.leftBehind());
    }

    /**
     * Checks some topics. Blocks, and lists the destination's topics, only if the source has one of them.
     *
     * @throws NoAnswerException if the destination's topics cannot be listed
     */
    public static SourceTopics without(
            MirrorCalls calls, MirrorFacts facts, SourceTopics source, Predicate<String> checked) {
        List<SourceTopic> candidates = source.topics().values().stream()
                .filter(topic -> checked.test(topic.name()))
                .toList();
        if (candidates.isEmpty()) {
            return source;
        }
        Map<UUID, String> existing = Calls.explained(
                "cannot list the destination's topics", calls.parts().destination()::topicNames);
        Map<String, String> unfollowed = unfollowed(calls, facts, candidates, existing);
        return without(source, candidates, TopicNames.of(facts.definition().config()), existing, unfollowed);
    }

    /** Returns why recovered topics stay on the source, by name. */
    private static Map<String, String> unfollowed(
            MirrorCalls calls, MirrorFacts facts, List<SourceTopic> candidates, Map<UUID, String> existing) {
        Set<String> names = candidates.stream()
                .filter(topic -> facts.isFollower(topic.name()) && !existing.containsKey(topic.id()))
                .map(SourceTopic::name)
                .collect(Collectors.toSet());
        Map<String, String> unfollowed = new HashMap<>();
        if (names.isEmpty()) {
            return unfollowed;
        }
        DestinationAccess.Described here = calls.parts().destination().describe(names);
        here.topics()
                .keySet()
                .forEach(name -> unfollowed.put(
                        name, "the destination has another topic of that name, which is never replaced"));
        here.unreadable()
                .keySet()
                .forEach(name -> unfollowed.put(name, "the daemons lack permissions for it on the destination"));
        if (!facts.upgraded()) {
            names.forEach(name -> unfollowed.putIfAbsent(name, "the destination's upgrade is not complete"));
        }
        if (unfollowed.size() < names.size()) {
            // The source's bridges must hold it in a switchover.
            List<RecordValue.Heartbeat> bridges =
                    new ArrayList<>(await(() -> calls.parts().topic().read(StateView::heartbeats))
                            .values());
            calls.parts()
                    .source()
                    .site(calls.mirror())
                    .ifPresent(site -> bridges.addAll(site.heartbeats().values()));
            bridges.stream()
                    .filter(one -> Releases.isRecent(one, calls.nowMs()))
                    .flatMap(one -> one.bridge().rejected(names).stream())
                    .forEach(name -> unfollowed.putIfAbsent(name, "the topics.allowed of a storage bridge lacks it"));
        }
        return unfollowed;
    }

    private static SourceTopics without(
            SourceTopics source,
            List<SourceTopic> candidates,
            TopicNames names,
            Map<UUID, String> existing,
            Map<String, String> unfollowed) {
        Map<String, String> byMetricName = new HashMap<>();
        if (names.hasPrefix()) {
            existing.values().forEach(name -> byMetricName.put(metricName(name), name));
        }
        Map<String, SourceTopic> topics = new HashMap<>(source.topics());
        Map<String, Clauses> conflicts = new HashMap<>();
        Map<String, String> copies = new HashMap<>();
        for (SourceTopic topic : candidates) {
            String name = topic.name();
            String atSource = names.source(name).orElse(name);
            String sameId = existing.getOrDefault(topic.id(), name);
            String colliding = byMetricName.getOrDefault(metricName(name), name);
            if (unfollowed.containsKey(name)) {
                copies.put(name, "this recovered topic stays on the source, because " + unfollowed.get(name));
            } else if (!sameId.equals(name) && isPrefixed(atSource, sameId)) {
                copies.put(name, copy(atSource, sameId));
            } else if (!sameId.equals(name)) {
                conflicts.put(
                        name,
                        new Clauses(
                                "the destination already has this topic, with the same topic id, as '" + sameId
                                        + "', and a cluster can have only one copy of a topic",
                                "exclude it, or delete '" + sameId + "' if its records are not needed"));
            } else if (!colliding.equals(name)) {
                conflicts.put(
                        name,
                        new Clauses(
                                "its name collides with the destination's topic '" + colliding
                                        + "', because Kafka does not distinguish '.' from '_'",
                                "exclude it, or mirror it with another prefix"));
            } else if (!Names.isTopic(name)) {
                conflicts.put(
                        name,
                        new Clauses(
                                "with " + names.text() + ", its name on the destination has " + name.length()
                                        + " characters; accepted: 1 to 249, but not . or ..",
                                "exclude it, or mirror it with another prefix"));
            } else {
                continue;
            }
            topics.remove(name);
        }
        Map<String, String> unavailable = new HashMap<>(source.unavailable());
        conflicts.forEach((name, why) -> unavailable.put(name, why.joined()));
        return new SourceTopics(
                source.clusterId(), topics, unavailable, source.notAllowed(), conflicts, copies, source.leftBehind());
    }

    private static boolean isPrefixed(String name, String original) {
        return name.length() > original.length() && name.endsWith(original);
    }

    private static String copy(String atSource, String original) {
        return "the source topic '" + atSource + "' is a copy of the destination's topic '" + original
                + "'; to replicate it back, use `mirrorctl failback`, or start '" + original + "' in a mirror with "
                + new TopicNames(atSource.substring(0, atSource.length() - original.length()), "").text();
    }

    private static String metricName(String topic) {
        return topic.replace('.', '_');
    }
}
