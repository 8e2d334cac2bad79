// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the topics that a failover found missing in its history entry. Discovery ends with the failover, and a repeated command must
 * not succeed where the first one failed. Pure; to be called on the view's thread.
 */
public final class MissingTopics {
    /** Prefix of the topic in a key of an outcome's details. The value is the number of offsets, or {@link #UNKNOWN}. */
    private static final String KEY = "missing.";

    private static final String UNKNOWN = "unknown";
    private static final String REASON = Reasons.MISSING_AT_FAILOVER;
    private static final String FACT = "was missing at the failover";

    private MissingTopics() {}

    /** Returns the details to record, from the evidence before the stop and the names in its findings of the rule MISSING. */
    public static Map<String, String> details(Evidence evidence, Set<String> missing) {
        Map<String, String> details = new TreeMap<>();
        evidence.partitions().stream()
                .filter(one -> missing.contains(one.name()))
                .forEach(one -> details.put(KEY + one.topic(), UNKNOWN));
        Stream.ofNullable(evidence.reports().get(Coordinated.DISCOVERY))
                .flatMap(report -> report.skipped().stream())
                .filter(one -> missing.contains(one.name()))
                .forEach(one -> details.put(KEY + one.name(), Objects.toString(one.offsets(), UNKNOWN)));
        return details;
    }

    /** Adds the topics that the last stop of a wholly stopped mirror recorded to its reports, unless they were excluded since. */
    public static MirrorSnapshot recalled(StateView view, MirrorSnapshot facts) {
        Collection<StateView.DesiredTopic> topics = facts.topics().values();
        if (topics.stream().anyMatch(topic -> topic.state() != Desired.STOPPED)) {
            return facts;
        }
        long stoppedMs =
                topics.stream().mapToLong(StateView.DesiredTopic::atMs).max().orElse(Long.MAX_VALUE);
        TopicPatterns excluded = Patterns.parse(facts.definition().excludes());
        Map<String, Skipped> items = new TreeMap<>();
        for (RecordKey.Operation operation : view.operations(facts.mirror()).keySet()) {
            if (view.get(new RecordKey.OperationOutcome(facts.mirror(), operation.operationId()))
                                    .orElse(null)
                            instanceof RecordValue.Outcome outcome
                    && outcome.atMs() >= stoppedMs) {
                outcome.details().forEach((key, offsets) -> {
                    if (key.startsWith(KEY)) {
                        String topic = key.substring(KEY.length());
                        items.put(
                                topic,
                                new Skipped(
                                        "topic",
                                        topic,
                                        REASON,
                                        FACT,
                                        offsets.matches("[0-9]{1,18}") ? Long.valueOf(offsets) : null,
                                        new Clauses(FACT, "")));
                    }
                });
            }
        }
        items.keySet().removeIf(excluded::matches);
        RecordValue.SyncReport recorded =
                new RecordValue.SyncReport(List.copyOf(items.values()), Map.of(REASON, items.size()), stoppedMs);
        return facts.withReports(MirrorReports.union(Map.of(Coordinated.DISCOVERY, recorded), facts.notSynced()));
    }
}
