// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.mirror.PrefixedPatterns;
import io.kmirrord.cli.mm2.Mm2Properties.Flow;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts a flow to a mirror.
 *
 * @param cycles the prefix of the source's topics that were replicated from the target, if there are any
 * @param names of the mirror's topics
 * @param notes receives notes for the operator
 */
record FlowConversion(
        Mm2Properties properties, Flow flow, Optional<String> cycles, TopicNames names, List<String> notes) {
    /** MirrorMaker 2's own topics, which it never replicates, or which are meaningless without it. */
    private static final List<String> OWN_TOPICS =
            List.of("mm2.*\\.internal", ".*\\.checkpoints\\.internal", "heartbeats", ".*\\.heartbeats");

    private static final List<String> REPLICAS = List.of(".*\\.replica");
    private static final String DEFAULT_GROUPS_EXCLUDE = "console-consumer-.*, connect-.*, __.*";
    private static final String REPLICATION_FACTOR = "replication.factor";
    private static final String DEFAULT_REPLICATION_FACTOR = "2";
    private static final String SYNCED = "group offsets are synced, except for groups.exclude";
    private static final String NOT_SYNCED = "no group offsets are synced";
    private static final long DAY_SECONDS = 86_400;
    private static final String ALL = ".*";

    MirrorDefinition mirror() {
        properties.ofFlow(flow, "enabled", "mirror " + flow.name());
        var settings = new TreeMap<String, String>();
        var topics =
                patterns("topics", properties.ofFlow(flow, "topics", "topics").orElseGet(() -> {
                    note("has all topics, the default of MirrorMaker 2.");
                    return ALL;
                }));
        var excludes =
                withOldName("topics.exclude", "topics.blacklist", "exclude").map(text -> patterns("exclude", text));
        groups(settings);
        acls(topics, excludes.orElse(List.of()), settings);
        replicas(settings);
        seconds("sync.topic.configs.interval.seconds", "configs.sync.interval.ms", settings);
        configs(settings);
        settings.putAll(names.settings());
        return new MirrorDefinition(
                flow.name(), flow.name(), prefixed(topics), prefixed(excludes(topics, excludes)), settings);
    }

    /** MirrorMaker 2 matches the source's names, and a mirror the destination's. */
    private List<String> prefixed(List<String> patterns) {
        return patterns.stream()
                .map(text -> PrefixedPatterns.toLocal(names, text).orElseGet(() -> {
                    notes.add("Pattern " + text + " of " + flow.name()
                            + " has an inner anchor: rewrite it to match names that start with " + names.localPrefix()
                            + " and remove " + JavaPattern.REFUSED + ".");
                    return JavaPattern.REFUSED + text;
                }))
                .toList();
    }

    private List<String> excludes(List<String> topics, Optional<List<String>> given) {
        if (topics.stream().allMatch(Names::isTopic)) {
            return given.orElse(List.of());
        }
        var excludes = new ArrayList<>(given.orElse(List.of()));
        if (given.isEmpty()) {
            exclude(excludes, REPLICAS, "as MirrorMaker 2 does by default");
        }
        exclude(excludes, OWN_TOPICS, "because MirrorMaker 2 gives its own topics such names");
        cycles.ifPresent(prefix -> exclude(
                excludes,
                List.of(prefix.replace(".", "\\.") + ".*"),
                "because MirrorMaker 2 replicates the topics of " + flow.target() + " under that prefix"));
        return excludes;
    }

    private void exclude(List<String> excludes, List<String> patterns, String why) {
        var added =
                patterns.stream().filter(pattern -> !excludes.contains(pattern)).toList();
        if (!added.isEmpty()) {
            excludes.addAll(added);
            note("also excludes " + String.join(", ", added) + ", " + why
                    + ". Remove a pattern that matches an application's topic.");
        }
    }

    private void note(String predicate) {
        notes.add("Mirror " + flow.name() + " " + predicate);
    }

    private void groups(Map<String, String> settings) {
        var included = patterns(
                "groups.include",
                properties.ofFlow(flow, "groups", "groups.include").orElse(ALL));
        var exclude = withOldName("groups.exclude", "groups.blacklist", "groups.exclude");
        var synced = flag("sync.group.offsets.enabled", SYNCED, false);
        var translated = flag("emit.checkpoints.enabled", SYNCED, true);
        if (included.isEmpty() || !(synced || translated)) {
            settings.put("groups.exclude", ALL);
            note("excludes all groups, because MirrorMaker 2 neither synced nor translated their offsets.");
            List.of("sync.group.offsets.enabled", "emit.checkpoints.enabled", "groups")
                    .forEach(key -> properties.settle(flow, key, PropertyResult.takenOver(NOT_SYNCED)));
            List.of("groups.exclude", "groups.blacklist", "sync.group.offsets.interval.seconds")
                    .forEach(key -> properties.settle(flow, key, PropertyResult.notNeeded(NOT_SYNCED)));
            return;
        }
        if (!synced) {
            note(
                    "syncs group offsets, although MirrorMaker 2 only wrote checkpoints. To sync none, set groups.exclude to .*");
        }
        if (exclude.isEmpty()) {
            note("excludes the groups " + DEFAULT_GROUPS_EXCLUDE
                    + ", as MirrorMaker 2 does by default. Remove connect-.* if sink connectors will fail over.");
        }
        if (included.contains(ALL)) {
            properties.settle(flow, "groups", PropertyResult.notNeeded("all groups are included by default"));
        } else {
            settings.put("groups.include", String.join(",", included));
        }
        var excluded = patterns("groups.exclude", exclude.orElse(DEFAULT_GROUPS_EXCLUDE));
        if (excluded.isEmpty()) {
            properties.settle(flow, "groups.exclude", PropertyResult.notNeeded("no group is excluded by default"));
        } else {
            settings.put("groups.exclude", String.join(",", excluded));
        }
        seconds("sync.group.offsets.interval.seconds", "groups.sync.interval.ms", settings);
    }

    /** MirrorMaker 2 omits write permissions to protect its topics. Mirror topics are fenced, and producers need them after a failover. */
    private void acls(List<String> topics, List<String> excludes, Map<String, String> settings) {
        boolean scheduled = !properties
                .ofFlow(flow, "sync.topic.acls.interval.seconds", "acls.sync.interval.ms")
                .orElse("")
                .startsWith("-");
        boolean synced = flag("sync.topic.acls.enabled", "acls.*; also acls.allowed of the source profile", true)
                && scheduled
                && !topics.isEmpty();
        if (synced && names.hasPrefix()) {
            notes.add("ACLs are not synced with a topic prefix. Create ACLs for the topics that start with "
                    + names.localPrefix() + " on " + flow.target() + ".");
            List.of("sync.topic.acls.enabled", "sync.topic.acls.interval.seconds")
                    .forEach(key -> properties.settle(
                            flow, key, PropertyResult.noEquivalent("ACLs are not synced with topic.prefix")));
        } else if (synced) {
            settings.put("acls.sync.enabled", "true");
            settings.put("acls.include", String.join(",", rules(topics)));
            if (!excludes.isEmpty()) {
                settings.put("acls.exclude", String.join(",", rules(excludes)));
            }
            settings.put(AclSettings.WRITE_SCOPE, "mirrored");
            notes.add("Unlike MirrorMaker 2, mirror " + flow.name()
                    + " also syncs WRITE and ALL, except on the topic * and on"
                    + " names and prefixes that cover kmirrord's topics or the own topics of " + flow.target()
                    + ". Once it runs, `mirrorctl check " + flow.name()
                    + "` names those ACLs, and the missing ones on groups and transactional ids.");
            seconds("sync.topic.acls.interval.seconds", "acls.sync.interval.ms", settings);
        } else {
            List.of("sync.topic.acls.enabled", "sync.topic.acls.interval.seconds")
                    .forEach(key -> properties.settle(flow, key, PropertyResult.takenOver("ACLs are not synced")));
        }
    }

    private static List<String> rules(List<String> topics) {
        return topics.stream().map(topic -> "topic;" + topic + ";*;*;*").toList();
    }

    private void configs(Map<String, String> settings) {
        var keys = withOldName("config.properties.exclude", "config.properties.blacklist", "topic.properties.exclude")
                .map(text -> Mm2Properties.list(text.replace("\\.", ".")))
                .orElse(List.of());
        keys.stream()
                .filter(key -> !key.matches("[a-z0-9._-]+"))
                .forEach(
                        pattern -> notes.add(
                                "config.properties.exclude " + pattern
                                        + " is a pattern and is not converted. Add the keys that it matches to topic.properties.exclude."));
        var kept = keys.stream().filter(key -> key.matches("[a-z0-9._-]+")).collect(Collectors.joining(","));
        if (!kept.isEmpty()) {
            settings.put("topic.properties.exclude", kept);
        } else {
            List.of("config.properties.exclude", "config.properties.blacklist")
                    .forEach(key -> properties.settle(
                            flow, key, PropertyResult.noEquivalent("topic.properties.exclude accepts only keys")));
        }
    }

    /** Returns the patterns, and adds a note for each difference in meaning. */
    private List<String> patterns(String list, String text) {
        return Mm2Properties.list(text).stream()
                .map(JavaPattern::of)
                .peek(pattern -> {
                    if (!pattern.remark().isEmpty()) {
                        notes.add("Pattern " + pattern.text() + " in " + list + " of " + flow.name() + " "
                                + pattern.remark() + ".");
                    }
                })
                .map(JavaPattern::text)
                .distinct()
                .toList();
    }

    /** Lists had other names before Kafka 2.8. */
    private Optional<String> withOldName(String key, String old, String where) {
        return Stream.of(key, old)
                .map(name -> properties.ofFlow(flow, name, where))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private boolean flag(String key, String where, boolean otherwise) {
        return Mm2Properties.flag(properties.ofFlow(flow, key, where).orElse(null))
                .orElse(otherwise);
    }

    /** Without the setting, a mirror would use the destination's default, which is 1 in Kafka. */
    private void replicas(Map<String, String> settings) {
        Optional<String> given = properties.ofFlow(flow, REPLICATION_FACTOR, REPLICATION_FACTOR);
        settings.put(REPLICATION_FACTOR, given.orElse(DEFAULT_REPLICATION_FACTOR));
        if (given.isEmpty()) {
            notes.add("Mirror " + flow.name() + " has replication.factor=" + DEFAULT_REPLICATION_FACTOR
                    + ", the default of MirrorMaker 2. If applications will fail over to " + flow.target()
                    + ", set it to the replication factor of the source's topics.");
        }
    }

    private void seconds(String key, String setting, Map<String, String> settings) {
        properties.ofFlow(flow, key, setting).ifPresent(value -> {
            if (value.matches("[0-9]{1,18}")) {
                long seconds = Math.clamp(Long.parseLong(value), 1, DAY_SECONDS);
                settings.put(setting, seconds + "000");
                if (seconds != Long.parseLong(value)) {
                    note("has " + setting + "=" + seconds + "000, the accepted value that is closest to " + value
                            + " s.");
                }
            } else {
                properties.settle(
                        flow,
                        key,
                        PropertyResult.noEquivalent(
                                "not a number of seconds: the sync uses the default of " + setting));
            }
        });
    }
}
