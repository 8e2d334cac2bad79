// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pairs each mirror with a reverse mirror of its own. Two mirrors that shared one would share its settings and patterns, and
 * could not be switched back separately. The pairs follow from the topics, so they need no stored link. Immutable.
 */
final class MirrorPairs {
    private static final int MAX_NAME = 100;

    private final Direction direction;
    private final Map<String, MirrorTopic> onActive;
    private final Map<String, MirrorTopic> onReturned;

    MirrorPairs(Direction direction) {
        this.direction = direction;
        this.onActive = direction.active().topicsFrom(direction.returned());
        this.onReturned = direction.returned().topicsFrom(direction.active());
    }

    /**
     * Returns the mirror on the returned cluster that reverses a mirror of the active one; empty if one has to be created.
     *
     * @param source the active cluster for the returned cluster's daemons
     * @param notes receives a note for each mirror that is not used although it had some of the topics
     * @throws CliException the error, if the topics belong to several mirrors
     */
    Optional<MirrorSnapshot> reverseOf(MirrorSnapshot forward, String source, CliError error, List<String> notes) {
        Side returned = direction.returned();
        List<MirrorTopic> known = reversed(direction.pending().stream());
        List<MirrorTopic> related = reversed(onActive.values().stream().filter(topic -> isOf(forward, topic)));
        Set<String> shared = sharedWithOthers(forward);
        Predicate<MirrorTopic> usable = topic -> !shared.contains(topic.mirror().mirror());
        Optional<MirrorSnapshot> found = single(
                        error, returned, Stream.concat(known.stream().filter(usable), direction.following().stream()))
                .or(() ->
                        related.stream().filter(usable).map(MirrorTopic::mirror).findFirst())
                .or(() -> unused(forward, source));
        known.stream()
                .filter(usable.negate())
                .filter(topic -> found.isEmpty())
                .map(topic -> topic.mirror().mirror())
                .distinct()
                .forEach(name -> notes.add("mirror " + name + " on " + returned.name()
                        + " also has topics of another mirror, so it stays stopped and its settings are not used"));
        return found;
    }

    /** Returns the one mirror of the topics, if there are any. */
    static Optional<MirrorSnapshot> single(CliError error, Side side, Stream<MirrorTopic> topics) {
        Map<String, MirrorSnapshot> mirrors = new TreeMap<>();
        topics.forEach(topic -> mirrors.put(topic.mirror().mirror(), topic.mirror()));
        if (mirrors.size() > 1) {
            throw error.withRemedy(
                    "select the topics of one mirror with --topics",
                    mirrors.keySet().iterator().next(),
                    "on " + side.name() + ", the topics belong to several mirrors: " + Texts.some(mirrors.keySet()));
        }
        return mirrors.values().stream().findFirst();
    }

