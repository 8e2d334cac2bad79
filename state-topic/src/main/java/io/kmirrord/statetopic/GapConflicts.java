// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.statemachine.settings.MirrorSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Finds the topics that are to get an offset gap, but look like state logs, which stop without one. Only the operator knows whether
 * Flink or a schema registry reads such a topic. Topics have their names on the destination. Pure.
 *
 * @param gap the offsets that a stop is to leave unused; 0 for none
 */
public record GapConflicts(MirrorSettings settings, long gap) {
    /** The mirror setting that turns the detection of state logs off. */
    public static final String STATE_LOGS = "unmarked.state.logs";

    private static final long UNLIMITED_MS = Duration.ofDays(5 * 365).toMillis();

    /**
     * Predicts whether the storage bridge will take a topic for a state log.
     *
     * @param configs the effective configs on the destination; a missing one has Kafka's default
     * @throws NumberFormatException if a retention is not a number, which Kafka does not allow
     */
    public static boolean isStateLog(int partitions, Map<String, String> configs) {
        boolean compacted = Arrays.stream(configs.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
                        .split(",", -1))
                .anyMatch(policy -> policy.strip().equals(TopicConfig.CLEANUP_POLICY_COMPACT));
        long bytes = Long.parseLong(
                configs.getOrDefault(TopicConfig.RETENTION_BYTES_CONFIG, "-1").strip());
        long ms = Long.parseLong(configs.getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "604800000")
                .strip());
        return partitions == 1 && (compacted || (bytes < 0 && (ms < 0 || ms >= UNLIMITED_MS)));
    }

    /**
     * Returns, sorted, the topics that {@code unmarked.topics} selects by neither cluster's name.
     *
     * @throws BadPatternException if that setting has an invalid pattern
     */
    public static List<String> notListed(MirrorSettings settings, Collection<String> topics) {
        TopicPatterns named = TopicPatterns.parse(settings.marks().topics());
        return topics.stream()
                .filter(topic -> !named.matches(topic)
                        && settings.topicNames()
                                .source(topic)
                                .filter(named::matches)
                                .isEmpty())
                .sorted()
                .toList();
    }

    /** Returns, sorted, those of the given state logs that would lose the gap although no setting names them. */
    public List<String> undecided(Collection<String> stateLogs) {
        if (gap <= 0 || !settings.marks().stateLogs()) {
            return List.of();
        }
        try {
            return notListed(settings, stateLogs);
        } catch (BadPatternException e) {
            // Until the pattern is corrected, daemons give every topic the mark and the gap.
            return List.of();
        }
    }
}
