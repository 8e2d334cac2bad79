// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.PermissionOutcome;
import io.kmirrord.model.view.SourceProblem;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Findings of a check. Confined to one thread. */
final class Findings {
    private static final int MOST_NAMES = 5;

    /** Keyed by the attempted operation. */
    private final Map<String, SourceProblem> problems = new TreeMap<>();
    /** Topics by permission, problem and remedy. */
    private final Map<List<String>, Set<String>> topics = new LinkedHashMap<>();

    private String orderAdvice = "";
    private String summary = "";
    private PermissionOutcome permissions = PermissionOutcome.NONE;

    /** Sets the summary that is shown if there is no problem. */
    void summary(String text) {
        summary = text;
    }

    void permissions(PermissionOutcome tested) {
        permissions = tested;
    }

    void adviseOrder(String text) {
        orderAdvice = text;
    }

    CheckOutcome response(Optional<CheckOutcome.Start> start) {
        return new CheckOutcome(problems(), orderAdvice, start, permissions);
    }

    void add(String what, String problem, String remedy) {
        problems.put(what, new SourceProblem(problem, remedy));
    }

    /** Adds a problem of a topic; the same problem of many topics is reported once. */
    void topic(String topic, String right, String problem, String remedy) {
        topics.computeIfAbsent(List.of(right, problem, remedy), key -> new LinkedHashSet<>())
                .add(topic);
    }

    String text() {
        return problems().isEmpty() ? summary : Plural.of(problems().size(), "problem");
    }

    Map<String, SourceProblem> problems() {
        Map<String, SourceProblem> all = new TreeMap<>(problems);
        topics.forEach((key, names) -> {
            all.put(
                    key.get(0) + " on " + NameList.first(names, MOST_NAMES).text(),
                    new SourceProblem(key.get(1), key.get(2)));
        });
        return all;
    }
}
