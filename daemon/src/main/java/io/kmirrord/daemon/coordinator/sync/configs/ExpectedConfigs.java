// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.RecordValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The configs that determine what a mirror topic retains and accepts: the source's, unless the mirror's settings declare a difference.
 * Immutable; pure.
 *
 * @param values by key; a key that is absent may have any value
 */
public record ExpectedConfigs(Map<String, String> values) {
    static final List<String> LIMITS = List.of(TopicConfig.RETENTION_BYTES_CONFIG, TopicConfig.RETENTION_MS_CONFIG);

    private static final List<String> LAGS =
            List.of(TopicConfig.DELETE_RETENTION_MS_CONFIG, TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG);
    private static final String SEGMENT = TopicConfig.SEGMENT_BYTES_CONFIG;
    private static final String TYPE = TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG;
    private static final List<String> KEYS = Stream.of(ConfigValues.INHERITED, TimestampConfigs.KEYS, List.of(SEGMENT))
            .flatMap(List::stream)
            .toList();
    /** By this much Kafka's default batch limit exceeds its smallest segment. */
    private static final int BATCH_OVERHEAD = 12;

    /** The consequence of a config that differs from the expected one. */
    public enum Effect {
        DELETES,
        COMPACTS,
        BREAKS_CLIENTS
    }

    /** A config in effect on the destination that costs records or breaks clients. */
    public record Harm(String key, String value, String expected, Effect effect) {
        /** Returns the reason under which it is reported. */
        public SyncReason reason() {
            return effect == Effect.BREAKS_CLIENTS ? SyncReason.BREAKS_CLIENTS : SyncReason.RETAINS_LESS;
        }

        /** Returns the expected config in the syntax of {@code kafka-configs.sh --add-config}. */
        public String repair() {
            return key + "=" + (expected.contains(",") || expected.isEmpty() ? "[" + expected + "]" : expected);
        }
    }

    public ExpectedConfigs {
        values = Map.copyOf(values);
    }

    /** Derives them from the configs of both topics. */
    public static ExpectedConfigs of(
            TopicConfigs source, TopicConfigs here, ConfigSettings settings, ConfigOrigins origins) {
        // An older source has one timestamp limit under another name.
        Map<String, String> timestamps = TimestampConfigs.withInherited(source, here.inherited(), Set.of());
        Map<String, String> values = new HashMap<>();
        for (String key : KEYS) {
            String value = settings.overrides().get(key);
            if (value == null && settings.takes(key) && !isDeclaredForSource(key, source, origins)) {
                value = TimestampConfigs.KEYS.contains(key)
                        ? timestamps.getOrDefault(key, here.inherited().get(key))
                        : source.effective(key);
            }
            // An empty policy means no cleanup; any other empty value is one that the cluster does not report.
            if (value != null && (!value.isBlank() || key.equals(ConfigValues.CLEANUP))) {
                values.put(key, value);
            }
        }
        return new ExpectedConfigs(values);
    }

    /** Returns those of the last sync. Before it, a topic is expected to keep the configs with which it was created. */
    static ExpectedConfigs recorded(RecordValue.ConfigSync memory, TopicConfigs here, ConfigSettings settings) {
        ConfigOrigins origins = memory.origins();
        if (!memory.drift().expected().isEmpty() || !origins.followsDefaults() || origins.reversal() != null) {
            return new ExpectedConfigs(memory.drift().expected());
        }
        Map<String, String> own = new HashMap<>(memory.set());
        own.putAll(origins.destinationOwn());
        return of(new TopicConfigs(own, here.inherited()), here, settings, origins);
    }

    /** Returns whether the source has a value because the mirror that was reversed declared it for that cluster. */
    public static boolean isDeclaredForSource(String key, TopicConfigs source, ConfigOrigins origins) {
        ConfigOrigins.Reversal reversal = origins.reversal();
        return reversal != null
                && reversal.sourceOwn().containsKey(key)
                && ConfigValues.same(reversal.declared().get(key), source.effective(key));
    }

    /** Returns whether the settings allow the destination's value, whatever the source has. */
    static boolean isDeclared(String key, TopicConfigs here, ConfigSettings settings) {
        String override = settings.overrides().get(key);
        return override == null ? !settings.takes(key) : ConfigValues.same(override, here.effective(key));
    }

    ExpectedConfigs without(Predicate<String> keys) {
        Map<String, String> rest = new HashMap<>(values);
        rest.keySet().removeIf(keys);
        return new ExpectedConfigs(rest);
    }

    /** Returns the configs that a topic would have if it met the expectation. */
    public TopicConfigs appliedTo(TopicConfigs here) {
        Map<String, String> own = new HashMap<>(here.own());
        own.putAll(values);
        return new TopicConfigs(own, here.inherited());
    }

    /** Compares the destination's topic with the expectation. */
    public List<Harm> harms(TopicConfigs here) {
        TopicConfigs expected = appliedTo(here);
        List<Harm> harms = new ArrayList<>();
        BiConsumer<String, Effect> add = (key, effect) -> harms.add(
                new Harm(key, String.valueOf(here.effective(key)), String.valueOf(expected.effective(key)), effect));
        Predicate<String> lower = key -> ConfigValues.isLess(
                key, expected.effective(key), here.effective(key), here.effective(ConfigValues.CLEANUP));
        if (here.isDeleting() && expected.isDeleting()) {
            LIMITS.stream().filter(lower).forEach(key -> add.accept(key, Effect.DELETES));
        } else if (here.isDeleting() && LIMITS.stream().anyMatch(key -> amount(here, key) < Long.MAX_VALUE)) {
            add.accept(ConfigValues.CLEANUP, Effect.DELETES);
        } else if (here.isDeleting() && expected.isCompacted()) {
            // Kafka Connect and schema registries reject a topic of theirs that is not only compacted.
            add.accept(ConfigValues.CLEANUP, Effect.BREAKS_CLIENTS);
        }
        if (here.isCompacted() && expected.isCompacted()) {
            LAGS.stream().filter(lower).forEach(key -> add.accept(key, Effect.COMPACTS));
        } else if (here.isCompacted()) {
            add.accept(ConfigValues.CLEANUP, Effect.COMPACTS);
        }
        if (lower.test(ConfigValues.MAX_BYTES)) {
            add.accept(ConfigValues.MAX_BYTES, Effect.BREAKS_CLIENTS);
        }
        if (lower.test(SEGMENT) && amount(here, SEGMENT) < amount(expected, ConfigValues.MAX_BYTES) - BATCH_OVERHEAD) {
            add.accept(SEGMENT, Effect.BREAKS_CLIENTS);
        }
        if (!ConfigValues.same(here.effective(TYPE), expected.effective(TYPE))) {
            add.accept(TYPE, Effect.BREAKS_CLIENTS);
        } else if ("CreateTime".equals(here.effective(TYPE))) {
            TimestampConfigs.KEYS.stream().filter(lower).forEach(key -> add.accept(key, Effect.BREAKS_CLIENTS));
        }
        return harms;
    }

    private static long amount(TopicConfigs topic, String key) {
        return ConfigValues.amount(Objects.requireNonNullElse(topic.effective(key), ""))
                .longValue();
    }
}
