// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups findings by topic and cause. Discovery, the syncs and the partitions each notice the same loss under their own code. Pure. */
public final class Causes {
    /** Descriptions of records that the destination removed, the most informative first. */
    private static final List<String> REMOVAL = Stream.of(
                    SyncReason.HISTORY_DELETED,
                    SyncReason.BEGINNING_LOST,
                    SyncReason.RECORDS_REMOVED,
                    SyncReason.RETAINS_LESS)
            .map(Enum::name)
            .toList();

    /** Rules whose stored items state figures or names that the catalogue cannot know. */
    private static final Set<MoveRule> QUOTED =
            EnumSet.of(MoveRule.MISSING, MoveRule.WIDER, MoveRule.DAMAGED, MoveRule.HARMFUL_CONFIG);

    private record ItemKey(String reason, String name) {}

    /** The names in a finding's scope that belong to one topic. */
    private record Part(MoveTable.Entry entry, List<String> names) {}

    private final Map<String, String> topicOfPartition = new HashMap<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Set<String> deleted = new HashSet<>();
    private final Map<ItemKey, Skipped> items = new HashMap<>();

    /** Missing topics that were taken for one of the unnamed topics of a reason. */
    private final Set<String> attributed = new HashSet<>();

    private Causes(Evidence evidence) {
        for (PartitionEvidence partition : evidence.partitions()) {
            topicOfPartition.put(partition.name(), partition.topic());
            partitionCounts.merge(partition.topic(), 1, Integer::sum);
            if (partition.isActive() && partition.local().deleted()) {
                deleted.add(partition.topic());
            }
        }
        new TreeMap<>(evidence.reports())
                .values().stream()
                        .flatMap(report -> report.skipped().stream())
                        .forEach(item -> items.putIfAbsent(new ItemKey(item.reason(), item.name()), item));
    }

    /**
     * Returns the causes of findings, worst first and then by topic. Every entry occurs in at least one cause.
     *
     * @param evidence from which the entries were derived
     */
    public static List<Cause> of(List<MoveTable.Entry> entries, Evidence evidence) {
        return new Causes(evidence).group(entries);
    }

    private List<Cause> group(List<MoveTable.Entry> entries) {
        List<Cause> causes = new ArrayList<>();
        Map<String, List<Part>> byTopic = new TreeMap<>();
        Map<String, List<MoveTable.Entry>> partlyNamed = new LinkedHashMap<>();
        for (MoveTable.Entry entry :
                entries.stream().sorted(Comparator.comparingInt(Causes::rank)).toList()) {
            Finding finding = entry.finding();
            Map<Optional<String>, List<String>> names =
                    finding.scope().stream().collect(Collectors.groupingBy(name -> topicOf(finding, name)));
            if (names.isEmpty() || names.containsKey(Optional.<String>empty())) {
                causes.add(new Cause(null, finding.count(), entry.meaning(), List.of(entry), false));
                continue;
            }
            names.forEach((topic, own) -> byTopic.computeIfAbsent(topic.orElseThrow(), key -> new ArrayList<>())
                    .add(new Part(entry, own)));
            if (finding.count() > finding.scope().size()) {
                partlyNamed
                        .computeIfAbsent(
                                isRemoval(entry) ? loss(entry) : entry.name() + finding.reason(),
                                key -> new ArrayList<>())
                        .add(entry);
            }
        }
        byTopic.forEach((topic, parts) -> causes.addAll(ofTopic(topic, parts)));
        partlyNamed.values().forEach(same -> unnamed(same, byTopic).ifPresent(causes::add));
        causes.sort(Comparator.comparing(Cause::consequence));
        return List.copyOf(causes);
    }

    private Optional<String> topicOf(Finding finding, String name) {
        return switch (finding.code().scope()) {
            case PARTITIONS -> Optional.ofNullable(topicOfPartition.get(name));
            case TOPICS -> Optional.of(name);
            case ITEMS -> item(finding, name).flatMap(Evidence::topicOf);
        };
    }

    private Optional<Skipped> item(Finding finding, String name) {
        return finding.code().scope() == Finding.Scope.PARTITIONS
                ? Optional.empty()
                : Optional.ofNullable(items.get(new ItemKey(finding.reason(), name)));
    }

    /** Orders explanations before symptoms. Discovery knows more about a topic than its partitions do. */
    private static int rank(MoveTable.Entry entry) {
        Finding finding = entry.finding();
        if (isRemoval(entry)) {
            return REMOVAL.indexOf(finding.reason());
        }
        if (finding.code() == FindingCode.TOPIC_MISSING && !finding.reason().isEmpty()) {
            return 0;
        }
        return REMOVAL.size() + (entry.rule() == MoveRule.LAG ? 1 : 0);
    }

    private static boolean isRemoval(MoveTable.Entry entry) {
        return entry.finding().code() == FindingCode.NOT_SYNCED
                && REMOVAL.contains(entry.finding().reason());
    }

