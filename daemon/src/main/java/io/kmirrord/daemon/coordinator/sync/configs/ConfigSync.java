// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.TieredSupport;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the topic configs of one mirror's source, in rounds, for as long as this daemon coordinates the mirror: read the state topic to its
 * end, read both sides, decide, record, change. Nothing is written while nothing changes. The next round corrects any late change by a
 * former coordinator. Confined to one thread; blocks.
 */
public final class ConfigSync {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigSync.class);
    /** The subject of reports. */
    public static final String SUBJECT = "configs";

    private final MirrorState state;
    private final Supplier<? extends ClusterConfigs> source;
    private final Function<Map<String, UUID>, Map<String, FormerMirror>> formerMirrors;
    private final UnaryOperator<Set<String>> complete;
    private final DriftWatch drift;
    private final ReplicaDrift replicaDrift;
    private final LeftoverRepair leftovers;
    private final Rounds rounds;
    private final ConfigWrites writes;
    private final ReportWriter reports;

    /**
     * @param source supplies the mirror's current source; may block
     * @param formerMirrors reads which of some topics the source has mirrored from this cluster; blocks
     * @param topicIds requests topic ids from the destination; nonexistent topics are omitted
     * @param replicas reads topics from every broker that has a replica
     * @param complete selects the topics that have all older records that their source retains; blocks
     */
    public ConfigSync(
            MirrorState state,
            Supplier<? extends ClusterConfigs> source,
            Function<Map<String, UUID>, Map<String, FormerMirror>> formerMirrors,
            ClusterConfigs destination,
            Function<Set<String>, Map<String, UUID>> topicIds,
            Function<Set<String>, Map<String, ReplicaViews>> replicas,
            UnaryOperator<Set<String>> complete) {
        this.state = state;
        this.source = source;
        this.formerMirrors = formerMirrors;
        this.complete = complete;
        this.replicaDrift = new ReplicaDrift(state);
        this.drift = new DriftWatch(state, destination, replicaDrift);
        this.writes = new ConfigWrites(state, destination, drift, topicIds);
        this.leftovers = new LeftoverRepair(state, destination, replicas, replicaDrift, writes);
        this.reports = new ReportWriter(state, SUBJECT);
        this.rounds = new Rounds("mirror " + state.mirror() + ": topic configs", this::round, reports::failed);
    }

    public Rounds rounds() {
        return rounds;
    }

    /** Returns the watch of the destination, which needs a thread of its own. */
    public DriftWatch drift() {
        return drift;
    }

    /** Returns the check of every broker, whose results the watch reports and the rounds repair. */
    public ReplicaDrift replicaDrift() {
        return replicaDrift;
    }

    private List<Skipped> round() {
        ConfigFacts facts = writes.facts();
        MirrorSettings settings = facts.settings();
        // The watch records every config that this round may revert.
        DriftWatch.Checked checked = drift.check();
        if (settings != null && leftovers.run(checked, settings.configs())) {
            checked = drift.check();
        }
        ConfigRound done = settings == null
                        || (facts.topics().isEmpty() && facts.elsewhere().isEmpty())
                ? new ConfigRound(facts, Map.of(), Map.of(), List.of())
                : writes.carryOut(compare(checked, settings));
        if (settings != null) {
            rounds.interval(Duration.ofMillis(settings.configs().intervalMs()));
        }
        reports.skipped(facts.reports(), done.skipped());
        reports.tombstones(facts.outdated());
        return Stream.concat(
                        done.skipped().stream(),
                        settle(done.due().isEmpty() && checked.items().isEmpty() ? checked : drift.check()).stream())
                .toList();
    }

    /** A retention that was too short for a while has often deleted nothing, which the log start offsets show. */
    private List<Skipped> settle(DriftWatch.Checked checked) {
        Predicate<ConfigDrift.Removal> repaired =
                one -> !one.compacts() && one.endedMs() > 0 && one.endedMs() <= checked.atMs();
        Set<String> suspects = checked.items().stream()
                .filter(item -> item.reason().equals(SyncReason.RECORDS_REMOVED.name()))
                .map(Skipped::name)
                .collect(Collectors.toSet());
        if (suspects.isEmpty()) {
            return checked.items();
        }
        drift.update(
                checked.facts(),
                complete.apply(suspects),
                (topic, before) -> new ConfigDrift(
                        before.expected(),
                        before.removals().stream().filter(repaired.negate()).toList()));
        return drift.check().items();
    }

    /** Reads both sides, and decides. */
    private ConfigRound compare(DriftWatch.Checked checked, MirrorSettings settings) {
        Map<String, ConfigAnswer> here = checked.here();
        ConfigFacts facts = remoteStorage(checked.facts(), here);
        Set<String> requested = ConfigRound.requested(facts, here);
        Map<String, ConfigAnswer> there = new HashMap<>();
        if (!requested.isEmpty()) {
            ClusterConfigs present = source.get();
            there.putAll(present.read(requested));
        }
        return ConfigRound.of(
                adopt(facts, settings, here, there), settings, here, there, writes.refused(), state.nowMs());
    }

    /** Records the topics that existed before their start. Those that cannot be judged become unreadable in {@code there}. */
    private ConfigFacts adopt(
            ConfigFacts facts,
            MirrorSettings settings,
            Map<String, ConfigAnswer> here,
            Map<String, ConfigAnswer> there) {
        Map<String, UUID> ids = new HashMap<>();
        facts.topics().forEach((name, topic) -> {
            if (topic.adoption() != null && there.containsKey(name)) {
                ids.put(name, topic.id());
            }
        });
        if (ids.isEmpty()) {
            return facts;
        }
        Map<String, FormerMirror> former;
        try {
            former = formerMirrors.apply(ids);
        } catch (NoAnswerException e) {
            ConfigRefusal unknown = new ConfigRefusal(
                    ConfigRefusal.Kind.NOT_NOW, "it is unknown which of them are the source's own: " + e.getMessage());
            ids.keySet().forEach(name -> there.put(name, new ConfigAnswer(null, unknown)));
            return facts;
        }
        Map<String, RecordValue.ConfigSync> adopted =
                ConfigRound.adopted(facts, settings.configs(), here, there, former);
        writes.record(facts, adopted);
        return facts.with(adopted);
    }

    /** Recorded regardless of the source's response, because daemons that replicate into such a topic read it. */
    private ConfigFacts remoteStorage(ConfigFacts facts, Map<String, ConfigAnswer> here) {
        long nowMs = state.nowMs();
        List<Integer> old = state.readOwn(view -> TieredSupport.missing(view, nowMs));
        Map<String, RecordValue.ConfigSync> changed = ConfigRound.remoteStorage(facts, here, old.isEmpty(), nowMs);
        changed.forEach((topic, memory) -> LOG.warn(
                "mirror {}: topic {} {}",
                state.mirror(),
                topic,
                memory.remoteStorage()
                        ? "is blocked: " + TieredSupport.text(old)
                        : "is no longer blocked by its tiered storage"));
        writes.record(facts, changed);
        return facts.with(changed);
    }
}
