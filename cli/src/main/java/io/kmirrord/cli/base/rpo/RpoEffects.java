// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The effects of RPO limits on the other commands. Pure; to be called on the view's thread. */
public final class RpoEffects {
    /** Key among a stop's details: the topics that have a limit, but no bound on their loss. */
    public static final String UNPROVEN = "RPO limit not proven";

    private static final String UNTIL_STOP = ", until the failover";
    private static final int MOST_NAMED = 5;

    private RpoEffects() {}

    /** Returns the key among a report's details whose value lists the topics with a limit. It is never rounded. */
    public static String key(long maxMs) {
        return "RPO limit " + maxMs / 1_000 + " s";
    }

    /** Returns the records that store limits, by topic, with or without a proof. */
    public static List<StateRecord> records(String mirror, Map<String, RpoLimit> limits, boolean proven) {
        return limits.entrySet().stream()
                .map(one -> new StateRecord(
                        new RecordKey.RpoLimit(mirror, one.getKey()),
                        one.getValue().withProven(proven)))
                .toList();
    }

    /** Returns the destination's record of a source's limit, without a proof. */
    public static RpoLimit record(StateView.DesiredTopic topic, Limit limit, long discontinuities) {
        return new RpoLimit(
                Objects.requireNonNull(topic.topicId()),
                topic.generation(),
                limit.attempt(),
                limit.maxMs(),
                discontinuities,
                false,
                limit.terms().releaseAfterMs(),
                false,
                limit.terms().pending());
    }

    /**
     * Rejects a command that would end confirmations while the applications stay on the source.
     *
     * @throws io.kmirrord.cli.base.io.CliException RPO_LIMITED
     */
    public static void requireNone(StateView view, String mirror, Collection<String> topics, String action) {
        limited(view, mirror, topics).ifPresent(names -> {
            throw CliError.RPO_LIMITED
                    .with(action, mirror, names)
                    .selecting(selection(view, mirror, topics, UnaryOperator.identity()));
        });
    }

    /** Returns the warning for a stop of topics, if one of them has a limit. */
    public static Optional<String> closing(StateView view, String mirror, Collection<String> topics) {
        Map<String, RpoLimit> reopening = view.rpoLimits(mirror);
        reopening.values().removeIf(limit -> limit.releaseAfterMs() == 0);
        Optional<String> closed = limited(
                        view,
                        mirror,
                        topics.stream()
                                .filter(topic -> !reopening.containsKey(topic))
                                .toList())
                .map(names -> "a source that enforces the RPO limit of " + names
                        + " rejects writes once that time has passed after the stop, until a failback. Only if the applications stay on the source, run "
                        + forcedRelease(view, mirror, topics, "SOURCE"));
        Optional<String> open = limited(
                        view,
                        mirror,
                        topics.stream().filter(reopening::containsKey).toList())
                .map(names -> "warning: the source does not stay closed, because the RPO limit of " + names
                        + " has --release-after; block its clients until the failback");
        return Stream.concat(closed.stream(), open.stream()).reduce((one, two) -> one + "; " + two);
    }

    /** Returns the command that releases the limits of these topics, and no others, on the named source alone. */
    public static String forcedRelease(StateView view, String mirror, Collection<String> topics, String source) {
        return "`mirrorctl --cluster " + source + " rpo release " + mirror
                + Commands.topics(selection(view, mirror, topics, MirrorSnapshot.of(view, mirror)::sourceName))
                + " --force`";
    }

    /** Returns the names that select the limits of these topics; none if the mirror has no other limit. */
    private static List<String> selection(
            StateView view, String mirror, Collection<String> topics, UnaryOperator<String> naming) {
        Set<String> limited = view.rpoLimits(mirror).keySet();
        return Set.copyOf(topics).containsAll(limited)
                ? List.of()
                : Commands.only(
                        topics.stream().filter(limited::contains).map(naming).toList());
    }

    /** Returns the warning for a switchover or failback of topics, if one of them had a limit. */
    public static Optional<String> reversed(
            StateView view, String mirror, Collection<String> topics, String cluster, String reverse) {
        return limited(view, mirror, topics)
                .map(names -> "warning: the RPO limit of " + names
                        + " does not protect the new direction; to set one, run `mirrorctl --cluster " + cluster
                        + " rpo set " + reverse + "` with --topics and --max");
    }

    /**
     * Returns the bounds of a stop.
     *
     * @param incomplete the topics with a partition that is not known to have stopped, or whose limit may have been released
     */
    public static List<RpoBound> bounds(StateView view, String mirror, Set<String> topics, Set<String> incomplete) {
        Map<String, String> lapsed = RpoEvidence.lapsed(view, mirror);
        return view.rpoLimits(mirror).entrySet().stream()
                .filter(one -> topics.contains(one.getKey()))
                .map(one -> new RpoBound(
                        one.getKey(),
                        one.getValue().maxMs(),
                        !lapsed.containsKey(one.getKey()) && !incomplete.contains(one.getKey()),
                        one.getValue().releaseAfterMs() > 0,
                        isRewound(view, mirror, one.getValue().topicId())))
                .toList();
    }

    /** Returns the details of a report that state bounds. */
    public static Map<String, String> details(List<RpoBound> bounds) {
        return bounds.stream()
                .collect(Collectors.groupingBy(
                        one -> one.proven()
                                ? key(one.maxMs())
                                        + (one.untilFailover() ? UNTIL_STOP : "")
                                        + (one.plusTruncation() ? ", plus the truncation" : "")
                                : UNPROVEN,
                        TreeMap::new,
                        Collectors.mapping(RpoBound::topic, Collectors.joining(","))));
    }

    private static boolean isRewound(StateView view, String mirror, UUID topicId) {
        return Stream.iterate(0, number -> number + 1)
                .map(number -> view.partition(new PartitionId(mirror, topicId, number)))
                .takeWhile(Optional::isPresent)
                .anyMatch(state -> state.orElseThrow().memory().cuts().rewind() != null);
    }

    /** Returns the meaning of {@link #details}, with the conditions that the destination cannot check. */
    public static List<String> conditions(List<RpoBound> bounds) {
        Stream<String> meanings = bounds.stream()
                .filter(RpoBound::proven)
                .map(RpoBound::maxMs)
                .sorted()
                .map(
                        maxMs -> maxMs == 0
                                ? "if the source still enforced the RPO limit of 0, every acknowledged record was replicated"
                                : "if the source still enforced the RPO limit, it accepted the unreplicated records of each partition within that time; aborted transactions are additional");
        List<String> notes = new ArrayList<>(meanings.distinct().toList());
        if (!notes.isEmpty()) {
            notes.add(
                    "the bound does not hold after a forced release that could not tell this cluster, a source leader without the storage bridge, a recreated source topic,"
                            + " a restore or unclean election on either cluster, or a source restart with clocks that were set back");
        }
        if (bounds.stream().anyMatch(bound -> bound.proven() && bound.untilFailover())) {
            notes.add(
                    "no automatic release preceded the failover; the bound excludes what the source accepts after a later one");
        }
        return notes;
    }

    private static Optional<String> limited(StateView view, String mirror, Collection<String> topics) {
        List<String> names = topics.stream()
                .filter(view.rpoLimits(mirror)::containsKey)
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(NameList.first(names, MOST_NAMED).text());
    }
}
