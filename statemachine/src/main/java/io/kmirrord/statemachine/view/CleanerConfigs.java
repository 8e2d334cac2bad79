// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import io.kmirrord.statemachine.Desired;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The configs that an operator raises to extend the deadline of a failback, as a topic set them at a stop. The reverse mirror syncs the
 * raised values, so only this record shows what to restore. Immutable.
 *
 * @param own without the keys that the topic inherited from its brokers
 * @param atMs wall clock of the stop; 0 if nothing is recorded
 */
public record CleanerConfigs(Map<String, String> own, long atMs) {
    public static final CleanerConfigs NONE = new CleanerConfigs(Map.of(), 0);

    private static final String RATIO = "min.cleanable.dirty.ratio";

    /** Kafka's defaults. */
    private static final Map<String, Double> DEFAULTS = Map.of(
            RATIO, 0.5, "max.compaction.lag.ms", (double) Long.MAX_VALUE, TombstoneHistory.RETENTION, 86_400_000.0);

    /** A value that is still raised after this time counts as intended, unless compaction is paused. */
    private static final long REPORTED_MS = 30 * 86_400_000L;

    public CleanerConfigs {
        own = Map.copyOf(own);
    }

    /**
     * Returns the configs at a topic's last stop that was not a drill. Those of an earlier stop stay while they have not been restored.
     * Call it on the view's thread.
     */
    public static CleanerConfigs of(StateView view, StateView.DesiredTopic topic) {
        CleanerConfigs recorded = view.get(new RecordKey.TombstoneHistory(topic.mirror(), topic.topic(), false))
                .map(history -> ((TombstoneHistory) history).stop())
                .map(TombstoneHistory.AfterStop::configs)
                .orElse(NONE);
        // The last sync preceded the stop, whereas a read could already see the operator's change.
        if (topic.state() != Desired.STOPPED
                || view.isDrilled(topic)
                || recorded.atMs >= topic.generation()
                || TombstoneHistory.afterStop(view, topic).equals(TombstoneHistory.NONE)
                || !(view.get(new RecordKey.ConfigSync(topic.mirror(), topic.topic(), topic.generation()))
                                .orElse(null)
                        instanceof RecordValue.ConfigSync sync)) {
            return recorded;
        }
        Map<String, String> own = new HashMap<>(sync.origins().destinationOwn());
        own.putAll(sync.set());
        own.keySet().retainAll(DEFAULTS.keySet());
        return recorded.raised(own, topic.atMs()).isEmpty()
                ? new CleanerConfigs(own, Math.max(topic.atMs(), topic.generation()))
                : recorded;
    }

    /**
     * Returns the keys whose values have changed, in order. A lower value is left out if it can be the restored one: after a move back, a
     * stop has recorded the raised values, and would advise undoing the restore.
     *
     * @param now the configs that the topic sets
     * @param other those at the other cluster's stop
     */
    public List<String> changed(Map<String, String> now, CleanerConfigs other, long nowMs) {
        List<String> raised = raised(now, nowMs);
        boolean recent = atMs > 0 && nowMs - atMs <= REPORTED_MS && !pauses(own);
        Predicate<String> lowered = key ->
                value(now, key) < value(own, key) && (other.atMs == 0 || value(now, key) != value(other.own, key));
        return DEFAULTS.keySet().stream()
                .filter(key -> raised.contains(key) || (recent && lowered.test(key)))
                .sorted()
                .toList();
    }

    /**
     * Returns the keys that now delay the cleaner more, in order.
     *
     * @param now the configs that the topic sets
     */
    public List<String> raised(Map<String, String> now, long nowMs) {
        if (atMs == 0 || (nowMs - atMs > REPORTED_MS && !pauses(now))) {
            return List.of();
        }
        return DEFAULTS.keySet().stream()
                .filter(key -> value(now, key) > value(own, key))
                .sorted()
                .toList();
    }

    /** Returns whether the cleaner never selects the log for its dirty ratio. */
    public static boolean pauses(Map<String, String> configs) {
        return value(configs, RATIO) >= 1;
    }

    private static double value(Map<String, String> configs, String key) {
        String text = configs.getOrDefault(key, "").strip();
        return text.matches("([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE]-?[0-9]{1,3})?")
                ? Double.parseDouble(text)
                : DEFAULTS.getOrDefault(key, 0.0);
    }
}
