// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statetopic.Consistency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Definition of a mirror in the state topic. Immutable.
 *
 * @param config as written
 * @param settings parsed from it, with the journal's window once that has switched itself on; null if they cannot be read
 * @param problem why the settings cannot be read; otherwise empty
 * @param sourceClusterId of the cluster that the mirror was created for, null until a daemon has queried the source
 * @param topics newest desired states by topic
 * @param ownRetention topics that do not follow the source's log start offset, see {@link Settings.History#OWN_RETENTION}
 * @param limited topics with an RPO limit
 */
record MirrorInfo(
        String name,
        Map<String, String> config,
        @Nullable MirrorSettings settings,
        String problem,
        @Nullable String sourceClusterId,
        Map<String, StateView.DesiredTopic> topics,
        Set<String> ownRetention,
        Set<String> limited,
        long fetchIntervalMs) {

    /** Reads a view, on its thread. */
    static MirrorInfo of(StateView view, String name, RecordValue.Mirror definition) {
        Map<String, StateView.DesiredTopic> topics = Map.copyOf(view.topics(name));
        Set<String> own = ownRetention(view, name, topics);
        Map<String, String> config = definition.config();
        Map<String, RpoLimit> limits = view.rpoLimits(name);
        Set<String> limited = Set.copyOf(limits.keySet());
        String source = definition.sourceClusterId();
        try {
            MirrorSettings settings = MirrorSettings.parse(Consistency.config(view, name, definition));
            List<String> running = topics.values().stream()
                    .filter(topic -> topic.state() != Desired.STOPPED)
                    .map(StateView.DesiredTopic::topic)
                    .toList();
            long intervalMs = RoundRules.intervalMs(
                    definition, settings, running, limits.values().stream().mapToLong(RpoLimit::maxMs));
            return new MirrorInfo(name, config, settings, "", source, topics, own, limited, intervalMs);
        } catch (SettingsException e) {
            return new MirrorInfo(name, config, null, String.join("; ", e.problems()), source, topics, own, limited, 0);
        }
    }

    /** A topic that existed before its start has no record until its first config sync, which finds out if it is a former source. */
    private static Set<String> ownRetention(StateView view, String name, Map<String, StateView.DesiredTopic> topics) {
        Set<String> own = new HashSet<>();
        topics.forEach((topic, desired) -> {
            RecordValue stored = view.get(new RecordKey.ConfigSync(name, topic, desired.generation()))
                    .orElse(null);
            if (!(stored instanceof RecordValue.ConfigSync sync)
                    || sync.origins().hasOwnRetention()) {
                own.add(topic);
            }
        });
        return Set.copyOf(own);
    }

    /** Returns whether replication must restart because settings have changed. The limit and the interval change while it runs. */
    boolean beginsAnewAfter(MirrorInfo before) {
        return (settings == null) != (before.settings == null) || !unlimited().equals(before.unlimited());
    }

    /** Returns whether an operator has recovered or resumed a topic since. */
    boolean resumesAfter(MirrorInfo before) {
        return topics.values().stream().anyMatch(now -> {
            StateView.DesiredTopic earlier = before.topics.get(now.topic());
            return earlier != null
                    && now.state() == Desired.MIRRORING
                    && now.desired().replaces(earlier.desired());
        });
    }

    private Map<String, String> unlimited() {
        Map<String, String> others = new HashMap<>(config);
        others.remove(MirrorSettings.FETCH_BYTES_PER_SECOND);
        others.remove(MirrorSettings.FETCH_INTERVAL);
        return others;
    }

    /** Returns this daemon's fetch limit for the mirror, in bytes per second; 0 for no limit. */
    long fetchBytesPerSecond() {
        return settings == null ? 0 : settings.fetchBytesPerSecond();
    }

    /**
     * Returns the settings for a topic. A mirror whose settings cannot be read can still be stopped; its retries use the defaults, and no
     * other decision depends on them.
     */
    Settings settings(boolean compacted) {
        MirrorSettings present = settings;
        if (present != null) {
            return present.forTopic(compacted);
        }
        try {
            return MirrorSettings.parse(Map.of("source.bootstrap.servers", "unset:1"))
                    .forTopic(compacted);
        } catch (SettingsException e) {
            throw new IllegalStateException("the defaults can be used", e);
        }
    }
}
