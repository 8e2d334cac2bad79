// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The cluster that most recently took over the selected topics, and the cluster that will mirror them from it. Immutable. */
public final class Direction {
    private final Side active;
    private final Side returned;
    private final List<MirrorTopic> pending = new ArrayList<>();
    private final List<MirrorTopic> following = new ArrayList<>();
    private final List<PartitionResult> leftOut = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();
    private final List<String> recovered = new ArrayList<>();
    private final List<MirrorTopic> drilled = new ArrayList<>();
    private final List<String> notFailedOver = new ArrayList<>();

    /**
     * @param names on the active side
     * @param ahead whether topics that the active side still mirrors count as taken over
     */
    private Direction(Side active, Side returned, Collection<String> names, boolean ahead) {
        this.active = active;
        this.returned = returned;
        Map<String, MirrorTopic> onActive = active.topicsFrom(returned);
        Map<String, MirrorTopic> onReturned = returned.topicsFrom(active);
        for (String name : names) {
            MirrorTopic own = onActive.get(name);
            if (own == null) {
                continue;
            }
            MirrorTopic reverse = own.reverseIn(onReturned);
            if (own.isFollowing() && ahead) {
                addTakenOver(own);
            } else if (own.isFollowing()) {
                notFailedOver.add(name);
            } else if (reverse != null && reverse.isFollowing()) {
                addStarted(reverse);
            } else if (own.mirror().drilled().contains(name)) {
                drilled.add(own);
            } else if (ahead
                    || (!isOfEarlierTopic(own, reverse) && (!own.isStopped() || isLastTakeover(own, reverse)))) {
                addTakenOver(own);
            }
        }
    }

    private boolean isLastTakeover(MirrorTopic own, @Nullable MirrorTopic reverse) {
        return returned.hasCancelledFailback(own, active)
                || (!active.hasCancelledFailback(own, returned) && own.isUnseenBy(reverse));
    }

    /** The stop of a deleted topic says nothing about its successor of the same name, which was mirrored in the other direction. */
    private boolean isOfEarlierTopic(MirrorTopic own, @Nullable MirrorTopic reverse) {
        return reverse != null && active.partitions(own) == 0 && active.partitions(reverse) > 0;
    }

    private void addStarted(MirrorTopic reverse) {
        following.add(reverse);
        if (reverse.desired().state() == Desired.PAUSED) {
            leaveOut(
                    reverse.name(),
                    reverse,
                    "paused on " + returned.name(),
                    "run `mirrorctl --cluster " + returned.name() + " resume "
                            + reverse.mirror().mirror() + " --topics " + reverse.name() + "`");
        }
    }

    /** One topic that the coordinator would reject must not keep the others from starting. */
    private void addTakenOver(MirrorTopic own) {
        DestinationTopic onActive = active.existing().get(own.name());
        DestinationTopic onReturned = returned.existing().get(own.sourceName());
        if (onActive == null) {
            deleted.add(own.name());
        } else if (onActive.isHidden() || (onReturned != null && onReturned.isHidden())) {
            Grant needed = Permission.DESCRIBE_TOPICS.on(onActive.isHidden() ? own.name() : own.sourceName());
            Side side = onActive.isHidden() ? active : returned;
            throw CliError.NOT_AUTHORIZED.withRemedy(
                    "run that command, then retry",
                    "on " + side.name() + ", " + side.caller().needs(needed));
        } else if (!own.isFollowing()
                && own.isFollower()
                && (!onActive.topicId().equals(own.desired().topicId())
                        || (onReturned != null && !onReturned.topicId().equals(onActive.topicId())))) {
            recovered.add(own.name());
        } else if (Patterns.parse(own.mirror().definition().excludes()).matches(own.name())) {
            leaveOut(
                    own,
                    "excluded from mirror " + own.mirror().mirror(),
                    "remove the exclusion with `mirrorctl --cluster " + active.name() + " config "
                            + own.mirror().mirror()
                            + " --remove-exclude PATTERN`, or select the other topics with --topics");
        } else if (onReturned != null && !onReturned.topicId().equals(onActive.topicId())) {
            leaveOut(
                    own,
                    "the clusters have different topics of this name",
                    own.isFollowing() ? fromScratch(own) : deleteUnused(own));
        } else if (returned.partitions(own) > active.partitions(own)) {
            leaveOut(
                    own,
                    returned.name() + " has " + returned.partitions(own) + " partitions, more than " + active.name(),
                    "add the missing partitions on " + active.name() + ", then retry");
        } else {
            pending.add(own);
        }
    }

    /** While the mirror replicates other topics, a stop does not show which cluster the applications of this one use. */
    private String deleteUnused(MirrorTopic own) {
        boolean allStopped =
                own.mirror().topics().values().stream().allMatch(topic -> topic.state() == Desired.STOPPED);
        return "delete it on " + (allStopped ? returned.name() : "the cluster that its applications do not use")
                + " if its records are not needed, then retry";
    }

