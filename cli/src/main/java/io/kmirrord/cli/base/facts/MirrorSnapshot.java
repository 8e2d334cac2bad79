// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.settings.Nearest;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statetopic.RpoRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * State of a mirror, copied from the view. Immutable.
 *
 * @param revision of the definition
 * @param topics newest desired state by topic
 * @param states the recorded states, by topic id and partition
 * @param notSynced the skipped items that the daemons last reported, by subject
 * @param verifications the recorded comparisons with the source
 * @param drilled the topics that are stopped for a drill
 */
public record MirrorSnapshot(
        String mirror,
        RecordValue.Mirror definition,
        int revision,
        Map<String, StateView.DesiredTopic> topics,
        Map<UUID, NavigableMap<Integer, Recorded>> states,
        Map<String, RecordValue.SyncReport> notSynced,
        Map<PartitionId, RecordValue.Verification> verifications,
        Set<String> drilled) {

    /**
     * Reads a mirror from the view.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR
     */
    public static MirrorSnapshot of(StateView view, String mirror) {
        return of(view, List.of(mirror)).get(0);
    }

    /** Like {@link #of(StateView, String)}, for several mirrors in one pass. */
    public static List<MirrorSnapshot> of(StateView view, List<String> mirrors) {
        var states = new HashMap<String, Map<UUID, NavigableMap<Integer, Recorded>>>();
        mirrors.forEach(mirror -> states.put(mirror, new HashMap<>()));
        for (PartitionId id : view.partitions()) {
            var topics = states.get(id.mirror());
            if (topics != null) {
                view.partition(id)
                        .ifPresent(state -> topics.computeIfAbsent(id.topicId(), topic -> new TreeMap<>())
                                .put(id.partition(), state));
            }
        }
        var facts = new ArrayList<MirrorSnapshot>();
        states.forEach((mirror, found) -> facts.add(new MirrorSnapshot(
                mirror,
                definition(view, mirror),
                view.revision(mirror),
                view.topics(mirror),
                Map.copyOf(found),
                MirrorReports.of(view, mirror, RpoRules.wanted(view, mirror)),
                view.verifications(mirror),
                view.drilled(mirror))));
        facts.sort(java.util.Comparator.comparing(MirrorSnapshot::mirror));
        return facts;
    }

    /**
     * Returns the definition.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR with the nearest name
     */
    public static RecordValue.Mirror definition(StateView view, String mirror) {
        return view.mirror(mirror).orElseThrow(() -> unknown(mirror, view.mirrors()));
    }

    /** Returns UNKNOWN_MIRROR, with the nearest of the names that exist. */
    public static CliException unknown(String mirror, List<String> names) {
        return CliError.UNKNOWN_MIRROR.with(
                mirror,
                names.isEmpty()
                        ? "; this cluster has no mirrors"
                        : "; closest match: '" + Nearest.to(mirror, names) + "'");
    }

    /** Returns a copy with other reports of skipped items. */
    public MirrorSnapshot withReports(Map<String, RecordValue.SyncReport> reports) {
        return new MirrorSnapshot(mirror, definition, revision, topics, states, reports, verifications, drilled);
    }

    /**
     * Returns a copy without the states that earlier generations left for partitions that no longer exist. A widened mirror topic that is
     * replicated from scratch has its old id, but fewer partitions.
     *
     * @param existing the topics of the mirror's cluster, by name
     */
    public MirrorSnapshot within(Map<String, DestinationTopic> existing) {
        Map<UUID, NavigableMap<Integer, Recorded>> kept = new HashMap<>(states);
        for (StateView.DesiredTopic desired : topics.values()) {
            DestinationTopic topic = existing.getOrDefault(desired.topic(), DestinationTopic.HIDDEN);
            if (!topic.isHidden()
                    && topic.topicId().equals(desired.topicId())
                    && statesOf(topic.topicId()).ceilingKey(topic.leaders().size()) != null) {
                NavigableMap<Integer, Recorded> own = new TreeMap<>(statesOf(topic.topicId()));
                own.tailMap(topic.leaders().size())
                        .values()
                        .removeIf(state -> state.id().generation() < desired.generation());
                kept.put(topic.topicId(), own);
            }
        }
        return new MirrorSnapshot(
                mirror, definition, revision, topics, Map.copyOf(kept), notSynced, verifications, drilled);
    }

    /** Returns the mapping between the source's topic names and those on the mirror's cluster. */
    public TopicNames topicNames() {
        return TopicNames.of(definition.config());
    }

    /** Returns the source's name of one of the mirror's topics. */
    public String sourceName(String topic) {
        return topicNames().source(topic).orElse(topic);
    }

    /** Returns the states of a topic, of any generation; empty while its id is not known. */
    public NavigableMap<Integer, Recorded> statesOf(@Nullable UUID topicId) {
        var found = topicId == null ? null : states.get(topicId);
        return found == null ? new TreeMap<>() : found;
    }
}
