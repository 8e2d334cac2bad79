// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.cli.apply.YamlNode.Kind;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.mirror.SettingsCheck;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Nearest;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RpoPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a file of mirror definitions, and collects all of its errors. One instance per file. */
public final class MirrorsFile {
    static final String MIRRORS = "mirrors";
    static final String SOURCE = "source";
    static final String TOPICS = "topics";
    static final String EXCLUDE = "exclude";
    static final String SETTINGS = "settings";
    static final String RPO = "rpo";
    static final String MAX = "max";
    static final String RELEASE_AFTER = "release-after";

    private static final List<String> KEYS = List.of(SOURCE, TOPICS, EXCLUDE, SETTINGS, RPO);
    private static final String PATTERNS = "a list of topic names and RE2 patterns of whole names, [] for none";
    /** Replaces a missing source, so that the other settings can be checked. */
    private static final String ANY_SOURCE = "missing:1";

    private final Set<String> reserved;
    private final List<Problem> problems = new ArrayList<>();

    private record Problem(int line, String text) {}

    private MirrorsFile(Set<String> reserved) {
        this.reserved = reserved;
    }

    /**
     * Reads the mirrors that a file defines, in its order.
     *
     * @param name of the file, for messages
     * @param reserved topics that are internal in this installation
     * @throws CliException BAD_DEFINITIONS with every problem
     */
    public static List<MirrorDefinition> read(String name, String document, Set<String> reserved) {
        var file = new MirrorsFile(reserved);
        var mirrors = new ArrayList<MirrorDefinition>();
        try {
            for (var mirror : file.mirrors(YamlNode.read(document))) {
                mirrors.add(file.mirror(mirror));
            }
        } catch (IllegalArgumentException e) {
            throw CliError.BAD_DEFINITIONS.with(name, " " + e.getMessage());
        }
        if (!file.problems.isEmpty()) {
            throw CliError.BAD_DEFINITIONS.with(
                    name,
                    file.problems.stream()
                            .sorted(Comparator.comparingInt(Problem::line))
                            .map(problem -> System.lineSeparator() + "  line " + problem.line() + ": " + problem.text())
                            .collect(Collectors.joining()));
        }
        return mirrors;
    }

    private List<YamlNode> mirrors(YamlNode root) {
        // An empty file is more likely a mistake than a request for no mirrors.
        var mirrors = fields(root, "the file", List.of(MIRRORS)).get(MIRRORS);
        if (mirrors == null) {
            if (root.kind() == Kind.MAP) {
                problem(root, "the file has no '" + MIRRORS + "'; accepted: a map of mirrors by name, {} for none");
            }
            return List.of();
        }
        return List.copyOf(fields(mirrors, "'" + MIRRORS + "'", null).values());
    }

    private MirrorDefinition mirror(YamlNode node) {
        var name = node.key();
        try {
            Names.mirror(name);
        } catch (IllegalArgumentException e) {
            problem(node, String.valueOf(e.getMessage()));
        }
        var fields = fields(node, "mirror " + name, KEYS);
        var definition = new MirrorDefinition(
                name,
                node.kind() == Kind.MAP ? source(node, fields.get(SOURCE)) : ANY_SOURCE,
                patterns(fields.get(TOPICS), name, reserved),
                patterns(fields.get(EXCLUDE), name, Set.of()),
                settings(fields.get(SETTINGS), name),
                policy(fields.get(RPO), name));
        for (var problem : SettingsCheck.problems(definition.config(Map.of()))) {
            problem(nearest(problem.key(), fields, node), "mirror " + name + ": " + problem.text());
        }
        return definition;
    }

    private String source(YamlNode mirror, @Nullable YamlNode source) {
        if (source != null && source.kind() == Kind.TEXT && !source.text().isBlank()) {
            return source.text();
        }
        problem(
                source == null ? mirror : source,
                "mirror " + mirror.key() + " has no '" + SOURCE
                        + "'; accepted: the name of a source profile, or HOST:PORT[,HOST:PORT] of a plaintext source");
        return ANY_SOURCE;
    }

    /** Returns the node of a setting, or else that of the source, so that a line can be reported. */
    private static YamlNode nearest(String key, Map<String, YamlNode> fields, YamlNode mirror) {
        var settings = fields.get(SETTINGS);
        var source = fields.getOrDefault(SOURCE, mirror);
        return settings == null
                ? source
                : settings.children().stream()
                        .filter(setting -> setting.key().equals(key))
                        .findFirst()
                        .orElse(source);
    }

    private @Nullable Map<String, String> settings(@Nullable YamlNode node, String mirror) {
        if (node == null) {
            return null;
        }
        var settings = new TreeMap<String, String>();
        fields(node, "'" + SETTINGS + "' of " + mirror, null).forEach((key, value) -> {
            if (key.equals(SourceSettings.PROFILE) || key.equals(SourceSettings.BOOTSTRAP)) {
                problem(
                        value,
                        key + " is not allowed in '" + SETTINGS + "'; use the '" + SOURCE + "' field of the mirror");
            } else {
                settings.put(key, text(value, key, "a value; remove the line to use the default"));
            }
        });
        return settings;
    }

