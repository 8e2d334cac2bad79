// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Commands;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The observed tombstone retention of a topic on one cluster (hazards.md#missed-tombstones). The cleaner fixes a tombstone's expiry when
 * it first passes it, so a later raise does not help, and the lowest value since the last contact counts. All times are wall-clock
 * milliseconds. Immutable.
 *
 * @param retentionMs {@code delete.retention.ms} at the last observation
 * @param earlier lower values, oldest and lowest first
 * @param pausedMs since when the configs have kept the cleaner from running; 0 if they do not
 * @param stop the cleaners' progress after a stop; null in the history of a source
 */
public record TombstoneHistory(
        long retentionMs,
        List<Period> earlier,
        long pausedMs,
        @Nullable AfterStop stop,
        long atMs) implements RecordValue.Dated {
    public static final String RETENTION = "delete.retention.ms";
    /** The topic configs that keep the cleaner from starting a round, in the syntax of kafka-configs.sh. */
    public static final String PAUSE = "min.cleanable.dirty.ratio=1,max.compaction.lag.ms=" + Long.MAX_VALUE;
    /** A duration or deadline that is never reached. Two of them can be added. */
    public static final long NEVER = 1L << 60;
    /** The history of a topic that is not known to have been compacted. */
    public static final TombstoneHistory NONE = new TombstoneHistory(NEVER, List.of(), 0, null, 0);

    private static final String POLICY = "cleanup.policy";
    /** Kafka's default. */
    private static final long DEFAULT_MS = 86_400_000;

    private static final int MOST_PERIODS = 8;

    /** A value, and the time at which another one was first seen. */
    public record Period(long retentionMs, long untilMs) {}

    /**
     * A tombstone starts to expire only when a cleaner reaches it.
     *
     * @param uncleanedMs the last time at which no cleaner had reached a record written after the stop; 0 if none is known
     * @param cleaned whether one has since
     * @param configs see {@link CleanerConfigs#of}
     */
    public record AfterStop(long generation, long uncleanedMs, boolean cleaned, CleanerConfigs configs) {}

    public TombstoneHistory {
        earlier = List.copyOf(earlier);
    }

    /** Returns the history of a topic on its mirror's source. Call it on the view's thread. */
    public static TombstoneHistory ofSource(StateView view, StateView.DesiredTopic topic) {
        return stored(view, topic, true).orElseGet(() -> synced(view, topic, false));
    }

    /** Returns the history of a topic on the view's own cluster, since its stop. Call it on the view's thread. */
    public static TombstoneHistory afterStop(StateView view, StateView.DesiredTopic topic) {
        return stored(view, topic, false)
                .filter(history -> history.stop != null && history.stop.generation() == topic.generation())
                .orElseGet(() -> synced(view, topic, true));
    }

    private static Optional<TombstoneHistory> stored(StateView view, StateView.DesiredTopic topic, boolean onSource) {
        return view.get(new RecordKey.TombstoneHistory(topic.mirror(), topic.topic(), onSource))
                .map(TombstoneHistory.class::cast);
    }

    /** The last config sync is the first observation, and the only one that a release before 0.6.0 has left. */
    private static TombstoneHistory synced(StateView view, StateView.DesiredTopic topic, boolean withOverrides) {
        Map<String, String> configs = new HashMap<>(Map.of(POLICY, "delete"));
        if (view.get(new RecordKey.ConfigSync(topic.mirror(), topic.topic(), topic.generation()))
                        .orElse(null)
                instanceof RecordValue.ConfigSync sync) {
            configs.putAll(sync.set());
            configs.putAll(sync.drift().expected());
        }
        boolean overridden = view.mirror(topic.mirror())
                .filter(mirror -> mirror.config().containsKey("topic.config." + RETENTION)
                        || mirror.config().containsKey("topic.config." + POLICY))
                .isPresent();
        configs.keySet().retainAll(Set.of(POLICY, RETENTION));
        return overridden && !withOverrides ? NONE : NONE.observed(configs::get, 0);
    }

    /**
     * Adds an observation; returns an equal history if nothing has changed.
     *
     * @param configs the effective value of a topic config, or null if it is unknown
     */
    public TombstoneHistory observed(Function<String, @Nullable String> configs, long nowMs) {
        String policy = configs.apply(POLICY);
        boolean compacts = policy == null || policy.contains("compact");
        long value = compacts ? retention(configs.apply(RETENTION)) : retentionMs;
        boolean paused = value != NEVER && (!compacts || pauses(configs));
        if (value == retentionMs && paused == (pausedMs > 0)) {
            return this;
        }
        List<Period> periods = new ArrayList<>(earlier);
        if (value > retentionMs) {
            periods.add(new Period(retentionMs, nowMs));
        }
        periods.removeIf(period -> period.retentionMs() >= value);
        if (periods.size() > MOST_PERIODS) {
            Period oldest = periods.remove(0);
            periods.set(0, new Period(oldest.retentionMs(), periods.get(0).untilMs()));
        }
        return new TombstoneHistory(value, periods, paused ? (pausedMs > 0 ? pausedMs : nowMs) : 0, stop, nowMs);
    }

    private long retention(@Nullable String value) {
        if (value == null || !value.matches("[0-9]{1,19}")) {
            return retentionMs == NEVER ? DEFAULT_MS : retentionMs;
        }
        return value.length() > 18 ? NEVER : Long.parseLong(value);
    }

    /** The cleaner selects a log whose dirty ratio exceeds the minimum, or which has passed its maximum lag. */
    private static boolean pauses(Function<String, @Nullable String> configs) {
        String lag = configs.apply("max.compaction.lag.ms");
        return String.valueOf(configs.apply("min.cleanable.dirty.ratio")).matches("1(\\.0*)?")
                && (lag == null || lag.equals(Long.toString(Long.MAX_VALUE)));
    }

    public TombstoneHistory with(@Nullable AfterStop progress, long nowMs) {
        return new TombstoneHistory(retentionMs, earlier, pausedMs, progress, nowMs);
    }

    /** Returns the earliest time at which a cleaner can have reached a tombstone that was written after a contact and the stop. */
    public long reachedMs(long contactMs) {
        return Math.max(contactMs, stop == null ? 0 : stop.uncleanedMs());
    }

    /** Returns the lowest retention since a time. */
    public long lowestMs(long sinceMs) {
        return earlier.stream()
                .filter(period -> period.untilMs() > sinceMs)
                .mapToLong(Period::retentionMs)
                .reduce(retentionMs, Math::min);
    }

    /** Returns until when every tombstone exists that the cleaners reached after a time; {@link #NEVER} if they were paused before that. */
    public long deadlineMs(long sinceMs) {
        long deadline = Math.min(NEVER, sinceMs + lowestMs(sinceMs));
        return pausedMs > 0 && pausedMs <= deadline ? NEVER : deadline;
    }

    /** Returns the command that sets topic configs, in backticks. */
    public static String command(String bootstrapServers, String topic, String configs) {
        return "`kafka-configs.sh --bootstrap-server " + Commands.word(bootstrapServers) + " --alter --topic " + topic
                + " --add-config " + configs + "`";
    }
}
