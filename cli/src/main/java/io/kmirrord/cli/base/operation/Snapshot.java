// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Collects the known state of mirrors at one moment. Stateless. */
public final class Snapshot {
    private Snapshot() {}

    /** Reads one mirror, or all if none is named. */
    public static List<MirrorReport> of(
            Destination destination, Optional<String> mirror, TopicPatterns patterns, Heartbeats heartbeats) {
        return observe(destination, mirror, patterns, heartbeats).stream()
                .map(seen -> MirrorReport.of(seen, wanted(patterns), seen.evidence(wanted(patterns))))
                .toList();
    }

    public static Predicate<String> wanted(TopicPatterns patterns) {
        return name -> patterns.isEmpty() || patterns.matches(name);
    }

    /** Reads one mirror, or all if none is named. */
    public static List<Observation> observe(
            Destination destination, Optional<String> mirror, TopicPatterns patterns, Heartbeats heartbeats) {
        var facts = destination.readToEnd(
                view -> MirrorSnapshot.of(view, mirror.map(List::of).orElseGet(view::mirrors)));
        var names = new TreeSet<String>();
        facts.forEach(each -> names.addAll(each.topics().keySet()));
        names.removeIf(wanted(patterns).negate());
        var topics = destination.topics(names);
        Map<String, Integer> minInSync = minInSync(destination, topics);
        Set<Integer> brokers = names.isEmpty() ? Set.of() : destination.brokers();
        var progress = destination.progress(mirror.orElse(null), wanted(patterns));
        return facts.stream()
                .map(each -> new Observation(each, progress, heartbeats, topics, minInSync, brokers))
                .toList();
    }

    /** Observes one mirror for an emergency: with the progress reports that are found within seconds. */
    public static Observation atHand(
            Destination destination, MirrorSnapshot facts, Predicate<String> wanted, Heartbeats heartbeats) {
        Map<String, DestinationTopic> topics = destination.topics(
                facts.topics().keySet().stream().filter(wanted).toList());
        return new Observation(
                facts,
                destination.progressAtHand(facts.mirror(), wanted),
                heartbeats,
                topics,
                minInSync(destination, topics),
                destination.brokers());
    }

    /** As {@link #atHand}, where a failed request must not prevent a change or hide its result: the topics are then unknown. */
    public static Observation despiteErrors(
            Invocation call,
            Destination destination,
            MirrorSnapshot facts,
            Predicate<String> wanted,
            Heartbeats heartbeats) {
        try {
            return atHand(destination, facts, wanted, heartbeats);
        } catch (CliException e) {
            call.note("warning: the destination's topics cannot be described: " + e.detail());
            Map<String, DestinationTopic> unknown = new TreeMap<>();
            facts.topics().keySet().forEach(name -> unknown.put(name, DestinationTopic.HIDDEN));
            return new Observation(
                    facts, destination.progressAtHand(facts.mirror(), wanted), heartbeats, unknown, Map.of(), Set.of());
        }
    }

    /** Returns the earliest time since which a daemon reports a mirror's source unreachable. The source may be back, or reach others. */
    public static OptionalLong sourceAwaySinceMs(Destination destination, String mirror) {
        return destination.progressAtHand(mirror, topic -> true).values().stream()
                .mapToLong(PartitionProgress::sourceAwaySinceMs)
                .filter(sinceMs -> sinceMs >= 0)
                .min();
    }

    /** With every replica in sync, no setting can put a partition below its minimum. */
    private static Map<String, Integer> minInSync(Destination destination, Map<String, DestinationTopic> topics) {
        return destination.minInSync(topics.entrySet().stream()
                .filter(topic -> topic.getValue().isUnderReplicated())
                .map(Map.Entry::getKey)
                .toList());
    }
}