    /** Before a switchover, the applications still use the cluster that is to return, so its topic must stay. */
    private String fromScratch(MirrorTopic own) {
        String command = "`mirrorctl --cluster " + active.name() + " %s "
                + own.mirror().mirror() + " --topics " + own.name() + "`";
        return "select the other topics with --topics. Or, if its records on " + active.name() + " are not needed, run "
                + command.replace("%s", "stop") + ", delete it on " + active.name() + ", and run "
                + command.replace("%s", "start");
    }

    private void leaveOut(MirrorTopic own, String reason, String remedy) {
        leaveOut(own.sourceName(), own, reason, remedy);
    }

    /** @param name on the returned side, as in the results of the reverse mirror */
    private void leaveOut(String name, MirrorTopic topic, String reason, String remedy) {
        leftOut.add(new PartitionResult(
                name, PartitionResult.WHOLE_TOPIC, topic.desired().state().name(), GoalStatus.FAILED, reason, remedy));
    }

    /**
     * Determines the direction; it does not matter which of the clusters has the mirror.
     *
     * @param patterns of the names on the cluster that has the mirror; empty: all topics of the mirror and of its reverse
     * @throws CliException NO_FAILBACK if the state of the clusters does not show exactly one direction
     */
    public static Direction of(Side one, Side other, String mirror, TopicPatterns patterns) {
        Map<String, String> sourceNames = topics(one, other, mirror);
        Set<String> names = sourceNames.keySet();
        List<String> unmatched = patterns.unmatchedBy(names);
        if (!unmatched.isEmpty()) {
            throw CliError.NO_TOPIC_MATCHES.with(mirror, Texts.some(unmatched), Texts.some(names));
        }
        names.removeIf(name -> !patterns.isEmpty() && !patterns.matches(name));
        boolean onOne = one.mirror(mirror).isPresent();
        Direction forth = new Direction(one, other, onOne ? names : sourceNames.values(), false);
        Direction back = new Direction(other, one, onOne ? sourceNames.values() : names, false);
        forth.requireNoDrill(mirror, CliError.NO_FAILBACK);
        back.requireNoDrill(mirror, CliError.NO_FAILBACK);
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
            throw Stream.concat(forth.leftOut.stream(), back.leftOut.stream())
                    .findFirst()
                    .map(topic -> CliError.NO_FAILBACK.withRemedy(
                            topic.remedy(), mirror, "topic " + topic.topic() + ": " + topic.reason()))
                    .orElseGet(() -> CliError.NO_FAILBACK.withRemedy(
                            "check --topics; `mirrorctl --cluster " + (onOne ? one : other).name() + " describe "
                                    + mirror + " --all` lists the topics and their states",
                            mirror,
                            "none of these topics is failed over: " + Texts.some(names)));
        }
        return applies.test(forth) ? forth : back;
    }

    /** Returns the direction that a switchover of these topics leads to. */
    public static Direction afterSwitchover(Side destination, Side source, Collection<String> names) {
        return new Direction(destination, source, names, true);
    }

    /** Returns the names on the mirror's source, by name on the cluster that has the mirror. */
    private static Map<String, String> topics(Side one, Side other, String mirror) {
        Side holder = one.mirror(mirror).isPresent() ? one : other;
        Side source = one.mirror(mirror).isPresent() ? other : one;
        MirrorSnapshot named = holder.mirror(mirror)
                .orElseThrow(() -> MirrorSnapshot.unknown(
                        mirror,
                        Stream.concat(one.mirrors().stream(), other.mirrors().stream())
                                .map(MirrorSnapshot::mirror)
                                .toList()));
        source.requireSourceOf(named, CliError.NO_FAILBACK);
        Map<String, String> names = new TreeMap<>();
        named.topics().keySet().forEach(topic -> names.put(topic, named.sourceName(topic)));
        // A reverse mirror of an earlier release can also have the topics of other mirrors.
        Set<String> others = holder.topicsFrom(source).keySet();
        source.mirrors().stream()
                .filter(holder::isSourceOf)
                .filter(reverse ->
                        reverse.topicNames().equals(named.topicNames().reversed()))
                .filter(reverse -> reverse.topics().keySet().stream()
                        .map(reverse::sourceName)
                        .anyMatch(named.topics()::containsKey))
                .forEach(reverse -> reverse.topics().keySet().stream()
                        .filter(topic -> !others.contains(reverse.sourceName(topic)))
                        .forEach(topic -> names.put(reverse.sourceName(topic), topic)));
        return names;
    }

    /** Throws the error, whose values are the mirror and a reason, if a selected topic is stopped for a drill. */
    public void requireNoDrill(String mirror, CliError error) {
        if (!drilled.isEmpty()) {
            String command = "`mirrorctl --cluster " + active.name() + " %s "
                    + drilled.get(0).mirror().mirror();
            throw error.withRemedy(
                    "run " + command.replace("%s", "end-drill") + Commands.TOPICS
                            + "`, or select the other topics with --topics. Only if "
                            + returned.name() + " was lost during the drill and the applications moved, first run "
                            + command.replace("%s", "failover") + " --topics TOPICS` without --drill",
                    mirror,
                    "these topics are stopped on " + active.name() + " for a drill: " + Texts.some(names(drilled)));
        }
    }

    private void requireStopped(String mirror) {
        List<String> stopping = names(pending.stream()
                .filter(topic -> active.partitions(topic) > 0 && !topic.isStopped())
                .toList());
        if (!stopping.isEmpty()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    "run `mirrorctl --cluster " + active.name() + " describe` to see what they wait for, or select the"
                            + " other topics with --topics",
                    mirror,
                    "these topics have not finished stopping on " + active.name() + ": " + Texts.some(stopping));
        }
    }

    /**
     * A deleted reverse mirror leaves no record that the returned cluster took the topics back, but its leader epochs show it.
     *
     * @param logs of the returned cluster
     * @throws CliException NO_FAILBACK
     */
    void requireLastTakeover(String mirror, Map<TopicPartition, LogOffsets> logs) {
        Map<String, MirrorTopic> onReturned = returned.topicsFrom(active);
        List<MirrorTopic> superseded = pending.stream()
                .filter(topic -> topic.reverseIn(onReturned) == null)
                .filter(topic -> returned.partitionsOf(topic).stream()
                        .anyMatch(partition -> logs.containsKey(partition)
                                && topic.isSuperseded(
                                        partition.partition(),
                                        logs.get(partition).leaderEpoch(),
                                        returned.directions()
                                                .get(topic.desired().topicId()))))
                .toList();
        if (!superseded.isEmpty()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    "check which cluster the applications use, and make the other one its mirror as in \"Without the"
                            + " failback command\" in docs/runbooks/failback.md; or select the other topics with --topics",
                    mirror,
                    returned.name() + " may be the active cluster of " + Texts.some(sourceNames(superseded))
                            + ": its leader epochs show that it was opened after the stop on " + active.name()
                            + ", and it has no mirror of them from " + active.name());
        }
    }

    private String tookOver() {
        return active.name() + " took over " + Texts.some(pending.isEmpty() ? sourceNames(following) : names(pending));
    }

    public static List<String> names(List<MirrorTopic> topics) {
        return topics.stream().map(MirrorTopic::name).toList();
    }

    static List<String> sourceNames(List<MirrorTopic> topics) {
        return topics.stream().map(MirrorTopic::sourceName).toList();
    }

    public Side active() {
        return active;
    }

    public Side returned() {
        return returned;
    }

    /** Returns the returned cluster's names of the topics that it does not mirror yet. */
    public List<String> topics() {
        return sourceNames(pending);
    }

    /** Returns the topics that the returned cluster does not mirror yet, as the active cluster has them. */
    public List<MirrorTopic> pending() {
        return List.copyOf(pending);
    }

    /** Returns the names of the same topics, by their mirror on the active cluster. */
    public Map<String, Set<String>> pendingByMirror() {
        return pending.stream()
                .collect(Collectors.groupingBy(
                        topic -> topic.mirror().mirror(),
                        TreeMap::new,
                        Collectors.mapping(MirrorTopic::name, Collectors.toSet())));
    }

    /** Returns the topics that the returned cluster already mirrors, as it has them. */
    public List<MirrorTopic> following() {
        return List.copyOf(following);
    }

    /** Returns the goals of the topics that an earlier run started. */
    public List<Goal> started() {
        return following.stream()
                .filter(topic -> topic.desired().state() == Desired.MIRRORING)
                .map(topic -> Goal.standing(
                        topic.name(),
                        topic.desired().generation(),
                        topic.desired().state()))
                .toList();
    }

    /** Returns the topics that were failed over and that this failback does not replicate, each with the reason. */
    public List<PartitionResult> leftOut() {
        return List.copyOf(leftOut);
    }

    /** Returns notes on the selected topics that need no failback. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!deleted.isEmpty()) {
            notes.add("deleted on " + active.name() + ", and unchanged on " + returned.name() + ": "
                    + Texts.some(deleted));
        }
        if (!recovered.isEmpty()) {
            notes.add("recovered topics that differ between the clusters, and stay as they are: "
                    + Texts.some(recovered));
        }
        if (!notFailedOver.isEmpty()) {
            notes.add("not failed over, and still mirrored to " + active.name() + ": " + Texts.some(notFailedOver));
        }
        return notes;
    }
}
