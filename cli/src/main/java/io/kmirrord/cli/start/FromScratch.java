// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Sizes;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.decision.CutLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The partitions that a start would replicate from scratch, and the space that their salvages need. Immutable.
 *
 * @param expired partitions whose source may have removed tombstones that they lack
 * @param bytes the size of these and of the partitions that cannot be truncated; -1 where it is unknown
 * @param shortages a clause for each host that has too little space
 * @param unchecked whether the size of a log or the space of a host is unknown
 * @param setting the command that makes these salvages unnecessary
 */
public record FromScratch(
        Set<TopicPartition> expired,
        Map<TopicPartition, Long> bytes,
        boolean needsConsent,
        List<String> shortages,
        boolean unchecked,
        String setting) {
    /** The detail that has the sizes of the affected topics. */
    public static final String LOGS = "logs to replace";

    /** The detail that names the hosts with too little space. */
    public static final String SPACE = "space for salvages";

    public static final FromScratch NONE = new FromScratch(Set.of(), Map.of(), false, List.of(), false, "");

    /**
     * The cluster whose logs are replaced.
     *
     * @param config of its mirror
     * @param configCommand the {@code mirrorctl config} command line, without options, that changes that
     */
    public record Target(
            TopicLookup cluster,
            Map<Integer, RecordValue.Heartbeat> daemons,
            Map<String, String> config,
            String configCommand) {}

    /** Reads the sizes of the logs. Blocks for some seconds at most. */
    public static FromScratch read(Target target, Set<TopicPartition> pastDeadline, Set<TopicPartition> untruncatable) {
        Optional<MirrorSettings> settings = MirrorSettings.usable(target.config());
        Settings.OnLongPause action = settings.map(MirrorSettings::onLongPause).orElse(Settings.OnLongPause.FAIL);
        Set<TopicPartition> expired = action == Settings.OnLongPause.IGNORE ? Set.of() : Set.copyOf(pastDeadline);
        Set<TopicPartition> all = new HashSet<>(expired);
        all.addAll(untruncatable);
        if (all.isEmpty()) {
            return NONE;
        }
        Map<String, DestinationTopic> topics = target.cluster().describe(topics(all));
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        for (TopicPartition partition : all) {
            DestinationTopic topic = topics.get(partition.topic());
            leaders.put(
                    partition,
                    topic == null || partition.partition() >= topic.leaders().size()
                            ? DestinationTopic.NO_LEADER
                            : topic.leaders().get(partition.partition()));
        }
        Map<TopicPartition, Long> bytes = new HashMap<>(target.cluster().sizes(leaders));
        all.forEach(partition -> bytes.putIfAbsent(partition, -1L));
        Map<Integer, Long> needed = new TreeMap<>();
        if (settings.filter(one -> one.limits().salvage() == CutLimits.SalvageScope.UNREPLICATED)
                .isPresent()) {
            // Only the daemons can find how much of these logs the source has.
            Map<String, Map<String, String>> configs = target.cluster().configs(topics(all));
            leaders.keySet()
                    .removeIf(partition -> configs.getOrDefault(partition.topic(), Map.of())
                            .getOrDefault("cleanup.policy", "compact")
                            .contains("compact"));
        }
        leaders.forEach(
                (partition, leader) -> needed.merge(leader, Math.max(0, bytes.getOrDefault(partition, 0L)), Long::sum));
        List<String> shortages = new ArrayList<>();
        boolean unchecked = leaders.size() < all.size() || bytes.containsValue(-1L);
        for (Map.Entry<Integer, Long> need : needed.entrySet()) {
            RecordValue.Heartbeat daemon = target.daemons().get(need.getKey());
            if (daemon == null || daemon.salvageRoom() < 0) {
                unchecked = true;
            } else if (daemon.salvageRoom() < need.getValue()) {
                shortages.add("node " + need.getKey() + " (" + daemon.host() + ") needs " + Sizes.text(need.getValue())
                        + " and has " + Sizes.text(daemon.salvageRoom()));
            }
        }
        return new FromScratch(
                expired,
                Map.copyOf(bytes),
                !untruncatable.isEmpty() || (!expired.isEmpty() && action == Settings.OnLongPause.FAIL),
                List.copyOf(shortages),
                unchecked,
                "`" + target.configCommand() + " --set " + MirrorSettings.SALVAGE_SCOPE + "=unreplicated`");
    }

    private static Set<String> topics(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    /** Returns whether any partition is affected. */
    public boolean emptiesLogs() {
        return !bytes.isEmpty();
    }

    private String sized(Set<TopicPartition> partitions) {
        Map<String, Long> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.merge(
                partition.topic(),
                bytes.getOrDefault(partition, -1L),
                (one, two) -> one < 0 || two < 0 ? -1 : one + two));
        return Texts.some(byTopic.entrySet().stream()
                .map(one ->
                        one.getKey() + " (" + (one.getValue() < 0 ? "size unknown" : Sizes.text(one.getValue())) + ")")
                .toList());
    }

    /** Returns the steps of a plan, each as a verb phrase. */
    public List<String> steps() {
        return expired.isEmpty()
                ? List.of()
                : List.of(
                        "replicate " + sized(expired)
                                + " from scratch where the source has compacted the missing records, because their delete.retention.ms has passed");
    }

    /** Returns the details of a plan. */
    public Map<String, String> details() {
        Map<String, String> details = new TreeMap<>();
        if (bytes.size() > expired.size()) {
            details.put(LOGS, sized(bytes.keySet()));
        }
        if (!shortages.isEmpty() || unchecked) {
            details.put(
                    SPACE,
                    shortages.isEmpty() ? "not checked for every partition" : Texts.some(shortages) + "; " + remedy());
        }
        return details;
    }

    private String remedy() {
        return "free space in salvage.dir or, to salvage only what the source lacks of compacted topics, run "
                + setting;
    }

    /**
     * Rejects a command whose partitions would fail after it has returned.
     *
     * @throws io.kmirrord.cli.base.io.CliException FROM_SCRATCH
     */
    public void require(String verb, String mirror, boolean overwriteLocal) {
        if (needsConsent && !overwriteLocal) {
            throw CliError.FROM_SCRATCH.with(
                    verb,
                    mirror,
                    bytes.size() > expired.size()
                            ? "it would empty partitions of " + sized(bytes.keySet()) + "; a dry run shows why"
                            : "it would " + steps().getFirst());
        }
        if (!shortages.isEmpty() && (overwriteLocal || !expired.isEmpty())) {
            throw CliError.FROM_SCRATCH.withRemedy(
                    remedy() + ", then retry", verb, mirror, "for the salvages, " + Texts.some(shortages));
        }
    }
}
