// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the items of a report and a readiness item from the daemons' rehearsals. Pure.
 *
 * @param byNode of the working daemons
 */
public record Rehearsals(String mirror, Map<Integer, Rehearsal> byNode) {
    static final String SUBJECT = "rehearsal";
    private static final int SHOWN = 3;

    /** Returns the item of {@code check}, for which a new fault counts too. */
    public ReadinessItem item() {
        List<Skipped> items = items(fault -> true);
        return ReadinessItem.ifAny(Risk.REHEARSAL_FAILED, List.of(), clauses(items.stream()))
                .resolvedBy(
                        items.stream()
                                .map(item -> Reasons.of(FindingCode.REHEARSAL_FAILED, item.reason())
                                        .remedyFor(mirror))
                                .distinct()
                                .map(remedy -> new ReadinessItem.Step(ReadinessItem.Place.ADVICE, remedy))
                                .toList(),
                        Map.of());
    }

    /** Returns the faults behind a finding of some evidence, as a clause. */
    public static String text(Finding finding, Evidence evidence) {
        Stream<Skipped> items = Stream.ofNullable(evidence.reports().get(SUBJECT))
                .flatMap(report -> report.skipped().stream())
                .filter(item -> item.reason().equals(finding.reason()));
        return "a failover could fail: " + NameList.first(clauses(items), SHOWN).joined("; ");
    }

    List<Skipped> items(Predicate<Rehearsal.Fault> wanted) {
        List<Skipped> items = new ArrayList<>();
        new TreeMap<>(byNode)
                .forEach((node, rehearsal) -> rehearsal.of(mirror).stream()
                        .filter(wanted)
                        .collect(Collectors.groupingBy(
                                Rehearsal.Fault::reason,
                                TreeMap::new,
                                Collectors.mapping(Rehearsal.Fault::text, Collectors.joining("; "))))
                        .forEach((reason, text) -> items.add(new Skipped("node", node.toString(), reason, text))));
        return items;
    }

    /** Most faults are reported by every daemon. */
    private static List<String> clauses(Stream<Skipped> items) {
        Map<String, List<String>> nodes = items.collect(Collectors.groupingBy(
                Skipped::text, TreeMap::new, Collectors.mapping(Skipped::name, Collectors.toList())));
        return nodes.entrySet().stream()
                .map(same ->
                        same.getKey() + ", as tested from " + (same.getValue().size() == 1 ? "node " : "nodes ")
                                + NameList.first(same.getValue(), SHOWN).text())
                .toList();
    }
}
