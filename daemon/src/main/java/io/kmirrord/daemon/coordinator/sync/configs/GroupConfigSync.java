// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.RemovalDelay;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the configs of source groups on the destination. A key that only the destination has is removed only if this
 * coordinator saw the source remove it. Confined to one thread at a time; blocks.
 */
public final class GroupConfigSync {
    private static final Logger LOG = LoggerFactory.getLogger(GroupConfigSync.class);
    private static final String KIND = "group config";
    private static final String OPT_OUT = ", or set groups.configs.sync.enabled=false";
    /** Groups that are compared again in one round, in turn. New groups and groups with a problem do not wait. */
    private static final int AGAIN_PER_ROUND = 1_000;

    private final String mirror;
    private final ClusterConfigs destination;
    /** The source's keys at the last sync without a problem, by group; the least recent first. */
    private final Map<String, Set<String>> synced = new LinkedHashMap<>();

    private final Set<String> failing = new HashSet<>();

    /** By group, the wall clock since which the removal of its configs is delayed. */
    private final Map<String, Long> vanished = new HashMap<>();

    /** @param destination the configs of its groups */
    public GroupConfigSync(String mirror, ClusterConfigs destination) {
        this.mirror = mirror;
        this.destination = destination;
    }

    /** Syncs the configs of groups, and returns the items that are not synced. A cluster that does not respond is reported too. */
    public List<Skipped> run(ClusterConfigs source, Set<String> groups, RemovalDelay delay, long nowMs) {
        synced.keySet().retainAll(groups);
        failing.retainAll(groups);
        vanished.keySet().retainAll(groups);
        Set<String> due = new TreeSet<>(groups);
        due.removeAll(synced.keySet());
        due.addAll(failing);
        synced.keySet().stream().limit(AGAIN_PER_ROUND).forEach(due::add);
        if (due.isEmpty()) {
            return List.of();
        }
        try {
            return sync(source, due, delay, nowMs);
        } catch (NoAnswerException e) {
            return List.of(new Skipped(
                    KIND, Skipped.ALL, SyncReason.UNREADABLE.name(), "not synced: " + Problems.text(e.reason())));
        }
    }

    private List<Skipped> sync(ClusterConfigs source, Set<String> groups, RemovalDelay delay, long nowMs) {
        Map<String, ConfigAnswer> there = source.read(groups);
        Map<String, List<Skipped>> problems = new TreeMap<>();
        Map<String, Map<String, String>> wanted = new TreeMap<>();
        there.forEach((group, answer) -> {
            if (answer.configs() != null) {
                wanted.put(group, answer.configs().own());
            } else if (answer.refusal() != null) {
                problems.put(group, List.of(unreadable(group, answer.refusal())));
            }
        });
        // Most groups have no configs, and then the destination needs no permission.
        Set<String> relevant = new TreeSet<>(wanted.keySet());
        relevant.removeIf(group ->
                wanted.getOrDefault(group, Map.of()).isEmpty() && before(group).isEmpty());
        Map<String, ConfigChange> changes = new TreeMap<>();
        destination.read(relevant).forEach((group, answer) -> {
            if (answer.configs() != null) {
                changes.put(
                        group,
                        change(
                                group,
                                wanted.getOrDefault(group, Map.of()),
                                answer.configs().own()));
            } else if (answer.refusal() != null) {
                problems.put(group, List.of(rejected(group, answer.refusal())));
            }
        });
        changes.values().removeIf(ConfigChange::isEmpty);
        Set<String> emptied = new HashSet<>(changes.keySet());
        emptied.removeIf(group -> !wanted.getOrDefault(group, Map.of()).isEmpty());
        vanished.keySet().removeIf(group -> !emptied.contains(group) && !problems.containsKey(group));
        if (RemovalDelay.isMass(emptied.size(), relevant.size())) {
            emptied.forEach(group -> vanished.putIfAbsent(group, nowMs));
        }
        vanished.forEach((group, sinceMs) -> {
            if (delay.keeps(sinceMs, nowMs)) {
                changes.remove(group);
                String text = "its configs vanished on the source with those of most groups: " + delay.text(sinceMs);
                problems.putIfAbsent(
                        group, List.of(new Skipped(KIND, group, SyncReason.GROUP_CONFIGS_VANISHED.name(), text)));
            }
        });
        problems.putAll(alter(changes));
        failing.removeAll(groups);
        failing.addAll(problems.keySet());
        wanted.forEach((group, configs) -> {
            if (!problems.containsKey(group)) {
                synced.remove(group);
                synced.put(group, configs.keySet());
            }
        });
        return problems.values().stream().flatMap(List::stream).toList();
    }

    private Set<String> before(String group) {
        return synced.getOrDefault(group, Set.of());
    }

    private ConfigChange change(String group, Map<String, String> there, Map<String, String> here) {
        Map<String, String> set = new HashMap<>(there);
        set.entrySet().removeIf(config -> ConfigValues.same(config.getValue(), here.get(config.getKey())));
        Set<String> removed = new HashSet<>(before(group));
        removed.removeAll(there.keySet());
        removed.retainAll(here.keySet());
        return new ConfigChange(set, removed);
    }

    /** Retries a rejected change key by key, so that one invalid value does not block the others. */
    private Map<String, List<Skipped>> alter(Map<String, ConfigChange> changes) {
        Map<String, List<Skipped>> problems = new HashMap<>();
        Map<String, ConfigRefusal> refusals = changes.isEmpty() ? Map.of() : destination.alter(changes);
        changes.forEach((group, change) -> {
            ConfigRefusal refusal = refusals.get(group);
            if (refusal == null) {
                LOG.info(
                        "mirror {}: group {}: configs synced: {}",
                        mirror,
                        Printable.line(group),
                        Printable.line(change.toString()));
            } else if (refusal.kind() == ConfigRefusal.Kind.DENIED) {
                problems.put(group, List.of(rejected(group, refusal)));
            } else {
                change.singly()
                        .forEach((key, single) -> destination
                                .alter(Map.of(group, single))
                                .forEach((same, again) -> problems.computeIfAbsent(group, name -> new ArrayList<>())
                                        .add(rejected(group + " " + key, again))));
            }
        });
        return problems;
    }

    private static Skipped unreadable(String group, ConfigRefusal refusal) {
        boolean denied = refusal.kind() == ConfigRefusal.Kind.DENIED;
        return new Skipped(
                KIND,
                group,
                (denied ? SyncReason.SOURCE_UNAUTHORIZED : SyncReason.UNREADABLE).name(),
                "cannot be read on the source: " + refusal.text()
                        + (denied
                                ? "; "
                                        + Permission.DESCRIBE_GROUP_CONFIGS
                                                .on(group)
                                                .advice(Role.MIRROR)
                                : "; check the source's broker logs")
                        + OPT_OUT);
    }

    private static Skipped rejected(String name, ConfigRefusal refusal) {
        boolean denied = refusal.kind() == ConfigRefusal.Kind.DENIED;
        return new Skipped(
                KIND,
                name,
                (denied ? SyncReason.DESTINATION_UNAUTHORIZED : SyncReason.INVALID_VALUE).name(),
                "cannot be set on the destination: " + refusal.text()
                        + (denied
                                ? "; " + Permission.ALTER_GROUP_CONFIGS.on(name).advice(Role.DAEMON)
                                : "; use a value that both clusters accept")
                        + OPT_OUT);
    }
}
