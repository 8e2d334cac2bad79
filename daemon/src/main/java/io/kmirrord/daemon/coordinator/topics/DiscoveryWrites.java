// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.wire.Request.CreateTopic;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.NodeCheck;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a discovery plan. Stops come first, because they need the fewest running nodes. For one discovery; blocks.
 */
record DiscoveryWrites(
        MirrorCalls calls,
        Claims claims,
        DiscoveryNotes notes,
        MirrorFacts facts,
        MirrorSettings settings,
        DiscoveryPlan plan) {
    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryWrites.class);

    /** Applies the plan, and records skipped topics in the notes. */
    DiscoveryJob.Found run() {
        List<String> stopped = stop();
        List<SourceTopic> create = plan.create().stream()
                .filter(topic -> claims.retries().mayAsk(topic.name(), calls.nowMs()))
                .toList();
        if (plan.start().isEmpty() && create.isEmpty() && plan.grow().isEmpty()) {
            return new DiscoveryJob.Found(List.of(), List.of(), stopped, List.of());
        }
        String missing = missingNodes();
        if (missing != null) {
            notes.whole(new Refusal(RefusalCode.NODES_UNKNOWN, "new topics and partitions are postponed: " + missing));
            return new DiscoveryJob.Found(List.of(), List.of(), stopped, List.of());
        }
        List<String> grown = grow();
        return new DiscoveryJob.Found(start(withoutDeleted(create)), grown, stopped, List.of());
    }

    /**
     * Returns the topics that still have no partition state, and reports the others as deleted. The plan's states were read before
     * the destination's topics, and not to their end, so they can miss a topic that started shortly before its deletion.
     */
    private List<SourceTopic> withoutDeleted(List<SourceTopic> absent) {
        if (absent.isEmpty()) {
            return absent;
        }
        Set<UUID> withState;
        try {
            withState = calls.state()
                    .read(view -> MirrorFacts.read(view, calls.mirror(), calls.nowMs()))
                    .map(MirrorFacts::withState)
                    .orElse(Set.of());
        } catch (NoAnswerException e) {
            notWritten(e);
            return List.of();
        }
        List<SourceTopic> create = new ArrayList<>();
        for (SourceTopic topic : absent) {
            if (withState.contains(topic.id())) {
                notes.topic(topic.name(), TopicIdentity.deleted(topic.name(), false));
            } else {
                create.add(topic);
            }
        }
        return Collections.unmodifiableList(create);
    }

    private List<String> stop() {
        List<StateRecord> records = plan.stop().stream()
                .map(desired -> TopicWrites.stop(desired, "source-deleted-" + calls.nowMs(), calls.nowMs()))
                .toList();
        try {
            calls.state().write(records);
        } catch (NoAnswerException e) {
            notWritten(e);
            return List.of();
        }
        List<String> stopped = plan.stop().stream().map(DesiredTopic::topic).toList();
        stopped.forEach(topic -> LOG.warn(
                "mirror {}: stopping {}, which was deleted (on.source.delete=stop, or a recovered topic)",
                calls.mirror(),
                topic));
        return stopped;
    }

    /** Describes the nodes that are not guarded; null if all are. */
    private @Nullable String missingNodes() {
        String notYet = "not all nodes have sent a heartbeat yet";
        try {
            NodeCheck check = calls.check(calls.nodes());
            if (check instanceof NodeCheck.Missing missing) {
                return missing.refusal().text();
            }
            Refusal untiered = calls.checkTieredSupport(settings);
            if (untiered != null) {
                return untiered.text();
            }
            return check instanceof NodeCheck.Fine ? null : notYet;
        } catch (NoAnswerException e) {
            return notYet + ": " + Denials.refusal(e.reason(), Permission.DESCRIBE_CLUSTER.onCluster());
        }
    }

    /** Adds partitions, and returns the topics for which that succeeded, in order. */
    private List<String> grow() {
        Map<String, Throwable> failed = calls.parts().destination().createPartitions(plan.grow());
        List<String> grown = new ArrayList<>();
        new TreeMap<>(plan.grow()).forEach((topic, partitions) -> {
            Throwable problem = failed.get(topic);
            if (problem == null) {
                LOG.info("mirror {}: {} has {} partitions now", calls.mirror(), topic, partitions);
                grown.add(topic);
            } else {
                notes.topic(
                        topic,
                        Refusal.about(
                                RefusalCode.PARTITIONS_NOT_ADDED,
                                topic,
                                new Clauses(
                                        "cannot increase the partition count to " + partitions + ": "
                                                + Denials.refusal(problem, Permission.ALTER_TOPICS.on(topic)),
                                        "")));
            }
        });
        return grown;
    }

    /**
     * Claims and creates the new topics, and creates those that were claimed earlier. Returns the new topics.
     *
     * @param create the topics that were claimed earlier
     */
    private List<String> start(List<SourceTopic> create) {
        Map<String, List<String>> loops = Loops.find(calls, plan.start()).mirrors();
        loops.forEach((topic, mirrors) -> notes.topic(topic, Loops.deletedHere(topic, mirrors)));
        List<SourceTopic> all = new ArrayList<>(plan.start());
        all.removeIf(topic -> loops.containsKey(topic.name()));
        all.addAll(create);
        StartAccess access = StartAccess.read(calls, facts, StartAccess.names(all), StartAccess.names(all));
        Map<String, Refusal> open = new HashMap<>(access.rejections());
        access.unknown()
                .forEach((topic, why) ->
                        open.put(topic, Refusal.about(RefusalCode.NOT_CREATED, topic, new Clauses(why, ""))));
        open.forEach(notes::topic);
        all.removeIf(topic -> open.containsKey(topic.name()));
        SourceConfigs configs =
                SourceConfigs.read(calls, settings.configs(), all).withReplicas(calls, facts.definition());
        configs.failed()
                .forEach((topic, why) -> notes.topic(
                        topic, Refusal.about(RefusalCode.SOURCE_CONFIGS_UNREADABLE, topic, new Clauses(why, ""))));
        long now = calls.nowMs();
        long generation = Math.max(now, facts.highestGeneration() + 1);
        DaemonRequest.StartRequest found = new DaemonRequest.StartRequest(
                List.of(), List.of(), generation, false, false, 0, DaemonRequest.StartRequest.EARLIEST, now);
        List<StateRecord> records = new ArrayList<>();
        List<String> started = new ArrayList<>();
        Map<String, CreateTopic> retries = new HashMap<>();
        for (SourceTopic topic : plan.start()) {

            if (configs.configs().containsKey(topic.name())) {
                records.add(TopicWrites.desired(
                        calls.mirror(), topic, "discovery-" + generation, found, LocalRecords.NONE, Map.of(), now));
                retries.put(topic.name(), TopicWrites.creation(calls.mirror(), topic, generation, settings, configs));
                started.add(topic.name());
            }
        }
        for (SourceTopic topic : create) {

            DesiredTopic watched = facts.own().get(topic.name());
            if (configs.configs().containsKey(topic.name()) && watched != null) {
                retries.put(
                        topic.name(),
                        TopicWrites.creation(
                                calls.mirror(), topic, watched.desired().generation(), settings, configs));
            }
        }
        if (calls.facts().filter(DiscoveryPlan::mirrors).isEmpty()) {
            // A concurrent stop arrived, which a new topic would undo: one mirrored topic is enough for discovery to
            // start others.
            retries.keySet().removeAll(started);
            records.clear();
            started.clear();
        }
        return retries.isEmpty() ? List.of() : write(records, retries, started, access);
    }

    private List<String> write(
            List<StateRecord> records, Map<String, CreateTopic> retries, List<String> started, StartAccess access) {
        Claims.Result result;
        started.forEach(topic -> LOG.info("mirror {}: {} is new at the source and is claimed", calls.mirror(), topic));
        try {
            result = claims.write(records, retries, false, access);
        } catch (NoAnswerException e) {
            notWritten(e);
            return List.of();
        }
        result.lost().forEach(notes::topic);
        result.failed().forEach((topic, why) -> LOG.warn("mirror {}: {}: {}", calls.mirror(), topic, why));
        started.removeAll(result.lost().keySet());
        return started;
    }

    private void notWritten(NoAnswerException problem) {
        notes.whole(new Refusal(RefusalCode.STATE_NOT_WRITTEN, String.valueOf(problem.getMessage())));
    }
}
