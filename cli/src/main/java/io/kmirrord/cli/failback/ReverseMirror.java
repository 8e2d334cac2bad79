// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.mirror.CreatePlan;
import io.kmirrord.cli.mirror.PrefixedPatterns;
import io.kmirrord.cli.start.RestorePlan;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mirror on the returned cluster, and the topics that it is to start, under that cluster's names. Immutable.
 *
 * @param create empty if the mirror exists
 * @param includes empty if every topic is started already
 * @param restore applied once the topics have started
 * @param notes for the operator
 */
public record ReverseMirror(
        String name,
        Optional<CreatePlan> create,
        TopicPatterns includes,
        TopicPatterns excludes,
        RestorePlan restore,
        List<String> notes) {

    /** Settings that describe one of the clusters, and would be wrong for the other. */
    private static final Set<String> NOT_COPIED = Set.of(
            SourceSettings.PROFILE,
            SourceSettings.BOOTSTRAP,
            "source.address.map",
            MirrorSettings.IGNORED_NODES,
            Precaution.DISMISSED,
            AclSettings.WIDER_ACCESS,
            TopicNames.PREFIX,
            TopicNames.SOURCE_PREFIX);

    /** A short retention for a standby would delete records of the former source. */
    private static final String OVERRIDES = "topic.config.";

    private static final String ON_SHRINK = "on.source.shrink";
    private static final String REPLICATION_FACTOR = "replication.factor";

    /**
     * Finds the mirror, or plans one with the settings of the mirror that was failed over.
     *
     * @param source the active cluster for the returned cluster's daemons: a profile or addresses
     * @param error whose values are a mirror and a reason
     * @throws CliException that error if the topics belong to several mirrors, MIRROR_EXISTS if the name is taken
     */
    public static ReverseMirror of(Direction direction, String source, CliError error) {
        Side active = direction.active();
        Side returned = direction.returned();
        MirrorPairs pairs = new MirrorPairs(direction);
        List<String> notes = new ArrayList<>();
        Optional<MirrorSnapshot> forward = MirrorPairs.single(error, active, direction.pending().stream());
        TopicNames names = forward.map(mirror -> mirror.topicNames().reversed()).orElse(TopicNames.SAME);
        Optional<MirrorSnapshot> existing = forward.isPresent()
                ? pairs.reverseOf(forward.get(), source, error, notes)
                : MirrorPairs.single(error, returned, direction.following().stream());
        List<String> followed = forward.map(mirror -> followed(direction, pairs, mirror, existing, notes))
                .orElse(List.of());
        TopicPatterns includes = includes(direction, followed);
        TopicPatterns excludes =
                Patterns.parse(forward.map(mirror -> excludes(direction, pairs, mirror, existing, includes, notes))
                        .orElse(List.of()));
        forward.ifPresent(mirror -> requireFit(mirror, existing, includes, excludes, error));
        if (existing.isPresent()) {
            requireNotExcluded(direction, existing.get(), error);
            if (forward.isEmpty()) {
                repeatExclusions(direction, existing.get(), notes);
            }
            String name = existing.get().mirror();
            AbsentBrokers.warn(returned, existing.get(), notes);
            RestorePlan restore =
                    new RestorePlan(name, RestorePlan.redundant(existing.get().definition(), includes), followed);
            return new ReverseMirror(name, Optional.empty(), includes, excludes, restore, notes);
        }
        String name = pairs.newName(forward.orElseThrow());
        returned.mirror(name).ifPresent(taken -> {
            throw CliError.MIRROR_EXISTS.withRemedy(
                    "create the reverse mirror under another name with `mirrorctl --cluster " + returned.name()
                            + " create NAME --source " + source + names.options() + "`, then retry",
                    taken.mirror(),
                    SourceSettings.name(taken.definition().config()));
        });
        Map<String, String> config =
                new TreeMap<>(forward.orElseThrow().definition().config());
        config.keySet().removeIf(key -> NOT_COPIED.contains(key) || key.startsWith(OVERRIDES));
        if (config.remove(ON_SHRINK, "apply")) {
            notes.add(
                    "the reverse mirror does not get " + ON_SHRINK + "=apply, which would delete the records that only "
                            + returned.name() + " has; to follow deletions immediately, set it on mirror " + name);
        }
        replicas(direction).ifPresent(factor -> config.replace(REPLICATION_FACTOR, Integer.toString(factor)));
        config.put(SourceSettings.keyOf(source), source);
        config.putAll(names.settings());
        AbsentBrokers.ignore(returned, name, config, notes);
        if (names.hasPrefix()) {
            MirrorSettings.usable(config)
                    .ifPresent(settings ->
                            config.replace(OrderSetting.KEY, PrefixedPatterns.orderToLocal(names, settings.order())));
        }
        CreatePlan create = new CreatePlan(
                name,
                config,
                includes,
                excludes,
                Editions.ofReverse(forward.orElseThrow().definition()));
        return new ReverseMirror(
                name, Optional.of(create), includes, excludes, new RestorePlan(name, List.of(), followed), notes);
    }

    /** The start adds the patterns to the definition. A switchover would learn only after its commit that they do not fit. */
    private static void requireFit(
            MirrorSnapshot forward,
            Optional<MirrorSnapshot> existing,
            TopicPatterns includes,
            TopicPatterns excludes,
            CliError error) {
        RecordValue.Mirror base = existing.orElse(forward).definition();
        Set<String> included = new HashSet<>(includes.texts());

        Set<String> excluded = new HashSet<>(excludes.texts());
        if (existing.isPresent()) {
            included.addAll(base.includes());
            excluded.addAll(base.excludes());
        }
        long bytes = RecordSize.of(new StateRecord(
                new RecordKey.Mirror(forward.mirror(), 1, ""),
                new RecordValue.Mirror(
                        base.config(),
                        List.copyOf(included),
                        List.copyOf(excluded),
                        includes.texts(),
                        "",
                        0,
                        false,
                        0,
                        0)));
        if (!includes.isEmpty() && bytes > RecordSize.MAX_BYTES) {
            throw error.withRemedy(
                    "select all topics of the mirror, so that the reverse mirror gets its patterns instead of names, or select fewer topics",
                    forward.mirror(),
                    "the definition of the reverse mirror would take " + bytes + " bytes; accepted: up to "
                            + RecordSize.MAX_BYTES);
        }
    }

    /** Returns the replication factor of the returned cluster's own topics, because the clusters can differ in size. */
    private static OptionalInt replicas(Direction direction) {
        return direction.topics().stream()
                .map(direction.returned().existing()::get)
                .filter(Objects::nonNull)
                .flatMapToInt(
                        topic -> topic.replicas().stream().mapToInt(DestinationTopic.Replicas::assigned).min().stream())
                .filter(factor -> factor > 0)
                .max();
    }

    /**
     * Returns the patterns that the reverse mirror should follow, so that new topics of the active cluster are replicated; none while some
     * topics of the mirror have not moved.
     */
    private static List<String> followed(
            Direction direction,
            MirrorPairs pairs,
            MirrorSnapshot forward,
            Optional<MirrorSnapshot> existing,
            List<String> notes) {
        Set<String> covered = new HashSet<>(direction.topics());
        direction.leftOut().forEach(topic -> covered.add(topic.topic()));
        TopicPatterns excluded = Patterns.parse(forward.definition().excludes());
        List<String> behind = pairs.topicsOf(forward, existing).stream()
                .filter(direction.active().existing()::containsKey)
                .filter(topic -> !isRetired(direction, forward, topic)
                        && Names.ofRecovered(topic).isEmpty())
                .filter(topic -> !excluded.matches(topic))
                .filter(topic -> !covered.contains(forward.sourceName(topic)) && !pairs.isFollowed(topic))
                .toList();
        if (!behind.isEmpty()) {
            notes.add("the reverse mirror replicates no new topics until these topics have moved too: "
                    + Texts.some(behind));
            return List.of();
        }
        // A name counts only while the mirror waits for a topic of that name.
        Set<String> known = new HashSet<>();
        forward.topics().keySet().forEach(topic -> known.add(forward.sourceName(topic)));
        existing.ifPresent(mirror -> known.addAll(mirror.topics().keySet()));
        Set<String> foreign = pairs.patternsOfOthers(forward, existing);
        List<String> inherited = originals(started(forward, notes), forward, existing, RecordValue.Mirror::includes);
        // A start replaces the patterns of a stopped mirror.
        return Stream.concat(
                        inherited.stream().filter(text -> !foreign.contains(text)),
                        existing.stream().flatMap(mirror -> mirror.definition().started().stream()))
                .filter(text -> !known.contains(text))
                .distinct()
                .toList();
    }

    /** Returns whether a topic was stopped and the returned cluster has deleted it, so that no switchover will ever move it. */
    private static boolean isRetired(Direction direction, MirrorSnapshot forward, String topic) {
        StateView.DesiredTopic desired = forward.topics().get(topic);
        return desired != null
                && desired.state() == Desired.STOPPED
                && !forward.drilled().contains(topic)
                && !direction.returned().existing().containsKey(forward.sourceName(topic));
    }

    /** Returns the patterns that the start requests. A name would be rejected if its topic is missing or started. */
    private static TopicPatterns includes(Direction direction, List<String> followed) {
        List<String> includes = new ArrayList<>(followed);
        includes.removeIf(Names::isTopic);
        TopicPatterns patterns = Patterns.parse(includes);
        direction.pending().stream()
                .filter(topic -> !patterns.matches(topic.sourceName()) || Names.isTooling(topic.name()))
                .map(MirrorTopic::sourceName)
                .forEach(includes::add);
        return Patterns.parse(includes);
    }

    /** Returns the started patterns under the returned cluster's names. None is safe without every exclusion. */
    private static List<String> started(MirrorSnapshot forward, List<String> notes) {
        RecordValue.Mirror definition = forward.definition();
        List<String> lostExcludes = unconverted(forward, definition.excludes());
        List<String> lost = lostExcludes.isEmpty() ? unconverted(forward, definition.started()) : lostExcludes;
        if (!lost.isEmpty()) {
            notes.add("cannot convert " + Texts.some(lost) + " of mirror " + forward.mirror()
                    + " to the returned cluster's topic names, so new topics may not be replicated; add patterns with"
                    + " `start --topics` on the reverse mirror");
        }
        return lostExcludes.isEmpty() ? converted(forward, definition.started()) : List.of();
    }

    private static List<String> converted(MirrorSnapshot forward, List<String> patterns) {
        TopicNames back = forward.topicNames().reversed();
        return patterns.stream()
                .flatMap(text -> PrefixedPatterns.toLocal(back, text).stream())
                .toList();
    }

    /** With a prefix, a pattern that is converted in both directions can differ in spelling from the operator's original. */
    private static List<String> originals(
            List<String> converted,
            MirrorSnapshot forward,
            Optional<MirrorSnapshot> existing,
            Function<RecordValue.Mirror, List<String>> list) {
        Map<String, String> originals = new HashMap<>();
        existing.ifPresent(mirror -> list.apply(mirror.definition())
                .forEach(text -> converted(forward, converted(mirror, List.of(text)))
                        .forEach(respelled -> originals.put(respelled, text))));
        return converted.stream()
                .map(text -> originals.getOrDefault(text, text))
                .toList();
    }

    private static List<String> unconverted(MirrorSnapshot forward, List<String> patterns) {
        return patterns.stream()
                .filter(text -> converted(forward, List.of(text)).isEmpty())
                .toList();
    }

    /** A start by pattern would skip an excluded topic silently. */
    private static void requireNotExcluded(Direction direction, MirrorSnapshot reverse, CliError error) {
        for (String exclude : reverse.definition().excludes()) {
            List<String> topics = direction.topics().stream()
                    .filter(Patterns.parse(List.of(exclude))::matches)
                    .toList();
            if (!topics.isEmpty()) {
                String cluster = direction.returned().name();
                throw error.withRemedy(
                        "run `mirrorctl --cluster " + cluster + " config " + reverse.mirror() + " --remove-exclude "
                                + Commands.word(exclude) + "`, then retry",
                        reverse.mirror(),
                        "on " + cluster + ", it excludes " + Texts.some(topics));
            }
        }
    }

    /** The patterns must not reach the topics of other mirrors, whose direction was not checked. */
    private static List<String> excludes(
            Direction direction,
            MirrorPairs pairs,
            MirrorSnapshot forward,
            Optional<MirrorSnapshot> existing,
            TopicPatterns includes,
            List<String> notes) {
        String name = existing.map(MirrorSnapshot::mirror).orElseGet(() -> pairs.newName(forward));
        TopicNames back = forward.topicNames().reversed();
        Set<String> own = new HashSet<>();
        pairs.topicsOf(forward, existing).forEach(topic -> own.add(forward.sourceName(topic)));
        direction.returned().topicsFrom(direction.active()).values().stream()
                .filter(MirrorTopic::isFollowing)
                .forEach(topic -> own.add(topic.name()));
        // A round trip must not add exclusions that have no effect.
        Set<String> absent = mirrored(direction.returned())
                .filter(topic -> back.source(topic)
                        .filter(direction.active().existing()::containsKey)
                        .isEmpty())
                .collect(Collectors.toCollection(HashSet::new));
        existing.ifPresent(mirror -> localTopics(mirror).forEach(absent::add));
        List<String> converted = converted(forward, forward.definition().excludes());
        List<String> inherited = originals(converted, forward, existing, RecordValue.Mirror::excludes).stream()
                // Only the operator excludes a topic of the pair itself.
                .filter(text -> existing.isEmpty()
                        || !absent.contains(text)
                        || existing.get().topics().containsKey(text))
                .toList();
        TopicPatterns excluded = Patterns.parse(inherited);
        Stream<String> foreign = Stream.concat(
                        mirrored(direction.active()).flatMap(topic -> back.local(topic).stream()),
                        mirrored(direction.returned())
                                .filter(topic -> back.source(topic).isPresent() && !absent.contains(topic)))
                .filter(topic -> !own.contains(topic) && includes.matches(topic) && !excluded.matches(topic));
        List<String> others = withoutOwnMissing(foreign.toList(), direction, existing, notes);
        Set<String> known = mirrored(direction.returned()).collect(Collectors.toSet());
        // A mirror keeps what its patterns covered (I16): the topic may be an application's from just before a
        // disaster.
        TopicPatterns covered = Patterns.parse(
                existing.map(mirror -> mirror.definition().started()).orElse(List.of()));
        List<String> local = localTopics(forward)
                .flatMap(topic -> back.local(topic).stream())
                .filter(topic -> !covered.matches(topic))
                .filter(topic -> !own.contains(topic)
                        && !known.contains(topic)
                        && includes.matches(topic)
                        && !excluded.matches(topic))
                .toList();
        long unnamed = StateView.counts(forward.notSynced().values()).getOrDefault(SyncReason.LOCAL_TOPIC.name(), 0)
                - localTopics(forward).count();
        if (unnamed > 0) {
            notes.add("warning: the reverse mirror may replicate " + unnamed + " of the topics that "
                    + direction.active().name()
                    + " already had as the standby, because their names are not recorded; after the move, exclude them by a pattern with `mirrorctl --cluster "
                    + direction.returned().name() + " config " + name + " --add-exclude PATTERN`");
        }
        noteLocal(direction, name, local, notes);
        return Stream.concat(
                        inherited.stream(),
                        Stream.concat(others.stream(), local.stream()).sorted())
                .distinct()
                .toList();
    }

    /**
     * A topic that missed the last reversal belongs to the existing mirror alone. If only the active cluster has it, it is replicated.
     * Otherwise either cluster can have the applications' records, so it is excluded and named.
     *
     * @param foreign each topic once for each mirror that has it
     */
    private static List<String> withoutOwnMissing(
            List<String> foreign, Direction direction, Optional<MirrorSnapshot> existing, List<String> notes) {
        Set<String> own = existing.map(mirror -> mirror.topics().keySet()).orElse(Set.of());
        Map<Boolean, Set<String>> onBoth = foreign.stream()
                .filter(topic -> own.contains(topic) && Collections.frequency(foreign, topic) == 1)
                .collect(Collectors.partitioningBy(direction.returned().existing()::containsKey, Collectors.toSet()));
        existing.ifPresent(
                mirror -> noteOnBoth(direction, mirror.mirror(), onBoth.getOrDefault(true, Set.of()), notes));
        return foreign.stream()
                .filter(topic -> !onBoth.getOrDefault(false, Set.of()).contains(topic))
                .toList();
    }

    /** The command that excluded these topics may have failed before it printed its result. */
    private static void repeatExclusions(Direction direction, MirrorSnapshot reverse, List<String> notes) {
        Side active = direction.active();
        Set<String> mirrored = mirrored(active).collect(Collectors.toSet());
        Set<String> local =
                active.mirrors().stream().flatMap(ReverseMirror::localTopics).collect(Collectors.toSet());
        Map<Boolean, List<String>> byOwnership = Stream.concat(active.existing().keySet().stream(), local.stream())
                .distinct()
                .filter(topic -> !mirrored.contains(topic))
                .flatMap(topic -> reverse.topicNames().local(topic).stream())
                .filter(Set.copyOf(reverse.definition().excludes())::contains)
                .sorted()
                .collect(Collectors.partitioningBy(reverse.topics()::containsKey));
        noteOnBoth(
                direction,
                reverse.mirror(),
                byOwnership.getOrDefault(true, List.of()).stream()
                        .filter(direction.returned().existing()::containsKey)
                        .toList(),
                notes);
        noteLocal(
                direction,
                reverse.mirror(),
                byOwnership.getOrDefault(false, List.of()).stream()
                        .filter(topic -> local.contains(reverse.sourceName(topic)))
                        .toList(),
                notes);
    }

    private static void noteLocal(Direction direction, String mirror, Collection<String> topics, List<String> notes) {
        if (!topics.isEmpty()) {
            notes.add("the reverse mirror excludes these topics, which "
                    + direction.active().name() + " already had as the standby: " + Texts.some(topics)
                    + "; to replicate one after the move, run `mirrorctl --cluster "
                    + direction.returned().name() + " config " + mirror + " --remove-exclude TOPIC`");
        }
    }

    private static void noteOnBoth(Direction direction, String mirror, Collection<String> topics, List<String> notes) {
        if (!topics.isEmpty()) {
            notes.add(
                    "warning: the reverse mirror excludes these topics, which missed the last reversal and are writable on both clusters: "
                            + Texts.some(topics) + "; only if the records on "
                            + direction.returned().name()
                            + " are not needed, delete the topic on that cluster, run `mirrorctl --cluster "
                            + direction.returned().name() + " config " + mirror
                            + " --remove-exclude TOPIC`, and start it");
        }
    }

    /** Returns the matching local topics that the mirror's destination had while it was the standby. */
    private static Stream<String> localTopics(MirrorSnapshot mirror) {
        return mirror.notSynced().values().stream()
                .flatMap(report -> report.skipped().stream())
                .filter(one -> one.reason().equals(SyncReason.LOCAL_TOPIC.name()))
                .map(Skipped::name);
    }

    private static Stream<String> mirrored(Side side) {
        return side.mirrors().stream().flatMap(mirror -> mirror.topics().keySet().stream());
    }
}
