// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs.Harm;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.ConfigDrift.Removal;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the undeclared configs of mirror topics that cost records or break clients. It reads only the destination, so it works
 * while a sync waits for the source. Thread-safe: its monitor orders all writes of the topics' {@code ConfigSync} records. Blocks,
 * and fails with {@code NoAnswerException}.
 */
public final class DriftWatch {
    /** The subject of reports. */
    public static final String SUBJECT = "drift";

    private static final Logger LOG = LoggerFactory.getLogger(DriftWatch.class);
    private static final long PAUSE_MS = 2_000;
    /** Limits the brokers' load to 200 described topics per second. */
    private static final long PAUSE_PER_TOPIC_MS = 5;

    /** Brokers describe the old value of a config until they have replayed the change. */
    private static final long REPLAY_MS = 5_000;

    private final MirrorState state;
    private final ClusterConfigs destination;
    private final ReplicaDrift replicas;
    private Set<String> awaitingSync = Set.of();
    /** By topic and key, values that the sync is replacing. */
    private final Map<String, Map<String, String>> replaced = new HashMap<>();

    private long replacedUntilMs;
    /** The last check found no topic, so the report is empty. */
    private boolean idle;

    /** The result of a check, and the configs that it read. */
    record Checked(ConfigFacts facts, Map<String, ConfigAnswer> here, List<Skipped> items, long atMs) {}

    DriftWatch(MirrorState state, ClusterConfigs destination, ReplicaDrift replicas) {
        this.replicas = replicas;
        this.state = state;
        this.destination = destination;
    }

    /**
     * Checks once, and returns the time until the next check.
     *
     * @param syncSoon called once for each new finding, and for each topic that was not synced yet
     */
    public synchronized Duration next(Runnable syncSoon) {
        if (idle && await(() -> state.topic().read(this::isIdle))) {
            return Duration.ofMillis(PAUSE_MS);
        }
        Checked checked = check();
        Set<String> waiting = new HashSet<>();
        checked.items().forEach(item -> waiting.add(item.toString()));
        checked.facts().topics().forEach((name, topic) -> {
            if (topic.followed()
                    && (topic.adoption() != null
                            || topic.memory().drift().expected().isEmpty())) {
                waiting.add(name);
            }
        });
        if (!awaitingSync.containsAll(waiting)) {
            syncSoon.run();
        }
        awaitingSync = waiting;

        return Duration.ofMillis(
                Math.max(PAUSE_MS, PAUSE_PER_TOPIC_MS * checked.here().size()));
    }

    /** Tolerates values, by topic and key, for a moment: they were right until the source changed, and the sync replaces them. */
    synchronized void replacing(Map<String, Map<String, String>> values) {
        replaced.putAll(values);
        if (values.values().stream().anyMatch(keys -> !keys.isEmpty())) {
            replacedUntilMs = state.nowMs() + REPLAY_MS;
        }
    }

    private TopicDrift judge(String topic, TopicConfigs here, RecordValue.ConfigSync memory, ConfigSettings settings) {
        Map<String, String> old = replaced.getOrDefault(topic, Map.of());
        ExpectedConfigs expected = ExpectedConfigs.recorded(memory, here, settings)
                .without(key -> ConfigValues.same(old.get(key), here.effective(key)));
        return new TopicDrift(here, expected, settings);
    }

    private ConfigFacts facts() {
        return state.readOwn(view -> ConfigFacts.read(view, state.mirror())).orElse(ConfigFacts.NONE);
    }

    /** Returns whether every topic is stopped. */
    private boolean isIdle(StateView view) {
        return view.topics(state.mirror()).values().stream().allMatch(topic -> topic.state() == Desired.STOPPED);
    }