    private @Nullable RpoPolicy policy(@Nullable YamlNode node, String mirror) {
        if (node == null) {
            return null;
        }
        String what = "'" + RPO + "' of " + mirror;
        if (node.kind() != Kind.LIST) {
            problem(node, what + " is " + form(node) + "; accepted: a list of rules, [] for none");
            return null;
        }
        return new RpoPolicy(node.children().stream()
                .flatMap(item -> rule(item, "an entry of " + what).stream())
                .toList());
    }

    private Optional<RpoPolicy.Rule> rule(YamlNode node, String what) {
        Map<String, String> values = new TreeMap<>();
        fields(node, what, List.of(TOPICS, MAX, RELEASE_AFTER))
                .forEach((key, value) -> values.put(key, text(value, "'" + key + "' of " + what, "one value")));
        String pattern = values.get(TOPICS);
        String max = values.get(MAX);
        if (pattern == null || max == null || pattern.contains(",")) {
            problem(
                    node,
                    what + " needs '" + TOPICS + "', one name or pattern, and '" + MAX + "', a duration or "
                            + RpoPolicies.NONE);
            return Optional.empty();
        }
        try {
            Patterns.withoutReserved(Patterns.parse(List.of(pattern)), reserved);
            return Optional.of(
                    max.equals(RpoPolicies.NONE)
                            ? RpoPolicy.Rule.exempting(pattern)
                            : RpoPolicies.rule(max, Optional.ofNullable(values.get(RELEASE_AFTER)))
                                    .withPattern(pattern));
        } catch (CliException e) {
            problem(node, e.detail());
            return Optional.empty();
        }
    }

    private @Nullable List<String> patterns(@Nullable YamlNode node, String mirror, Set<String> never) {
        if (node == null) {
            return null;
        }
        if (node.kind() != Kind.LIST) {
            problem(node, "'" + node.key() + "' of " + mirror + " is " + form(node) + "; accepted: " + PATTERNS);
            return List.of();
        }
        var patterns = new ArrayList<String>();
        for (var item : node.children()) {
            var pattern = text(item, "an entry of '" + node.key() + "' of " + mirror, PATTERNS);
            if (pattern.contains(",")) {
                problem(item, "'" + pattern + "' has a comma; accepted: one pattern per list entry");
            } else if (item.kind() == Kind.TEXT) {
                check(item, never);
            }
            patterns.add(pattern);
        }
        return patterns.stream().distinct().toList();
    }

    private void check(YamlNode pattern, Set<String> never) {
        try {
            var parsed = Patterns.parse(List.of(pattern.text()));
            if (!never.isEmpty()) {
                Patterns.withoutReserved(parsed, never);
            }
        } catch (CliException e) {
            problem(pattern, e.detail());
        }
    }

    /** Returns a scalar, or records an error if the node is not one. */
    private String text(YamlNode node, String what, String accepted) {
        if (node.kind() != Kind.TEXT) {
            problem(node, what + " is " + form(node) + "; accepted: " + accepted);
        }
        return node.text();
    }

    /**
     * Returns the values of a map by key. Records an error if the node is not a map, and for duplicate or unknown keys.
     *
     * @param accepted keys, null for any
     */
    private Map<String, YamlNode> fields(YamlNode node, String what, @Nullable List<String> accepted) {
        var fields = new LinkedHashMap<String, YamlNode>();
        if (node.kind() != Kind.MAP) {
            problem(
                    node,
                    what + " is " + form(node) + "; accepted: a map"
                            + (accepted == null ? ", {} for an empty one" : " of " + String.join(", ", accepted)));
            return fields;
        }
        for (var field : node.children()) {
            if (accepted != null && !accepted.contains(field.key())) {
                problem(
                        field,
                        what + " has '" + field.key() + "'; accepted: " + String.join(", ", accepted) + "; nearest: "
                                + Nearest.to(field.key(), accepted));
                continue;
            }
            var first = fields.putIfAbsent(field.key(), field);
            if (first != null) {
                problem(field, what + " has '" + field.key() + "' twice, first on line " + first.line());
            }
        }
        return fields;
    }

    private static String form(YamlNode node) {
        return switch (node.kind()) {
            case TEXT -> "'" + node.text() + "'";
            case NOTHING -> "empty";
            case ALIAS -> "the alias *" + node.text() + ", and YAML aliases are not supported";
            case LIST -> "a list";
            case MAP -> "a map";
        };
    }

    private void problem(YamlNode node, String text) {
        problems.add(new Problem(node.line(), text));
    }
}
