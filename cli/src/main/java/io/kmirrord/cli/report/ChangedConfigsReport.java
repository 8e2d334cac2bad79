// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.view.CleanerConfigs;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configs of a compacted topic that have changed since a stop, as for the deadline of its failback. Immutable.
 *
 * @param topic its name on the active cluster
 * @param since in UTC, the stop
 * @param command restores them on the active cluster, from which the standby gets them
 */
public record ChangedConfigsReport(
        String topic, String since, boolean compactionPaused, List<Config> configs, String command) {

    /** A config's values; null where the topic does not set it. */
    public record Config(
            String key, @Nullable String atStop, @Nullable String now) {}

    /**
     * Describes the given keys.
     *
     * @param now the configs that the topic sets
     * @param bootstrapServers of the active cluster
     */
    public static ChangedConfigsReport of(
            String topic, CleanerConfigs atStop, List<String> keys, Map<String, String> now, String bootstrapServers) {
        String added = keys.stream()
                .filter(atStop.own()::containsKey)
                .map(key -> key + "=" + atStop.own().get(key))
                .collect(Collectors.joining(","));
        String deleted =
                keys.stream().filter(key -> !atStop.own().containsKey(key)).collect(Collectors.joining(","));
        return new ChangedConfigsReport(
                topic,
                Durations.utc(atStop.atMs()),
                CleanerConfigs.pauses(now),
                keys.stream()
                        .map(key -> new Config(key, atStop.own().get(key), now.get(key)))
                        .toList(),
                "kafka-configs.sh --bootstrap-server " + Commands.word(bootstrapServers) + " --alter --topic " + topic
                        + (added.isEmpty() ? "" : " --add-config " + Commands.word(added))
                        + (deleted.isEmpty() ? "" : " --delete-config " + deleted));
    }

    /** Returns a clause that states the change. */
    public String text() {
        return (compactionPaused ? "compaction of " + topic + " is paused; " : "") + "changed in " + topic
                + " since the stop at " + since + ": "
                + configs.stream()
                        .map(one -> one.key() + (one.now() == null ? " (removed)" : "=" + one.now()))
                        .collect(Collectors.joining(", "));
    }

    /** Returns a clause with the command. */
    public String next() {
        return "to restore the configs of " + topic + ", run `" + command + "`";
    }
}
