// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.Desired;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The configs that an operator raises to extend the deadline of a failback, as a topic set them at a stop. The reverse mirror syncs the
 * raised values, so only this record shows what to restore. Immutable.
 *
 * @param own without the keys that the topic inherited from its brokers
 * @param atMs wall clock of the stop; 0 if nothing is recorded
 * @param settledMs wall clock at which the standby had caught up after the last stop, from when on the configs are the operator's; 0 before
 * @param restored whether a config was restored then, which the standby follows only after {@code source.shrink.delay.ms}
 */
public record CleanerConfigs(Map<String, String> own, long atMs, long settledMs, boolean restored) {
    public static final CleanerConfigs NONE = new CleanerConfigs(Map.of(), 0);

    /** The advised raise of {@code delete.retention.ms}: a week. */
    public static final long EXTENSION_MS = 7 * 86_400_000L;

    private static final String LAG = "max.compaction.lag.ms";

    private static final String RATIO = "min.cleanable.dirty.ratio";

    /** Kafka's defaults. */
    private static final Map<String, Double> DEFAULTS =
            Map.of(RATIO, 0.5, LAG, (double) Long.MAX_VALUE, TombstoneHistory.RETENTION, 86_400_000.0);

    /** A value that is still raised after this time counts as intended, unless compaction is paused. */
    private static final long TEMPORARY_MS = 30 * 86_400_000L;

    public CleanerConfigs {
        own = Map.copyOf(own);
    }

    /** Creates the configs of a stop whose standby has not caught up yet. */
    public CleanerConfigs(Map<String, String> own, long atMs) {
        this(own, atMs, 0, false);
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
     * Returns the keys to restore: those that were raised since the stop, and still have the values that were advised.
     *
     * @param now the configs that the topic sets
     * @param inherited the values that apply if it sets none
     */
    public List<String> advised(Map<String, String> now, Map<String, String> inherited, long nowMs) {
        double before =
                value(own.containsKey(TombstoneHistory.RETENTION) ? own : inherited, TombstoneHistory.RETENTION);
        Map<String, Double> advice =
                Map.of(RATIO, 1.0, LAG, (double) Long.MAX_VALUE, TombstoneHistory.RETENTION, before + EXTENSION_MS);
        if (raised(now, nowMs).isEmpty()) {
            return List.of();
        }
        return advice.entrySet().stream()
                .filter(one -> now.containsKey(one.getKey()) && value(now, one.getKey()) == one.getValue())
                .map(Map.Entry::getKey)
                .filter(key -> !own.containsKey(key) || value(own, key) != value(now, key))
                .filter(key -> !key.equals(LAG) || pauses(now))
                .sorted()
                .toList();
    }

    /**
     * Returns the keys that now delay the cleaner more, in order.
     *
     * @param now the configs that the topic sets
     */
    public List<String> raised(Map<String, String> now, long nowMs) {
        // A standby follows a restoration well within a week. A later raise is the operator's own.
        boolean settled = settledMs > 0 && (!restored || nowMs - settledMs > EXTENSION_MS);
        if (atMs == 0 || settled || (nowMs - atMs > TEMPORARY_MS && !pauses(now))) {
            return List.of();
        }
        return DEFAULTS.keySet().stream()
                .filter(key -> value(now, key) > value(own, key))
                .sorted()
                .toList();
    }

    /** Returns whether the cleaner never selects the log for its dirty ratio. */
    private static boolean pauses(Map<String, String> configs) {
        return value(configs, RATIO) >= 1;
    }

    private static double value(Map<String, String> configs, String key) {
        String text = configs.getOrDefault(key, "").strip();
        return text.matches("([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE]-?[0-9]{1,3})?")
                ? Double.parseDouble(text)
                : DEFAULTS.getOrDefault(key, 0.0);
    }
}
