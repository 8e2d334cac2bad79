// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * States whether a mirror's applications would recover after a disaster. Immutable.
 *
 * @param ready no item is open or unknown
 * @param items all of them, the most urgent first
 * @param command applies the settings of all items; null if there are none, or if they cannot be applied now
 * @param dismissedKeys the broker configs and features that are dismissed one by one
 */
public record ReadinessReport(
        boolean ready, List<Item> items, @Nullable String command, List<String> dismissedKeys) {
    /**
     * One precaution. Only the lists and {@code settings} contain names; see {@link ReadinessItem}.
     *
     * @param item the word by which it is dismissed
     * @param risk what would happen, or why that is unknown; empty if the item is ready or dismissed
     * @param topicCount can exceed the size of {@code topics}; likewise {@code otherCount} and {@code intendedCount}
     */
    public record Item(
            String item,
            Risk.Status status,
            String risk,
            String remedy,
            List<String> topics,
            int topicCount,
            List<String> others,
            int otherCount,
            List<ReadinessItem.Step> steps,
            Map<String, String> settings,
            List<String> intended,
            int intendedCount,
            List<String> notChecked) {
        boolean needsAttention() {
            return status == Risk.Status.OPEN || status == Risk.Status.UNKNOWN;
        }
    }

    /**
     * Builds the report. Without the source it gives no remedy for open items: a drill or a change of the settings would only make the
     * outage worse.
     *
     * @param outage whether the source is unavailable
     */
    public static ReadinessReport of(String mirror, Map<Precaution, ReadinessItem> results, boolean outage) {
        List<Item> items = new ArrayList<>();
        new TreeMap<>(results).forEach((precaution, result) -> {
            Risk risk = result.risk();
            boolean advised = !outage
                    || risk.status() != Risk.Status.OPEN
                    || !Precaution.ofCoordinator().contains(precaution);
            items.add(new Item(
                    precaution.word(),
                    risk.status(),
                    risk.text(),
                    advised ? risk.remedy(mirror) : "",
                    result.topics().names(),
                    result.topics().count(),
                    result.others().names(),
                    result.others().count(),
                    advised ? result.steps() : List.of(),
                    advised ? new TreeMap<>(result.settings()) : Map.of(),
                    result.intended().names(),
                    result.intended().count(),
                    result.notChecked().names()));
        });
        Map<String, String> settings = new TreeMap<>();
        items.forEach(item -> settings.putAll(item.settings()));
        StringBuilder command = new StringBuilder("mirrorctl config " + mirror);
        settings.forEach((key, value) -> command.append(" --set ").append(Commands.word(key + "=" + value)));
        return new ReadinessReport(
                items.stream().noneMatch(Item::needsAttention),
                items,
                settings.isEmpty() ? null : command.toString(),
                List.of());
    }

    /** Returns this report with the keys that a mirror's settings dismiss. */
    public ReadinessReport withDismissedKeys(Map<String, String> config) {
        return new ReadinessReport(ready, items, command, List.copyOf(Precaution.dismissedKeys(config)));
    }

    /** Returns the line of {@code describe}: none unless items are open, and none during an outage of the source. */
    public static Optional<String> reminder(MirrorReport mirror) {
        boolean running =
                mirror.evidence().partitions().stream().anyMatch(partition -> partition.desired() != Desired.STOPPED);
        return Optional.ofNullable(mirror.evidence().coordinated())
                .filter(coordinated -> running && !mirror.assessment().has(FindingCode.SOURCE_UNREACHABLE))
                .flatMap(coordinated -> openItems(mirror.mirror(), coordinated.readiness()));
    }

    /** Returns the line of {@code start}, which can end before the coordinator's first evaluation. */
    public static Optional<String> afterStart(String mirror, Heartbeats heartbeats) {
        List<RecordValue.Heartbeat> daemons = heartbeats.byNode().entrySet().stream()
                .filter(node -> heartbeats.problem(node.getKey()).isEmpty())
                .map(Map.Entry::getValue)
                .toList();
        ReadinessSummary summary = daemons.stream()
                .flatMap(heartbeat -> Stream.ofNullable(heartbeat.coordinated().get(mirror)))
                .min(Comparator.comparingLong(Coordinated::leaseAgeMs))
                .map(Coordinated::readiness)
                .orElse(ReadinessSummary.NONE);
        return summary.evaluated() || daemons.isEmpty()
                ? openItems(mirror, summary)
                : Optional.of("To see whether the applications would survive a disaster, run `mirrorctl check " + mirror
                        + "`.");
    }

    private static Optional<String> openItems(String mirror, ReadinessSummary summary) {
        return summary.open().isEmpty()
                ? Optional.empty()
                : Optional.of("Not ready for a disaster (" + summary.open().get(0)
                        + (summary.open().size() > 1 ? " and more" : "") + "); run `mirrorctl check " + mirror + "`.");
    }
}