    private List<MirrorTopic> reversed(Stream<MirrorTopic> topics) {
        return topics.map(topic -> topic.reverseIn(onReturned))
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isOf(MirrorSnapshot mirror, MirrorTopic topic) {
        return topic.mirror().mirror().equals(mirror.mirror());
    }

    /** Earlier releases merged the reverse mirrors. Such a mirror is abandoned once all its topics are stopped. */
    private Set<String> sharedWithOthers(MirrorSnapshot forward) {
        return reversed(onActive.values().stream().filter(topic -> !isOf(forward, topic))).stream()
                .map(MirrorTopic::mirror)
                .filter(mirror -> mirror.topics().values().stream().allMatch(one -> one.state() == Desired.STOPPED))
                .map(MirrorSnapshot::mirror)
                .collect(Collectors.toSet());
    }

    /** Returns a mirror without topics: the operator's, or that of an interrupted run for the same mirror. */
    private Optional<MirrorSnapshot> unused(MirrorSnapshot forward, String source) {
        List<MirrorSnapshot> empty = direction.returned().mirrors().stream()
                .filter(mirror -> mirror.topics().isEmpty())
                .filter(mirror -> direction.active().isSourceOf(mirror) || isUnstarted(mirror, source))
                .filter(mirror ->
                        mirror.topicNames().equals(forward.topicNames().reversed()))
                .toList();
        return Stream.concat(
                        empty.stream().filter(mirror -> selects(mirror, topic -> isOf(forward, topic))),
                        empty.stream().filter(mirror -> !selects(mirror, topic -> true)))
                .findFirst();
    }

    private boolean selects(MirrorSnapshot reverse, Predicate<MirrorTopic> among) {
        TopicPatterns includes = Patterns.parse(reverse.definition().includes());
        TopicPatterns excludes = Patterns.parse(reverse.definition().excludes());
        return onActive.values().stream()
                .filter(among)
                .map(MirrorTopic::sourceName)
                .anyMatch(topic -> includes.matches(topic) && !excludes.matches(topic));
    }

    /** A mirror learns the id of its source at its first start. */
    private static boolean isUnstarted(MirrorSnapshot mirror, String source) {
        RecordValue.Mirror definition = mirror.definition();
        return definition.sourceClusterId() == null
                && SourceSettings.name(definition.config()).equals(source);
    }

    /**
     * Returns the name for a new reverse mirror: the active cluster's name for its main mirror, and otherwise that name followed by the
     * mirror's name. ACLs and load balancers refer to the name in advance, so it must not depend on the order of the reversals.
     */
    String newName(MirrorSnapshot forward) {
        String cluster = direction.active().name();
        String longer = cluster + "-" + forward.mirror();
        boolean plain = isMain(forward) && direction.returned().mirror(cluster).isEmpty();
        if (plain) {
            return cluster;
        }
        return longer.length() <= MAX_NAME ? longer : "%.91s-%08x".formatted(longer, longer.hashCode());
    }

    /** The main mirror of a source is the one with its name, or else the oldest. */
    private boolean isMain(MirrorSnapshot forward) {
        Side source = direction.returned();
        Comparator<MirrorSnapshot> order = Comparator.comparing(
                        (MirrorSnapshot one) -> !one.mirror().equals(source.name()))
                .thenComparingLong(one -> one.definition().sinceGeneration())
                .thenComparing(MirrorSnapshot::mirror);
        return direction.active().mirrors().stream()
                .filter(source::isSourceOf)
                .noneMatch(other -> order.compare(other, forward) < 0);
    }

    /** Returns the patterns that only the returned cluster's other mirrors of the same topics have. */
    Set<String> patternsOfOthers(MirrorSnapshot forward, Optional<MirrorSnapshot> reverse) {
        Set<String> patterns = new HashSet<>();
        reversed(onActive.values().stream().filter(topic -> isOf(forward, topic))).stream()
                .map(MirrorTopic::mirror)
                .filter(mirror -> reverse.isPresent()
                        && !mirror.mirror().equals(reverse.get().mirror()))
                .forEach(mirror -> patterns.addAll(mirror.definition().includes()));
        reverse.ifPresent(own -> own.definition().includes().forEach(patterns::remove));
        return patterns;
    }

    /** Returns whether the returned cluster mirrors a topic of the active one already. */
    boolean isFollowed(String topic) {
        MirrorTopic own = onActive.get(topic);
        MirrorTopic reverse = own == null ? null : own.reverseIn(onReturned);
        return reverse != null && reverse.isFollowing();
    }

    /** Returns a mirror's topics, without those that now belong to another mirror of either cluster. */
    List<String> topicsOf(MirrorSnapshot forward, Optional<MirrorSnapshot> reverse) {
        TopicPatterns foreign = Patterns.parse(List.copyOf(patternsOfOthers(forward, reverse)));
        Set<String> own = new HashSet<>(direction.topics());
        reverse.ifPresent(mirror -> own.addAll(mirror.topics().keySet()));
        return onActive.values().stream()
                .filter(topic -> isOf(forward, topic))
                .filter(topic -> own.contains(topic.sourceName()) || !foreign.matches(topic.sourceName()))
                .map(MirrorTopic::name)
                .toList();
    }
}
