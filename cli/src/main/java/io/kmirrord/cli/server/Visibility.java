// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.server.access.Permissions;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The mirrors and topics that a caller may see. Immutable.
 *
 * @param complete the mirrors of which it may see every topic
 * @param hidden the other mirrors and their topics, as far as this cluster knows them
 */
record Visibility(Set<String> mirrors, Set<String> topics, Set<String> complete, Set<String> hidden) {
    /** For an error that occurred before the state topic was read. */
    static final Visibility NONE = new Visibility(Set.of(), Set.of(), Set.of(), Set.of());

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]+");
    private static final Pattern SUFFIX = Pattern.compile("(-[0-9]+)?\\.?$");

    /** @param mirror the only one to show, which the caller may describe; empty: each one that it may describe */
    static Visibility of(Permissions caller, Destination state, String mirror) {
        Map<String, Set<String>> known = state.read(Visibility::topicsByMirror);
        Set<String> mirrors = new HashSet<>(mirror.isEmpty() ? known.keySet() : Set.of(mirror));
        if (mirror.isEmpty()) {
            Set<String> resources = caller.describable(
                    mirrors.stream().map(Permissions::resource).collect(Collectors.toSet()));
            mirrors.removeIf(name -> !resources.contains(Permissions.resource(name)));
        }
        Set<String> topics = caller.describable(mirrors.stream()
                .flatMap(name -> known.getOrDefault(name, Set.of()).stream())
                .collect(Collectors.toSet()));
        Set<String> complete = new HashSet<>(state.read(StateView::mirrors));
        complete.removeIf(name -> !mirrors.contains(name) || !topics.containsAll(known.getOrDefault(name, Set.of())));
        Set<String> hidden = new HashSet<>(known.keySet());
        known.values().forEach(hidden::addAll);
        hidden.removeAll(mirrors);
        hidden.removeAll(topics);
        return new Visibility(mirrors, topics, complete, hidden);
    }

    /** Includes deleted mirrors, and topics that were only matched or named. */
    private static Map<String, Set<String>> topicsByMirror(StateView view) {
        Map<String, Set<String>> known = new HashMap<>();
        for (StateRecord record : view.records()) {
            if (record.key() instanceof RecordKey.OfMirror key) {
                Set<String> names = known.computeIfAbsent(key.mirror(), name -> new HashSet<>());
                if (key instanceof RecordKey.MirrorTopic topic) {
                    names.add(topic.topic());
                } else if (record.value() instanceof RecordValue.SyncReport report) {
                    report.skipped().stream()
                            .filter(one -> one.kind().equals("topic"))
                            .forEach(one -> names.add(one.name()));
                }
            }
        }
        known.forEach((name, names) -> {
            view.mirror(name).ifPresent(definition -> names.addAll(definition.includes()));
            names.removeIf(topic -> !Names.isTopic(topic));
        });
        return known;
    }

    /** Returns whether a name is that of a visible topic or of its partition. */
    boolean showsName(String name) {
        return topics.contains(name) || (!hidden.contains(name) && topics.contains(stem(name)));
    }

    /** Returns whether a sentence that is about a mirror's own topics may be shown. */
    boolean showsText(String mirror, String text) {
        return complete.contains(mirror)
                && NAME.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .noneMatch(word -> hidden.contains(word)
                                || hidden.contains(stem(word))
                                || (word.endsWith(".") && hidden.contains(word.substring(0, word.length() - 1))));
    }

    private static String stem(String word) {
        return SUFFIX.matcher(word).replaceFirst("");
    }
}