    /** Reads the destination, and returns once the removals and the report are written. */
    synchronized Checked check() {
        ConfigFacts facts = facts();
        MirrorSettings settings = facts.settings();
        if (settings == null) {
            return new Checked(facts, Map.of(), List.of(), state.nowMs());
        }
        if (state.nowMs() > replacedUntilMs) {
            replaced.clear();
        }
        Map<String, ConfigAnswer> here = destination.read(facts.topics().keySet());
        List<Skipped> items = new ArrayList<>();
        Map<String, ConfigDrift> drifts = new HashMap<>();
        Set<String> defaults = facts.reportedDefaults();
        new TreeMap<>(facts.topics()).forEach((name, topic) -> {
            RecordValue.ConfigSync memory = topic.memory();
            TopicConfigs configs = ConfigRound.configs(here.get(name));
            List<Removal> removals = topic.removals();
            List<Harm> harms = new ArrayList<>();
            if (configs != null && topic.adoption() == null) {
                TopicDrift drift = judge(name, replicas.worst(name, topic, configs), memory, settings.configs());
                removals = drift.removals(removals, state.nowMs());
                removals.removeIf(topic::isDisproved);
                drifts.put(name, new ConfigDrift(memory.drift().expected(), removals));
                harms.addAll(drift.harms());
                harms.removeIf(harm -> harm.effect() != ExpectedConfigs.Effect.COMPACTS
                        && defaults.contains(harm.key())
                        && !configs.own().containsKey(harm.key())
                        && !memory.set().containsKey(harm.key()));
            }
            items.addAll(new DriftNotes(state.mirror(), name).of(harms, removals, memory));
        });
        write(facts, drifts);
        List<StateRecord> report = new ReportWriter(state, SUBJECT).records(facts.driftReports(), items);
        state.write(report);
        if (!report.isEmpty() && !items.isEmpty()) {
            LOG.warn(
                    "mirror {}: topic {} {} ({} in total)",
                    state.mirror(),
                    items.get(0).name(),
                    items.get(0).text(),
                    Plural.of(items.size(), "such finding"));
        }
        idle = facts.topics().isEmpty();
        return new Checked(facts, here, items, state.nowMs());
    }

    /** Changes the records of the topics that are still in the generation of {@code known}. */
    synchronized void update(
            ConfigFacts known, Set<String> topics, BiFunction<String, ConfigDrift, ConfigDrift> change) {
        if (topics.isEmpty()) {
            return;
        }
        ConfigFacts facts = facts();
        Map<String, ConfigDrift> drifts = new HashMap<>();
        facts.topics().forEach((name, topic) -> {
            if (topics.contains(name) && facts.stillFollows(name, known.topics().get(name))) {
                drifts.put(name, change.apply(name, topic.memory().drift()));
            }
        });
        write(facts, drifts);
    }

    private void write(ConfigFacts facts, Map<String, ConfigDrift> drifts) {
        List<StateRecord> records = new ArrayList<>();
        facts.topics().forEach((name, topic) -> {
            RecordValue.ConfigSync memory = topic.memory();
            ConfigDrift drift = drifts.getOrDefault(name, memory.drift());
            if (!drift.equals(memory.drift())) {
                records.add(new StateRecord(
                        new RecordKey.ConfigSync(state.mirror(), name, topic.generation()),
                        memory.after(memory, drift)));
            }
        });
        state.write(records);
    }

    /** Writes the records of a sync, and keeps the drift that was recorded since the sync read them. */
    synchronized void record(Map<RecordKey.ConfigSync, RecordValue.ConfigSync> memories) {
        if (memories.isEmpty()) {
            return;
        }
        Map<RecordKey.ConfigSync, RecordValue.ConfigSync> stored =
                state.readOwn(view -> view.configSyncs(state.mirror()));
        List<StateRecord> records = new ArrayList<>();
        memories.forEach((key, memory) -> {
            RecordValue.ConfigSync before = stored.get(key);
            records.add(new StateRecord(key, before == null ? memory : memory.after(before, before.drift())));
        });
        state.write(records);
    }
}
