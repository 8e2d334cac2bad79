// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.check.ReadinessReport.Item;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out a readiness report. Every open or unknown item keeps its line; remedies are dropped from the end if space is short. Pure. */
record ReadinessText(String mirror, ReadinessReport report, boolean all) {
    private static final int NAMES = 5;
    private static final int STEPS = 3;

    /** @param most lines, unless {@code all} is set */
    List<String> lines(int most) {
        // Items with the same cause share a line.
        Map<List<Object>, List<Item>> causes = new LinkedHashMap<>();
        report.items().stream()
                .filter(Item::needsAttention)
                .sorted(Comparator.comparing(Item::status))
                .forEach(item -> causes.computeIfAbsent(
                                List.of(item.risk(), item.topics(), item.others()), cause -> new ArrayList<>())
                        .add(item));
        List<List<Item>> groups = List.copyOf(causes.values());
        int explained = groups.size();
        while (!all && explained > 0 && layout(groups, explained).size() > most) {
            explained--;
        }
        return layout(groups, explained);
    }

    private List<String> layout(List<List<Item>> groups, int explained) {
        List<String> lines = new ArrayList<>(List.of("", headline()));
        Set<ReadinessItem.Step> shown = new HashSet<>();
        boolean shortened = explained < groups.size();
        for (int index = 0; index < groups.size(); index++) {
            Item item = groups.get(index).get(0);
            lines.add("  " + words(groups.get(index)) + (item.status() == Risk.Status.UNKNOWN ? " (unknown): " : ": ")
                    + item.risk() + Printable.line(affected(item)));
            if (index < explained && !item.remedy().isEmpty()) {
                lines.add("    " + Character.toUpperCase(item.remedy().charAt(0))
                        + item.remedy().substring(1) + ".");
                shortened |= !all && item.steps().size() > STEPS;
                item.steps().stream()
                        .limit(all ? Long.MAX_VALUE : STEPS)
                        .filter(shown::add)
                        .forEach(step -> lines.add("      " + place(step.place()) + ": "
                                + (step.place() == ReadinessItem.Place.ADVICE
                                        ? step.text()
                                        : Commands.bare(step.text()))));
            }
        }
        lines.add("");
        if (shortened) {
            lines.add("More steps: " + Commands.bare("mirrorctl check " + mirror + " --all"));
        }
        if (report.command() != null) {
            lines.add("After the steps above, apply the settings for "
                    + words(report.items().stream()
                            .filter(item -> !item.settings().isEmpty())
                            .toList()) + ", and check again:");
            lines.add("  " + Commands.bare(report.command()));
        }
        if (with(Risk.Status.OPEN).stream()
                .anyMatch(item -> !item.remedy().isEmpty()
                        && Precaution.ofCoordinator().stream()
                                .anyMatch(one -> one.word().equals(item.item())))) {
            lines.add("To accept a risk: "
                    + Commands.bare("mirrorctl config " + mirror + " --set " + Precaution.DISMISSED + "="
                            + Commands.word(Stream.concat(dismissed().stream(), Stream.of("ITEM"))
                                    .collect(Collectors.joining(",")))));
        }
        if (!dismissed().isEmpty()) {
            lines.add("Dismissed: " + String.join(", ", dismissed()));
        }
        report.items().stream()
                .filter(item -> item.intendedCount() > 0)
                .forEach(item -> lines.add(
                        "Intended by acls.exclude: " + Printable.line(names(item.intended(), item.intendedCount()))));
        if ((all || report.ready()) && !with(Risk.Status.READY).isEmpty()) {
            lines.add("Ready: " + words(with(Risk.Status.READY)));
        }
        lines.add("Not checked: " + hiddenSettings()
                + "client settings, passwords, backups of the state topic, and the source's profile of this cluster.");
        return lines;
    }

    /** Returns the entries of {@link Precaution#DISMISSED}. */
    private List<String> dismissed() {
        return Stream.concat(
                        with(Risk.Status.DISMISSED).stream().map(Item::item),
                        report.dismissedKeys().stream().map(key -> Precaution.BROKER_KEY + key))
                .toList();
    }

    private String hiddenSettings() {
        List<String> keys = report.items().stream()
                .flatMap(item -> item.notChecked().stream())
                .toList();
        return keys.isEmpty() ? "" : "hidden broker settings (" + Printable.line(names(keys, keys.size())) + "), ";
    }

    private String headline() {
        String verdict = report.ready()
                ? "Ready for a disaster: "
                : with(Risk.Status.OPEN).isEmpty()
                        ? "Readiness for a disaster is unknown: "
                        : "Not ready for a disaster: ";
        return verdict
                + Stream.of(Risk.Status.values())
                        .filter(status -> !with(status).isEmpty())
                        .map(status -> with(status).size() + " " + status.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", "));
    }

    private List<Item> with(Risk.Status status) {
        return report.items().stream().filter(item -> item.status() == status).toList();
    }

    private String affected(Item item) {
        String names = Stream.of(names(item.topics(), item.topicCount()), names(item.others(), item.otherCount()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        return names.isEmpty() ? "" : " (" + names + ")";
    }

    private String names(List<String> names, int count) {
        List<String> shown = all ? names : names.stream().limit(NAMES).toList();
        return new NameList(shown, count - shown.size()).text();
    }

    private static String words(List<Item> items) {
        return items.stream().map(Item::item).collect(Collectors.joining(", "));
    }

    private static String place(ReadinessItem.Place place) {
        return switch (place) {
            case SOURCE -> "on the source";
            case DESTINATION -> "on the destination";
            case ADVICE -> "what to do";
            case PROFILE -> "merge into the source profile on every host";
        };
    }
}
