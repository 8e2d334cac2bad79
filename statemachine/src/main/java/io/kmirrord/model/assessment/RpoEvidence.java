// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Decides which RPO limits are in force, and derives the findings about them. Pure; to be called on the view's thread. */
public final class RpoEvidence {
    /** Subject of the coordinator's report of the source's limits that no mirror confirms. */
    public static final String ORPHANED = "rpo-orphaned";

    /** A daemon that has stopped cannot withdraw its report. */
    private static final long SILENT_MS = 60_000;

    private RpoEvidence() {}

    /** Returns the reason code of each recorded limit of a mirror that is not in force, by topic. */
    public static Map<String, String> lapsed(StateView view, String mirror) {
        Map<String, RpoLimit> limits = view.rpoLimits(mirror);
        Map<UUID, Long> discontinuities = limits.isEmpty() ? Map.of() : discontinuities(view, mirror);
        Map<String, String> reasons = new TreeMap<>();
        limits.forEach((topic, limit) -> {
            if (view.desiredTopic(mirror, topic)
                    .filter(now -> now.generation() == limit.generation()
                            && limit.topicId().equals(now.topicId()))
                    .isEmpty()) {
                reasons.put(topic, "RESTARTED");
            } else if (!limit.hasProof()) {
                reasons.put(topic, limit.pending() ? "CATCHING_UP" : "NOT_PROVEN");
            } else if (discontinuities.getOrDefault(limit.topicId(), 0L) != limit.discontinuities()) {
                reasons.put(topic, "GAP_OR_TRUNCATION");
            }
        });
        return reasons;
    }

    /** Returns {@link RpoLimit#discontinuities} by topic id. The truncation of a consistent failover is reported separately. */
    public static Map<UUID, Long> discontinuities(StateView view, String mirror) {
        Map<UUID, Long> sums = new HashMap<>();
        view.partitions().stream()
                .filter(id -> id.mirror().equals(mirror))
                .forEach(id -> view.partition(id).ifPresent(state -> {
                    Cuts cuts = state.memory().cuts();
                    sums.merge(
                            id.topicId(),
                            state.memory().gaps().offsets() + cuts.count() - (cuts.rewind() == null ? 0 : 1),
                            Long::sum);
                }));
        return sums;
    }

    /**
     * Returns the items of a destination's findings, by subject. The source of a stopped topic is meant to be closed.
     *
     * @param wanted the rule of each running topic that should have a limit
     */
    static Map<String, List<Skipped>> items(StateView view, String mirror, Map<String, RpoPolicy.Rule> wanted) {
        Map<String, RpoLimit> limits = view.rpoLimits(mirror);
        Set<String> running = new HashSet<>(limits.keySet());
        running.removeIf(topic -> view.desired(mirror, topic)
                .filter(now -> now.state() != Desired.STOPPED)
                .isEmpty());
        running.addAll(wanted.keySet());
        Map<String, List<Skipped>> items = new HashMap<>();
        if (running.isEmpty()) {
            return items;
        }
        Map<String, String> reasons = lapsed(view, mirror);
        wanted.forEach((topic, rule) -> {
            RpoLimit limit = limits.get(topic);
            if (limit == null || limit.maxMs() != rule.maxMs() || limit.releaseAfterMs() != rule.releaseAfterMs()) {
                reasons.putIfAbsent(topic, limit == null ? "NOT_SET" : "OTHER_LIMIT");
            }
        });
        reasons.forEach((topic, reason) -> items.computeIfAbsent(
                        FindingCode.RPO_NOT_IN_FORCE.subject().name(), key -> new ArrayList<>())
                .add(new Skipped("topic", topic, reason, "has an RPO limit that is not in force")));
        alarms(view, false, node -> true)
                .getOrDefault(mirror, Map.of())
                .forEach((topic, code) -> items.computeIfAbsent(code.subject().name(), key -> new ArrayList<>())
                        .add(new Skipped("topic", topic, "ON_DESTINATION", "has unconfirmed records")));
        items.values().forEach(all -> all.removeIf(item -> !running.contains(item.name())));
        return items;
    }

    /** Returns the reports of some nodes about the limits that this cluster enforces, by the name of the other cluster's mirror. */
    public static Map<String, List<Finding>> onSource(StateView view, IntPredicate nodes) {
        Map<String, List<Finding>> findings = new TreeMap<>();
        alarms(view, true, nodes).forEach((mirror, topics) -> {
            Map<FindingCode, List<String>> names = new TreeMap<>();
            topics.forEach((topic, code) ->
                    names.computeIfAbsent(code, key -> new ArrayList<>()).add(topic));
            findings.put(
                    mirror,
                    names.entrySet().stream()
                            .map(one -> new Finding(
                                    one.getKey(), "ON_SOURCE", one.getValue().size(), one.getValue(), -1))
                            .toList());
        });
        return findings;
    }

    /** Returns the limits that this cluster enforces, as some nodes report them. */
    public static List<RpoReport.Enforced> enforced(StateView view, IntPredicate nodes) {
        return reports(view, true, nodes)
                .flatMap(report -> report.enforced().stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the mirror of each topic whose limit this cluster enforces without recent confirmations. The limit of another destination
     * counts only once half of it is used, because that mirror may merely lag.
     */
    public static Map<String, String> unconfirmed(StateView view, String destination) {
        Map<String, String> mirrors = new TreeMap<>();
        alarms(view, true, node -> true)
                .forEach((mirror, topics) -> topics.keySet().forEach(topic -> mirrors.put(topic, mirror)));
        enforced(view, node -> true).stream()
                .filter(limit -> limit.destination().equals(destination))
                .forEach(limit -> limit.unconfirmed().forEach(topic -> mirrors.put(topic, limit.mirror())));
        return mirrors;
    }

    /** Returns the most urgent finding, by mirror and topic. */
    private static Map<String, Map<String, FindingCode>> alarms(StateView view, boolean onSource, IntPredicate nodes) {
        Map<String, Map<String, FindingCode>> alarms = new HashMap<>();
        reports(view, onSource, nodes)
                .flatMap(report -> report.alarms().stream())
                .forEach(alarm -> alarms.computeIfAbsent(alarm.mirror(), key -> new TreeMap<>())
                        .merge(alarm.topic(), code(alarm), (one, two) -> one.compareTo(two) <= 0 ? one : two));
        return alarms;
    }

    private static FindingCode code(RpoReport.Alarm alarm) {
        if (alarm.exceeded()) {
            return FindingCode.RPO_EXCEEDED;
        }
        return alarm.released() ? FindingCode.RPO_RELEASED : FindingCode.RPO_AT_RISK;
    }

    private static Stream<RpoReport> reports(StateView view, boolean onSource, IntPredicate nodes) {
        Map<Integer, RecordValue.Heartbeat> heartbeats = view.heartbeats();
        heartbeats.keySet().removeIf(node -> !nodes.test(node));
        long newestMs = heartbeats.values().stream()
                .mapToLong(RecordValue.Heartbeat::atMs)
                .max()
                .orElse(0);
        return heartbeats.entrySet().stream()
                .filter(one -> newestMs - one.getValue().atMs() < SILENT_MS)
                .flatMap(one -> view.get(new RecordKey.RpoReport(one.getKey(), onSource)).stream())
                .map(RpoReport.class::cast);
    }
}
