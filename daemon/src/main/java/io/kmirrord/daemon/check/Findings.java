// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.check;

import io.kmirrord.statemachine.settings.NameList;
import io.kmirrord.statemachine.settings.Plural;
import io.kmirrord.statemachine.view.SourceProblem;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Findings of a check, as the details of its outcome. Confined to one thread. */
final class Findings {
    private static final int MOST_NAMES = 5;

    /** By what was tried: the problem, and what to do, on a line each. */
    private final Map<String, String> problems = new TreeMap<>();
    /** Topics by right, problem and remedy. */
    private final Map<List<String>, Set<String>> topics = new LinkedHashMap<>();

    private final Map<String, String> advice = new TreeMap<>();
    private String summary = "";

    /** Says what there is, where nothing is wrong. */
    void summary(String text) {
        summary = text;
    }

    /** Adds a detail that is no problem. */
    void advise(String key, String text) {
        advice.put(key, text);
    }

    Map<String, String> advice() {
        return Map.copyOf(advice);
    }

    void add(String what, String problem, String remedy) {
        problems.put(what, new SourceProblem(problem, remedy).stored());
    }

    /** Adds a problem of a topic; those of many topics are one. */
    void topic(String topic, String right, String problem, String remedy) {
        topics.computeIfAbsent(List.of(right, problem, remedy), key -> new LinkedHashSet<>())
                .add(topic);
    }

    String text() {
        return details().isEmpty() ? summary : Plural.of(details().size(), "problem");
    }

    Map<String, String> details() {
        Map<String, String> all = new TreeMap<>(problems);
        topics.forEach((key, names) -> {
            all.put(
                    key.get(0) + " on " + NameList.first(names, MOST_NAMES).text(),
                    new SourceProblem(key.get(1), key.get(2)).stored());
        });
        return all;
    }
}
