// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The cluster that took the selected topics over last, and the cluster that is to mirror them from it. Immutable. */
public final class Direction {
    private final Side active;
    private final Side returned;
    private final List<MirrorTopic> pending = new ArrayList<>();
    private final List<MirrorTopic> following = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();

    private Direction(Side active, Side returned, Collection<String> names) {
        this.active = active;
        this.returned = returned;
        Map<String, MirrorTopic> onActive = active.topicsFrom(returned);
        Map<String, MirrorTopic> onReturned = returned.topicsFrom(active);
        for (String name : names) {
            MirrorTopic own = onActive.get(name);
            MirrorTopic reverse = onReturned.get(name);
            if (own == null || own.isFollowing() || isExcluded(own)) {
                continue;
            }
            if (reverse != null && reverse.isFollowing()) {
                following.add(reverse);
            } else if (!own.isStopped() || own.isUnseenBy(reverse)) {
                if (active.existing().containsKey(name)) {
                    pending.add(own);
                } else {
                    deleted.add(name);
                }
            }
        }
    }

    /**
     * Works out the direction; it does not matter which of the clusters has the mirror.
     *
     * @param patterns empty: all topics of the mirror and of its reverse
     * @throws CliException NO_FAILBACK if the state of the clusters does not show exactly one direction
     */
    public static Direction of(Side one, Side other, String mirror, TopicPatterns patterns) {
        Set<String> names = topics(one, other, mirror);
        names.removeIf(name -> !patterns.isEmpty() && !patterns.matches(name));
        Direction forth = new Direction(one, other, names);
        Direction back = new Direction(other, one, names);
        forth.requireStopped(mirror);
        back.requireStopped(mirror);

        boolean anyPending = !forth.pending.isEmpty() || !back.pending.isEmpty();
        Predicate<Direction> applies = way -> !(anyPending ? way.pending : way.following).isEmpty();
        if (applies.test(forth) && applies.test(back)) {
            throw CliError.NO_FAILBACK.withRemedy(
                    "select the topics of one direction with --topics. For a topic that is listed twice, follow"
                            + " \"Without the failback command\" in docs/runbooks/failback.md",
                    mirror,
                    forth.tookOver() + ", but " + back.tookOver());
        }
        if (!applies.test(forth) && !applies.test(back)) {
            throw CliError.NO_FAILBACK.withRemedy(
                    "check --topics; `mirrorctl describe " + mirror + " --all` lists the topics and their states",
                    mirror,
                    names.isEmpty()
                            ? "no topic is selected"
                            : "none of these topics is failed over: " + Texts.some(names));
        }
        return applies.test(forth) ? forth : back;
    }

    private static Set<String> topics(Side one, Side other, String mirror) {
        Side holder = one.mirror(mirror).isPresent() ? one : other;
        Side source = one.mirror(mirror).isPresent() ? other : one;
        MirrorSnapshot named = holder.mirror(mirror)
                .orElseThrow(() -> CliError.UNKNOWN_MIRROR.with(mirror, " on " + one.name() + " or " + other.name()));
        if (!source.isSourceOf(named)) {
            String known = named.definition().sourceClusterId();
            throw CliError.NO_FAILBACK.withRemedy(
                    "name the mirror's source with --peer, and check its address in clusters.properties. A source that was"
                            + " rebuilt has a new cluster id, and needs a new mirror",
                    mirror,
                    known == null
                            ? "it has never been started"
                            : "its source has the cluster id " + known + ", but " + source.name() + " has "
                                    + source.clusterId());
        }
        Set<String> names = new TreeSet<>(named.topics().keySet());
        source.mirrors().stream()
                .filter(holder::isSourceOf)
                .map(reverse -> reverse.topics().keySet())
                .filter(topics -> topics.stream().anyMatch(named.topics()::containsKey))
                .forEach(names::addAll);
        return names;
    }

    private static boolean isExcluded(MirrorTopic topic) {
        List<String> excludes = topic.mirror().definition().excludes();
        return !excludes.isEmpty() && Patterns.parse(excludes).matches(topic.name());
    }

    private void requireStopped(String mirror) {
        List<String> stopping =
                names(pending.stream().filter(topic -> !topic.isStopped()).toList());
        if (!stopping.isEmpty()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    "run `mirrorctl --cluster " + active.name() + " describe` to see what they wait for, or select the"
                            + " other topics with --topics",
                    mirror,
                    "these topics have not finished stopping on " + active.name() + ": " + Texts.some(stopping));
        }
    }

    private String tookOver() {
        return active.name() + " took over " + Texts.some(names(pending.isEmpty() ? following : pending));
    }

    static List<String> names(List<MirrorTopic> topics) {
        return topics.stream().map(MirrorTopic::name).toList();
    }

    public Side active() {
        return active;
    }

    public Side returned() {
        return returned;
    }

    /** Returns the names of the topics that the returned cluster does not mirror yet. */
    public List<String> topics() {
        return names(pending);
    }

    /** Returns the topics that the returned cluster does not mirror yet, as the active cluster has them. */
    List<MirrorTopic> pending() {
        return List.copyOf(pending);
    }

    /** Returns the topics that the returned cluster already mirrors, as it has them. */
    List<MirrorTopic> following() {
        return List.copyOf(following);
    }

    /** Returns the goals of the topics that an earlier run started. */
    public List<Goal> started() {
        return following.stream()
                .map(topic -> Goal.standing(
                        topic.name(),
                        topic.desired().generation(),
                        topic.desired().state()))
                .toList();
    }

    /** Returns a note on the topics that no longer exist on the active cluster, null if there are none. */
    @Nullable
    String deletedNote() {
        return deleted.isEmpty()
                ? null
                : "deleted on " + active.name() + ", and left as they are on " + returned.name() + ": "
                        + Texts.some(deleted);
    }
}
