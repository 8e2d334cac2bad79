// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the plans of rounds, and remembers the values that the destination rejected. Confined to one thread; blocks. */
final class ConfigWrites {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigWrites.class);
    /** Topics that are recorded and changed together. */
    private static final int AT_ONCE = 200;
    /** The time after which a rejected value is retried, because the brokers may have been upgraded. */
    private static final long REFUSED_AGAIN_MS =
            LongTimers.of(Duration.ofMinutes(10)).toMillis();

    private final MirrorState state;
    private final ClusterConfigs destination;
    private final DriftWatch drift;
    private final Function<Set<String>, Map<String, UUID>> topicIds;
    private final Map<String, Map<String, RefusedValue>> refused = new HashMap<>();

    ConfigWrites(
            MirrorState state,
            ClusterConfigs destination,
            DriftWatch drift,
            Function<Set<String>, Map<String, UUID>> topicIds) {
        this.state = state;
        this.drift = drift;
        this.destination = destination;
        this.topicIds = topicIds;
    }

    ConfigFacts facts() {
        return state.read(view -> ConfigFacts.read(view, state.mirror())).orElse(ConfigFacts.NONE);
    }

    /** The values that the destination recently rejected, by topic and key. */
    Map<String, Map<String, RefusedValue>> refused() {
        long now = state.nowMs();
        refused.values().forEach(keys -> keys.values().removeIf(one -> now - one.atMs() >= REFUSED_AGAIN_MS));
        refused.values().removeIf(Map::isEmpty);
        return refused;
    }

    void record(ConfigFacts facts, Map<String, RecordValue.ConfigSync> memories) {
        Map<RecordKey.ConfigSync, RecordValue.ConfigSync> records = new LinkedHashMap<>();
        memories.forEach((topic, memory) -> {
            ConfigFacts.Topic known = facts.topics().get(topic);
            if (known != null) {
                records.put(new RecordKey.ConfigSync(state.mirror(), topic, known.generation()), memory);
            }
        });
        drift.record(records);
    }

    /** Applies a round's plan; the result includes the changes that the destination rejected. */
    ConfigRound carryOut(ConfigRound round) {
        List<Skipped> refusals = new ArrayList<>();
        List<String> due = round.due();
        for (int from = 0; from < due.size(); from += AT_ONCE) {
            List<String> topics = due.subList(from, Math.min(from + AT_ONCE, due.size()));
            // The watch must not see the new expectation without the changes, nor the changes without the expectation.
            synchronized (drift) {
                drift.update(
                        round.facts(),
                        Set.copyOf(topics),
                        (topic, before) -> new ConfigDrift(round.expected(topic), before.removals()));
                carryOut(round, topics, refusals);
                Set<String> rejected = refusals.stream().map(Skipped::name).collect(Collectors.toSet());
                drift.replacing(topics.stream()
                        .collect(Collectors.toMap(topic -> topic, topic -> round.replaced(topic, rejected))));
            }
        }
        return round.with(refusals);
    }

    private void carryOut(ConfigRound round, List<String> topics, List<Skipped> refusals) {
        Map<String, RecordValue.ConfigSync> memories = new TreeMap<>();
        Map<String, ConfigChange> changes = new TreeMap<>();
        for (String topic : topics) {
            RecordValue.ConfigSync memory = round.memory(topic);
            if (memory != null) {
                memories.put(topic, memory);
            }
            if (!round.plan(topic).change().isEmpty()) {
                changes.put(topic, round.plan(topic).change());
            }
        }
        // Recorded before the change: after a crash, the next coordinator must know which configs came from the source.
        record(round.facts(), memories);
        if (!changes.isEmpty()) {
            removeOthers(round.facts(), changes);
            change(round, changes, refusals);
        }
    }

    /** A topic that was stopped since the check belongs to its clients, and a recreated topic does not belong to the mirror. */
    void removeOthers(ConfigFacts before, Map<String, ConfigChange> changes) {
        Map<String, UUID> ids = topicIds.apply(Set.copyOf(changes.keySet()));
        ConfigFacts now = facts();
        changes.keySet().removeIf(topic -> {
            ConfigFacts.Topic known = before.topics().get(topic);
            return !now.stillFollows(topic, known)
                    || known == null
                    || !known.id().equals(ids.get(topic));
        });
    }

    private void change(ConfigRound round, Map<String, ConfigChange> changes, List<Skipped> refusals) {
        if (changes.isEmpty()) {
            return;
        }
        Map<String, ConfigRefusal> answers = destination.alter(changes);
        Map<String, NavigableMap<String, ConfigChange>> singly = new TreeMap<>();
        changes.forEach((topic, change) -> {
            ConfigRefusal refusal = answers.get(topic);
            if (refusal == null) {
                done(topic, change, round.plan(topic));
            } else if (refusal.kind() == ConfigRefusal.Kind.DENIED) {
                refusals.add(ConfigNotes.notAlterable(topic, refusal.text()));
            } else if (refusal.kind() == ConfigRefusal.Kind.NOT_NOW) {
                refusals.add(ConfigNotes.notNow(topic, refusal.text()));
            } else if (refusal.kind() == ConfigRefusal.Kind.INVALID) {
                singly.put(topic, change.singly());
            }
        });
        changeSingly(singly, refusals);
    }

    private void done(String topic, ConfigChange change, ConfigPlan plan) {

        LOG.info("mirror {}: topic {}: configs as at the source: {}", state.mirror(), topic, change);
        if (!plan.setBack().isEmpty()) {
            LOG.warn(
                    "mirror {}: topic {}: reverted changes to synced configs on the destination: {}; to keep a"
                            + " different value, set topic.config.KEY on the mirror or add the key to topic.properties.exclude",
                    state.mirror(),
                    topic,
                    plan.setBack());
        }
    }

    /** Retries a rejected change key by key, so that one value does not block the others. Each request has one key of each topic. */
    private void changeSingly(Map<String, NavigableMap<String, ConfigChange>> left, List<Skipped> refusals) {
        while (!left.isEmpty()) {
            Map<String, String> keys = new HashMap<>();
            Map<String, ConfigChange> next = new TreeMap<>();
            left.forEach((topic, changes) -> {
                Map.Entry<String, ConfigChange> first = changes.pollFirstEntry();
                if (first != null) {
                    keys.put(topic, first.getKey());
                    next.put(topic, first.getValue());
                }
            });
            left.values().removeIf(Map::isEmpty);
            Map<String, ConfigRefusal> answers = destination.alter(next);
            next.forEach((topic, change) -> {
                ConfigRefusal refusal = answers.get(topic);
                if (refusal == null) {
                    LOG.info("mirror {}: topic {}: config as at the source: {}", state.mirror(), topic, change);
                } else {
                    refused(topic, keys.getOrDefault(topic, ""), change, refusal, refusals);
                }
            });
        }
    }

    private void refused(String topic, String key, ConfigChange change, ConfigRefusal refusal, List<Skipped> refusals) {
        String value = change.set().get(key);
        refused.computeIfAbsent(topic, name -> new HashMap<>())
                .put(key, new RefusedValue(value, refusal.text(), state.nowMs()));
        refusals.add(ConfigNotes.invalid(topic, key, value, refusal.text()));
    }
}
