// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.mirror.CreatePlan;
import io.kmirrord.model.permission.Coverage;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.permission.Target;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The operator's choices. Immutable.
 *
 * @param destination the name of a cluster; likewise {@code source}, which also names the mirror
 * @param settings of the mirror, without its source
 * @param allowedTopics the value of {@code topics.allowed}; empty for that of an earlier run, or else all topics
 * @param principals existing principals by {@code ROLE} or {@code CLUSTER.ROLE}
 * @param userPrefix precedes the names of new SCRAM users
 * @param oneWay whether the source runs no kmirrord
 * @param archives whether the nodes use the archives instead of the packages
 */
public record SetupOptions(
        String destination,
        String source,
        TopicPatterns topics,
        Map<String, String> settings,
        List<String> allowedTopics,
        Map<String, String> principals,
        String userPrefix,
        boolean oneWay,
        boolean archives) {
    /** Valid as a named cluster, a source profile, a mirror and a directory. */
    private static final Pattern CLUSTER = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_-]{0,63}");

    private static final Pattern TOPIC_WILDCARD = Pattern.compile("[a-zA-Z0-9._*-]+");

    /**
     * Runs the checks that need no cluster.
     *
     * @throws CliException BAD_SETUP, BAD_SETTINGS
     */
    public SetupOptions {
        settings = Map.copyOf(settings);
        allowedTopics = List.copyOf(allowedTopics);
        principals = Map.copyOf(principals);
        for (String name : List.of(destination, source)) {
            require(
                    CLUSTER.matcher(name).matches(),
                    "cluster name '" + name + "'",
                    "1 to 64 of the characters a-z A-Z 0-9 _ -, starting with a letter or digit");
        }
        require(!destination.equalsIgnoreCase(source), "--peer " + source, "another name than that of --cluster");
        require(
                userPrefix.matches("[a-zA-Z0-9._-]{0,100}"),
                "--user-prefix '" + userPrefix + "'",
                "the characters a-z A-Z 0-9 . _ -");
        checkPrincipals(principals, List.of(destination, source));
        checkTopics(topics, allowedTopics);
        require(
                !TopicNames.of(settings).hasPrefix(),
                "a topic prefix in --set",
                "a mirror that keeps the names of its topics; docs/start/install.md describes a setup by hand");
        require(
                !settings.containsKey(SourceSettings.BOOTSTRAP),
                "--set " + SourceSettings.BOOTSTRAP,
                "--peer, which names the source");
        new CreatePlan(
                source, CreatePlan.withSource(settings, Optional.of(source)), topics, TopicPatterns.parse(List.of()));
    }

    private static void checkPrincipals(Map<String, String> principals, List<String> clusters) {
        List<String> keys = new ArrayList<>();
        for (Role role : Account.ROLES) {
            keys.add(Account.word(role));
            clusters.forEach(cluster -> keys.add(cluster + "." + Account.word(role)));
        }
        principals.forEach((key, principal) -> {
            require(keys.contains(key), "role '" + key + "' in --principal", String.join(", ", keys));
            require(
                    principal.matches("[A-Za-z]+:.+")
                            && !principal.endsWith(":*")
                            && Printable.line(principal).equals(principal),
                    "principal '" + Printable.line(principal) + "'",
                    "one principal with its type, such as User:CN=kmirrord");
        });
    }

    private static void checkTopics(TopicPatterns topics, List<String> allowed) {
        require(!topics.isEmpty(), "an empty --topics", "topic names and RE2 patterns");
        allowed.forEach(entry -> require(
                TOPIC_WILDCARD.matcher(entry).matches(),
                "'" + entry + "' in --topics-allowed",
                "topic names in which * stands for any characters, such as orders*,billing-*"));
        for (String pattern : topics.texts()) {
            for (Resource resource : Coverage.of(Resource.Type.TOPIC, pattern).resources()) {
                require(
                        resource.isWildcard() || resource.name().matches("[a-zA-Z0-9._-]+"),
                        "pattern '" + pattern + "', which no topic name can match",
                        "patterns of the characters a-z A-Z 0-9 . _ -");
                require(
                        allowed.isEmpty() || allowed.stream().anyMatch(entry -> covers(entry, resource)),
                        "--topics-allowed " + String.join(",", allowed) + ", which excludes topics of '" + pattern
                                + "'",
                        "a list that also covers " + wildcard(resource));
            }
        }
    }

    /** The star of a prefix can only be matched by a star of the entry, so the entry then covers every name with that prefix. */
    private static boolean covers(String entry, Resource topics) {
        return TopicPatterns.parse(List.of("(" + entry.replace(".", "[.]").replace("*", ".*") + ")"))
                .matches(wildcard(topics));
    }

    private static String wildcard(Resource topics) {
        return topics.prefixed() ? topics.name() + "*" : topics.name();
    }

    private static void require(boolean valid, String value, String accepted) {
        if (!valid) {
            throw CliError.BAD_SETUP.with(value, accepted);
        }
    }

    /** Returns these options with one more mirror setting. */
    public SetupOptions with(String key, String value) {
        Map<String, String> more = new TreeMap<>(settings);
        more.put(key, value);
        return new SetupOptions(
                destination, source, topics, more, allowedTopics, principals, userPrefix, oneWay, archives);
    }

    /** Returns these options with the settings of an earlier run, where they have no value of their own. */
    SetupOptions keeping(Map<String, String> earlier) {
        Map<String, String> all = new TreeMap<>(earlier);
        all.putAll(settings);
        return new SetupOptions(
                destination, source, topics, all, allowedTopics, principals, userPrefix, oneWay, archives);
    }

    /**
     * Returns the value of {@code topics.allowed} in a cluster's bridge settings. Only the option changes a list that exists.
     *
     * @param earlier the value that an earlier run has left
     * @throws io.kmirrord.cli.base.io.CliException BAD_SETUP if that value excludes some of the topics
     */
    String topicsAllowed(Optional<String> earlier) {
        if (!allowedTopics.isEmpty()) {
            return allowedTopics.contains("*") ? "*" : String.join(",", allowedTopics);
        }
        String kept = earlier.orElse("*").strip();
        List<String> entries = Stream.of(kept.split(",", -1))
                .map(String::strip)
                .filter(TOPIC_WILDCARD.asMatchPredicate())
                .toList();
        List<String> excluded = topicResources().stream()
                .filter(resource -> entries.stream().noneMatch(entry -> covers(entry, resource)))
                .map(SetupOptions::wildcard)
                .distinct()
                .toList();
        if (!excluded.isEmpty()) {
            throw CliError.BAD_SETUP.withRemedy(
                    "add `--topics-allowed "
                            + Commands.word(String.join(",", entries) + "," + String.join(",", excluded))
                            + "` or `--topics-allowed '*'`; either needs a rolling restart",
                    String.join(",", excluded) + " in --topics",
                    "topics within the existing topics.allowed=" + Printable.line(kept));
        }
        return kept;
    }

    List<Resource> topicResources() {
        return Scope.of(topics.texts(), List.of(), Set.of()).resources(Target.TOPICS);
    }

    MirrorSettings mirror() {
        return MirrorSettings.usable(CreatePlan.withSource(settings, Optional.of(source)))
                .orElseThrow();
    }

    Optional<String> principal(String cluster, Role role) {
        return Optional.ofNullable(
                principals.getOrDefault(cluster + "." + Account.word(role), principals.get(Account.word(role))));
    }
}
