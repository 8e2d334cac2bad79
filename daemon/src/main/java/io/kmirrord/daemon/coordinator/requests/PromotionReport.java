// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.sync.PartitionMaps;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.settings.Plural;
import io.kmirrord.statemachine.view.RecordValue.Outcome;
import io.kmirrord.statemachine.view.Skipped;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Report of a promotion. Pure; its writer fills in nodes and times. */
final class PromotionReport {
    /** The longest list of an outcome; the count is reported besides. */
    private static final int SHOWN = 20;
    /** These do not pass by waiting. */
    private static final Set<StateName> UNFIT =
            EnumSet.of(StateName.FAILED, StateName.PAUSED, StateName.PAUSING, StateName.STOPPING, StateName.STOPPED);

    private PromotionReport() {}

    /**
     * Partitions that the promotion waits for.
     *
     * @param text for operators
     * @param behind how many records, by partition
     * @param writers who wrote lately, by partition that grew
     */
    record Waiting(String text, String behind, String writers) {
        static final Waiting NOTHING_KNOWN = on("the source has not been checked yet");

        static Waiting on(String text) {
            return new Waiting(text, "", "");
        }

        static Waiting behind(
                Map<TopicPartition, Long> behind,
                Set<TopicPartition> moved,
                Map<TopicPartition, List<String>> producers) {
            List<String> late = new ArrayList<>();
            behind.forEach((partition, records) -> late.add(partition + " by " + records));
            Map<TopicPartition, String> writers = new TreeMap<>(PartitionMaps.BY_NAME);
            moved.forEach(partition -> writers.put(
                    partition,
                    partition + " ("
                            + String.join(", ", producers.getOrDefault(partition, List.of("no known producer")))
                            + ")"));
            String text = late.isEmpty()
                    ? "producers are still writing to " + Plural.of(moved.size(), "partition") + " on the source"
                    : Plural.of(behind.size(), "partition is", "partitions are") + " behind the source";
            return new Waiting(text, shown(late), shown(List.copyOf(writers.values())));
        }
    }

    private static String shown(List<String> texts) {
        String first = texts.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return texts.size() > SHOWN ? first + ", and " + (texts.size() - SHOWN) + " more" : first;
    }

    static Outcome done(int partitions, List<Skipped> skipped) {
        return outcome(
                true,
                Plural.of(partitions, "partition has", "partitions have")
                        + " caught up with the source, and group offsets are synced",
                Map.of(
                        "skipped",
                        shown(skipped.stream()
                                .map(one -> one.kind() + " " + one.name() + ": " + one.text())
                                .toList())));
    }

    static Outcome late(Waiting waiting, String mirror) {
        String writers =
                waiting.writers().isEmpty() ? "" : ". Still receiving writes on the source: " + waiting.writers();
        String behind = waiting.behind().isEmpty() ? "" : " (" + waiting.behind() + ")";
        return outcome(
                false,
                "timed out: " + waiting.text() + behind + writers
                        + ". Mirroring continues; stop the producers and retry the promotion, or, to stop without the"
                        + " unreplicated records, run mirrorctl failover " + mirror,
                Map.of("code", "LAG", "behind", waiting.behind(), "writers", waiting.writers()));
    }

    static Outcome noMirror(String mirror) {
        return outcome(false, "mirror '" + mirror + "' no longer exists", Map.of("code", "NO_MIRROR"));
    }

    /** Returns the outcome if waiting cannot help, or empty if it may. */
    static Optional<Outcome> unfit(PromotionFacts facts) {
        if (!facts.otherwise().isEmpty()) {
            Set<String> texts = new TreeSet<>();
            facts.otherwise()
                    .forEach((topic, desired) -> texts.add(topic
                            + (desired.isEmpty()
                                    ? " is not part of the mirror"
                                    : " has the desired state " + desired)));
            return Optional.of(outcome(
                    false,
                    "only topics that are being mirrored can be promoted: " + String.join(", ", texts),
                    Map.of("code", "NOT_MIRRORED")));
        }
        if (facts.topics().isEmpty()) {
            return Optional.of(outcome(false, "no topic is being mirrored", Map.of("code", "NOT_MIRRORED")));
        }
        Map<TopicPartition, StateName> unfit = new TreeMap<>(PartitionMaps.BY_NAME);
        facts.states().forEach((partition, state) -> {
            if (UNFIT.contains(state)) {
                unfit.put(partition, state);
            }
        });
        return unfit.isEmpty()
                ? Optional.empty()
                : Optional.of(outcome(
                        false,
                        "partitions that are not replicating cannot catch up: "
                                + shown(unfit.entrySet().stream()
                                        .map(one -> one.getKey() + " is " + one.getValue())
                                        .toList())
                                + ". Run mirrorctl recover or mirrorctl resume first, or omit their topics with --topics",
                        Map.of("code", "NOT_MIRRORING")));
    }

    private static Outcome outcome(boolean done, String message, Map<String, String> details) {
        return new Outcome(done, message, -1, 0, details);
    }
}