    /** Returns a key that is equal for findings of a topic that describe one loss. */
    private static String loss(MoveTable.Entry entry) {
        if (isRemoval(entry)) {
            return MoveRule.DAMAGED.name();
        }
        return switch (entry.rule()) {
            case MISSING, WIDER, LAG -> entry.rule().name();
            default -> entry.finding().code() + " " + entry.finding().reason();
        };
    }

    private List<Cause> ofTopic(String topic, List<Part> parts) {
        Map<String, List<Part>> byLoss = new LinkedHashMap<>();
        for (Part part : parts) {
            Part cause = parts.stream()
                    .filter(other -> explains(topic, other, part))
                    .findFirst()
                    .orElse(part);
            byLoss.computeIfAbsent(loss(cause.entry()), key -> new ArrayList<>())
                    .add(part);
        }
        List<Cause> causes = new ArrayList<>();
        byLoss.forEach((loss, same) -> {
            same.sort(Comparator.comparing(part -> !loss(part.entry()).equals(loss)));
            causes.add(new Cause(
                    topic,
                    1,
                    text(topic, same.get(0)),
                    same.stream().map(Part::entry).toList(),
                    false));
        });
        return causes;
    }

    private boolean explains(String topic, Part cause, Part symptom) {
        Finding finding = cause.entry().finding();
        if (cause.entry().rule() == MoveRule.MISSING
                && (isDeleted(topic, finding) || RefusalCode.NOT_CREATED.is(finding.reason()))) {
            // Only the source's side of a topic still matters when the destination does not have it.
            return symptom.entry().rule() != MoveRule.RPO && symptom.entry().rule() != MoveRule.HELD;
        }
        return symptom.entry().rule() == MoveRule.LAG
                && !deleted.contains(topic)
                && (finding.code() == FindingCode.PARTITION_FAILED || finding.code() == FindingCode.PAUSED)
                && Set.copyOf(cause.names()).containsAll(symptom.names());
    }

    private boolean isDeleted(String topic, Finding finding) {
        return deleted.contains(topic) || RefusalCode.DELETED_AT_DESTINATION.is(finding.reason());
    }

    private String text(String topic, Part part) {
        MoveTable.Entry entry = part.entry();
        Optional<Skipped> item = item(entry.finding(), part.names().get(0));
        String fact = item.filter(
                        one -> QUOTED.contains(entry.rule()) && one.name().equals(topic))
                .map(Skipped::fact)
                .orElseGet(entry::meaning);
        if (entry.rule() == MoveRule.MISSING) {
            return (item.isEmpty() && deleted.contains(topic) ? "was deleted on the destination" : fact)
                    + item.map(Skipped::offsets)
                            .filter(offsets -> offsets > 0)
                            .map(offsets ->
                                    "; " + Plural.of(offsets, "offset is", "offsets are") + " only on the source")
                            .orElse("");
        }
        if (entry.rule() == MoveRule.WIDER) {
            return item.isPresent() ? fact + ", so keys map differently" : fact;
        }
        int all = partitionCounts.getOrDefault(topic, 0);
        return part.names().contains(topic) || part.names().size() >= all
                ? fact
                : fact + " (" + part.names().size() + " of " + all + " partitions)";
    }

    /** A topic that the report leaves out can still be named by another finding about the same loss, and must not count twice. */
    private Optional<Cause> unnamed(List<MoveTable.Entry> same, Map<String, List<Part>> byTopic) {
        MoveTable.Entry main = same.get(0);
        Finding finding = main.finding();
        int count = finding.count() - finding.scope().size();
        for (Map.Entry<String, List<Part>> topic : byTopic.entrySet()) {
            List<Finding> ofLoss = topic.getValue().stream()
                    .map(Part::entry)
                    .filter(entry -> loss(entry).equals(loss(main)))
                    .map(MoveTable.Entry::finding)
                    .toList();
            // Discovery reports one reason for each topic, so a topic that it names is never among its unnamed ones.
            boolean reported = ofLoss.stream()
                    .anyMatch(other -> other.code() == finding.code()
                            && (isRemoval(main)
                                    ? other.reason().equals(finding.reason())
                                    : !other.reason().isEmpty()));
            if (count > 0
                    && !ofLoss.isEmpty()
                    && !reported
                    && (main.rule() != MoveRule.MISSING
                            || (mayHave(topic.getKey(), finding.reason()) && attributed.add(topic.getKey())))) {
                count--;
            }
        }
        return count > 0 ? Optional.of(new Cause(null, count, main.meaning(), same, true)) : Optional.empty();
    }

    private boolean mayHave(String missingTopic, String reason) {
        return deleted.contains(missingTopic) == RefusalCode.DELETED_AT_DESTINATION.is(reason)
                || RefusalCode.EXISTS_AT_DESTINATION.is(reason);
    }
}
