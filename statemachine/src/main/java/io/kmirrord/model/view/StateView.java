// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current contents of {@code __mirror_state}. Confined to one thread.
 *
 * <p>A table holds the newest value per key, and the winners among competing keys are pure functions of it. The table matches what
 * compaction guarantees to keep: the last record of each key; a tombstone removes its key. No record is accepted or rejected based on
 * earlier records, so the view does not depend on them (hazards.md#late-state-writes).
 */
public final class StateView {
    private static final Comparator<RecordKey.MirrorPartitionState> BY_LEADERSHIP = Comparator.comparingLong(
                    RecordKey.MirrorPartitionState::generation)
            .thenComparingInt(RecordKey.MirrorPartitionState::leaderEpoch);

    private static final Comparator<RecordKey.Mirror> BY_REVISION =
            Comparator.comparingInt(RecordKey.Mirror::revision).thenComparing(RecordKey.Mirror::operationId);

    private record TopicName(String mirror, String topic) {}

    private final Map<RecordKey, RecordValue> others = new HashMap<>();
    private final Map<String, NavigableMap<RecordKey.Mirror, RecordValue.Mirror>> mirrors = new HashMap<>();
    private final Map<TopicName, Map<RecordKey.MirrorTopic, RecordValue.MirrorTopic>> topics = new HashMap<>();
    private final Map<PartitionId, NavigableMap<RecordKey.MirrorPartitionState, RecordValue.MirrorPartitionState>>
            partitions = new HashMap<>();

    /** The results of {@link #topics(String)}: every periodic job of every mirror reads them, and they rarely change. */
    private final Map<String, NavigableMap<String, DesiredTopic>> newestTopics = new HashMap<>();

    /**
     * Applies a record. Idempotent. Values of one key may come in any order, unless they are dated; its tombstone comes last.
     *
     * @throws IllegalArgumentException if the value does not match the key's type
     */
    public void apply(StateRecord record) {
        RecordKey key = record.checked().key();
        RecordValue value = record.value();
        if (key instanceof RecordKey.MirrorPartitionState it) {
            put(partitions, it.id(), it, (RecordValue.MirrorPartitionState) value, new TreeMap<>(BY_LEADERSHIP));
        } else if (key instanceof RecordKey.MirrorTopic it) {
            TopicName name = new TopicName(it.mirror(), it.topic());
            put(topics, name, it, (RecordValue.MirrorTopic) value, new HashMap<>());
            newestTopics.remove(it.mirror());
        } else if (key instanceof RecordKey.Mirror it) {
            put(mirrors, it.mirror(), it, (RecordValue.Mirror) value, new TreeMap<>(BY_REVISION));
            newestTopics.remove(it.mirror());
        } else if (value == null) {
            others.remove(key);
        } else if (value instanceof RecordValue.Dated) {
            others.put(key, value);
        } else {
            others.merge(key, value, StateView::greater);
        }
    }

    private static <G, K, V extends RecordValue, M extends Map<K, V>> void put(
            Map<G, M> groups, G group, K key, @Nullable V value, M fresh) {
        if (value != null) {
            groups.computeIfAbsent(group, name -> fresh).merge(key, value, StateView::greater);
            return;
        }
        M present = groups.get(group);
        if (present != null) {
            present.remove(key);
            if (present.isEmpty()) {
                groups.remove(group);
            }
        }
    }

    private static <V extends RecordValue> V greater(V one, V two) {
        return two.order() >= one.order() ? two : one;
    }

    /** Returns the definition of a mirror, empty if it does not exist or was deleted. */
    public Optional<RecordValue.Mirror> mirror(String name) {
        NavigableMap<RecordKey.Mirror, RecordValue.Mirror> revisions = mirrors.get(name);
        return revisions == null
                ? Optional.empty()
                : Optional.of(revisions.lastEntry().getValue()).filter(mirror -> !mirror.deleted());
    }

    /** Returns the names of the mirrors that exist, in order. */
    public List<String> mirrors() {
        return mirrors.keySet().stream()
                .filter(name -> mirror(name).isPresent())
                .sorted()
                .toList();
    }

    /** Returns the greatest revision of a mirror's definition, deleted ones included; 0 if there never was one. */
    public int revision(String mirror) {
        NavigableMap<RecordKey.Mirror, RecordValue.Mirror> revisions = mirrors.get(mirror);
        return revisions == null ? 0 : revisions.lastKey().revision();
    }

    /**
     * Desired state of a topic.
     *
     * @param topicId null until known
     */
    public record DesiredTopic(
            String mirror, String topic, @Nullable UUID topicId, DesiredState desired, long atMs) {
        /** State that every partition should reach. */
        public Desired state() {
            return desired.state();
        }

        /** Returns the generation of the mirror topic, see {@link DesiredState}. */
        public long generation() {
            return desired.generation();
        }
    }

    /** Returns the topics of a mirror with the newest desired state of each, by name in order. */
    public Map<String, DesiredTopic> topics(String mirror) {
        return mirror(mirror).isEmpty()
                ? new TreeMap<>()
                : new TreeMap<>(newestTopics.computeIfAbsent(mirror, this::findTopics));
    }

    private NavigableMap<String, DesiredTopic> findTopics(String mirror) {
        NavigableMap<String, DesiredTopic> found = new TreeMap<>();
        topics.keySet().forEach(name -> {
            if (name.mirror().equals(mirror)) {
                desiredTopic(mirror, name.topic()).ifPresent(topic -> found.put(name.topic(), topic));
            }
        });
        return found;
    }

    /** Returns every mirror's desired state of topics of a name. */
    public List<DesiredTopic> desiredByMirrors(String topic) {
        return mirrors().stream()
                .flatMap(mirror -> desiredTopic(mirror, topic).stream())
                .toList();
    }

    /** Returns one entry of {@link #topics}, without scanning the others. */
    public Optional<DesiredTopic> desiredTopic(String mirror, String topic) {
        return newestDesired(mirror, topic)
                .map(entry -> new DesiredTopic(
                        mirror,
                        topic,
                        entry.getValue().topicId(),
                        desiredOf(entry),
                        entry.getValue().atMs()));
    }

    /** Returns the greatest generation that a definition, a desired state or a partition's state of a mirror names; 0 if none. */
    public long highestGeneration(String mirror) {
        long highest = mirrors.containsKey(mirror)
                ? mirrors.get(mirror).lastEntry().getValue().sinceGeneration()
                : 0;
        for (Map.Entry<TopicName, Map<RecordKey.MirrorTopic, RecordValue.MirrorTopic>> entry : topics.entrySet()) {
            if (entry.getKey().mirror().equals(mirror)) {
                for (RecordKey.MirrorTopic key : entry.getValue().keySet()) {
                    highest = Math.max(highest, key.generation());
                }
            }
        }
        for (var entry : partitions.entrySet()) {
            if (entry.getKey().mirror().equals(mirror)) {
                highest = Math.max(highest, entry.getValue().lastKey().generation());
            }
        }
        return highest;
    }

    /** Returns the newest desired state of a topic, empty if there is none. */
    public Optional<DesiredState> desired(String mirror, String topic) {
        return newestDesired(mirror, topic).map(StateView::desiredOf);
    }

    /** Returns the keys of all desired states of a topic, replaced ones too. */
    public List<RecordKey.MirrorTopic> desiredKeys(String mirror, String topic) {
        return List.copyOf(
                topics.getOrDefault(new TopicName(mirror, topic), Map.of()).keySet());
    }

    private Optional<Map.Entry<RecordKey.MirrorTopic, RecordValue.MirrorTopic>> newestDesired(
            String mirror, String topic) {
        Map<RecordKey.MirrorTopic, RecordValue.MirrorTopic> desiredStates = topics.get(new TopicName(mirror, topic));
        Optional<RecordValue.Mirror> definition = mirror(mirror);
        if (desiredStates == null || definition.isEmpty()) {
            return Optional.empty();
        }
        return desiredStates.entrySet().stream()
                .filter(entry -> entry.getKey().generation() >= definition.get().sinceGeneration())
                .max(StateView::compareDesired);
    }

    private static int compareDesired(
            Map.Entry<RecordKey.MirrorTopic, RecordValue.MirrorTopic> one,
            Map.Entry<RecordKey.MirrorTopic, RecordValue.MirrorTopic> two) {
        DesiredState first = desiredOf(one);
        DesiredState second = desiredOf(two);
        return first.replaces(second)
                ? 1
                : second.replaces(first)
                        ? -1
                        : one.getKey().operationId().compareTo(two.getKey().operationId());
    }

    private static DesiredState desiredOf(Map.Entry<RecordKey.MirrorTopic, RecordValue.MirrorTopic> entry) {
        RecordValue.MirrorTopic value = entry.getValue();
        return new DesiredState(
                entry.getKey().generation(),
                entry.getKey().revision(),
                value.desired(),
                value.overwriteLocal(),
                value.confirmCut(),
                value.seenEnds(),
                value.chosenStarts(),
                value.rewind(),
                value.offsetGap());
    }

    /** Returns the state of a partition: the greatest (generation, leader epoch, state epoch). */
    public Optional<Recorded> partition(PartitionId id) {
        NavigableMap<RecordKey.MirrorPartitionState, RecordValue.MirrorPartitionState> states = partitions.get(id);
        Optional<RecordValue.Mirror> definition = mirror(id.mirror());
        if (states == null || definition.isEmpty()) {
            return Optional.empty();
        }
        var winner = states.lastEntry();
        return winner.getKey().generation() < definition.get().sinceGeneration()
                ? Optional.empty()
                : Optional.of(winner.getValue().state());
    }

    /** Returns the partitions that have any record. */
    public List<PartitionId> partitions() {
        return List.copyOf(partitions.keySet());
    }

    /** Returns the keys that the owner of a partition tombstones once its own record is acknowledged. */
    public List<RecordKey> beaten(PartitionId id) {
        NavigableMap<RecordKey.MirrorPartitionState, RecordValue.MirrorPartitionState> states = partitions.get(id);
        return states == null
                ? List.of()
                : List.copyOf(states.headMap(states.lastKey()).keySet());
    }

    /** Returns a mirror's requests that have no outcome and have not expired. */
    public Map<RecordKey.Request, DaemonRequest> openRequests(String mirror, long nowMs) {
        boolean exists = mirror(mirror).isPresent();
        return open(DaemonRequest.class, nowMs, (key, request) -> exists && isOf(mirror, key));
    }

    /** Returns the outcomes of a mirror, by request. */
    public Map<RecordKey.RequestOutcome, RecordValue.Outcome> outcomes(String mirror) {
        return ofMirror(mirror, RecordKey.RequestOutcome.class, RecordValue.Outcome.class);
    }

    /** Returns the recorded drills of a mirror by topic, including those whose stop was never written or is over. */
    public Map<String, RecordValue.Drill> drills(String mirror) {
        Map<String, RecordValue.Drill> found = new TreeMap<>();
        ofMirror(mirror, RecordKey.Drill.class, RecordValue.Drill.class)
                .forEach((key, drill) -> found.put(key.topic(), drill));
        return found;
    }

    /** Returns whether one topic is stopped for a drill, without a scan of the view. */
    public boolean isDrilled(DesiredTopic topic) {
        return topic.state() == Desired.STOPPED
                && others.get(new RecordKey.Drill(topic.mirror(), topic.topic())) instanceof RecordValue.Drill drill
                && drill.generation() == topic.generation();
    }

    /** Returns the topics of a mirror that are stopped for a drill, in order. */
    public Set<String> drilled(String mirror) {
        Map<String, RecordValue.Drill> running = drills(mirror);
        running.keySet()
                .removeIf(topic ->
                        desiredTopic(mirror, topic).filter(this::isDrilled).isEmpty());
        return running.keySet();
    }

    /** Returns the recorded RPO limits of a mirror by topic, in order, whether or not they are in force. */
    public Map<String, RpoLimit> rpoLimits(String mirror) {
        Map<String, RpoLimit> found = new TreeMap<>();
        ofMirror(mirror, RecordKey.RpoLimit.class, RpoLimit.class)
                .forEach((key, limit) -> found.put(key.topic(), limit));
        if (found.values().stream().anyMatch(RpoLimit::pending)) {
            Collection<RpoProof> proofs = rpoProofs(mirror).values();
            found.replaceAll((topic, limit) -> limit.after(proofs.stream()
                    .flatMap(proof -> Stream.ofNullable(proof.topics().get(topic)))
                    .toList()));
        }
        return found;
    }

    public Map<RecordKey.RpoProof, RpoProof> rpoProofs(String mirror) {
        return ofMirror(mirror, RecordKey.RpoProof.class, RpoProof.class);
    }

    /** Returns the recorded operations under a mirror's name. */
    public Map<RecordKey.Operation, RecordValue.Operation> operations(String mirror) {
        return ofMirror(mirror, RecordKey.Operation.class, RecordValue.Operation.class);
    }

    /** Returns the replica orders that are still to be restored. */
    public Map<RecordKey.ReplicaOrder, ReplicaOrder> replicaOrders() {
        return others(RecordKey.ReplicaOrder.class, ReplicaOrder.class, (key, order) -> true);
    }

    /** Returns the heartbeats, by node id. */
    public Map<Integer, RecordValue.Heartbeat> heartbeats() {
        Map<Integer, RecordValue.Heartbeat> heartbeats = new TreeMap<>();
        others(RecordKey.Heartbeat.class, RecordValue.Heartbeat.class, (key, heartbeat) -> true)
                .forEach((key, heartbeat) -> heartbeats.put(key.nodeId(), heartbeat));
        return heartbeats;
    }

    /** Returns the salvages that are stored on any host, including those of deleted mirrors; sorted by mirror and id. */
    public Map<RecordKey.Salvage, RecordValue.Salvage> salvages() {
        Map<RecordKey.Salvage, RecordValue.Salvage> found = new TreeMap<>(
                Comparator.comparing(RecordKey.Salvage::mirror).thenComparing(RecordKey.Salvage::salvageId));
        found.putAll(others(RecordKey.Salvage.class, RecordValue.Salvage.class, (key, salvage) -> true));
        return found;
    }

    /** Returns the lineage of each topic on a mirror's source; topics that originate on the source are omitted. */
    public Map<String, RecordValue.Lineage> lineages(String mirror) {
        Map<String, RecordValue.Lineage> found = new TreeMap<>();
        ofMirror(mirror, RecordKey.Lineage.class, RecordValue.Lineage.class)
                .forEach((key, lineage) -> found.put(key.topic(), lineage));
        return found;
    }

    /** Returns the records of the sync of a mirror's group offsets, of all generations. */
    public Map<RecordKey.GroupSync, RecordValue.GroupSync> groupSyncs(String mirror) {
        return ofMirror(mirror, RecordKey.GroupSync.class, RecordValue.GroupSync.class);
    }

    /** Returns the records of the sync of a mirror's share groups, of all generations. */
    public Map<RecordKey.ShareGroupSync, RecordValue.GroupSync> shareGroupSyncs(String mirror) {
        return ofMirror(mirror, RecordKey.ShareGroupSync.class, RecordValue.GroupSync.class);
    }

    /** Returns the records of the sync of a mirror's topic configs, of all generations. */
    public Map<RecordKey.ConfigSync, RecordValue.ConfigSync> configSyncs(String mirror) {
        return ofMirror(mirror, RecordKey.ConfigSync.class, RecordValue.ConfigSync.class);
    }

    /** Returns the records of the ACLs that mirrors of a name added, of earlier mirrors of that name too. */
    public Map<RecordKey.AclSync, RecordValue.AclSync> aclSyncs(String mirror) {
        return ofMirror(mirror, RecordKey.AclSync.class, RecordValue.AclSync.class);
    }

    /** Returns the reports about the items that a mirror does not sync, by subject, of all daemons that ever coordinated it. */
    public Map<RecordKey.SyncReport, RecordValue.SyncReport> syncReports(String mirror) {
        return ofMirror(mirror, RecordKey.SyncReport.class, RecordValue.SyncReport.class);
    }

    /** Returns the comparisons of a mirror's partitions with the source, by partition. */
    public Map<PartitionId, RecordValue.Verification> verifications(String mirror) {
        Map<PartitionId, RecordValue.Verification> found = new HashMap<>();
        ofMirror(mirror, RecordKey.Verification.class, RecordValue.Verification.class)
                .forEach((key, value) -> found.put(key.id(), value));
        return found;
    }

    private static boolean isOf(String mirror, RecordKey.OfMirror key) {
        return key.mirror().equals(mirror);
    }

    private <K extends RecordKey.OfMirror, V extends RecordValue> Map<K, V> ofMirror(
            String mirror, Class<K> keys, Class<V> values) {
        return others(keys, values, (key, value) -> isOf(mirror, key));
    }

    private <K extends RecordKey, V extends RecordValue> Map<K, V> others(
            Class<K> keys, Class<V> values, BiPredicate<K, V> wanted) {
        Map<K, V> found = new HashMap<>();
        others.forEach((key, value) -> {
            if (keys.isInstance(key) && values.isInstance(value) && wanted.test(keys.cast(key), values.cast(value))) {
                found.put(keys.cast(key), values.cast(value));
            }
        });
        return found;
    }

    /** Returns the newest report of each subject: the coordinator's. */
    public Map<String, RecordValue.SyncReport> newestSyncReports(String mirror) {
        Map<String, RecordValue.SyncReport> newest = new TreeMap<>();
        syncReports(mirror).forEach((key, report) -> newest.merge(key.subject(), report, StateView::greater));
        return newest;
    }

    /** Sums the counts of reports, by reason. */
    public static Map<String, Integer> counts(Collection<RecordValue.SyncReport> reports) {
        Map<String, Integer> counts = new TreeMap<>();
        reports.forEach(
                report -> report.counts().forEach((reason, count) -> counts.merge(reason, count, Integer::sum)));
        return counts;
    }

    /** Returns a node's requests of a type that have no outcome and have not expired. */
    public <T extends DaemonRequest.NodeRequest> Map<RecordKey.Request, T> openRequests(
            Class<T> type, int nodeId, long nowMs) {
        return open(type, nowMs, (key, request) -> request.nodeId() == nodeId);
    }

    private <T extends DaemonRequest> Map<RecordKey.Request, T> open(
            Class<T> type, long nowMs, BiPredicate<RecordKey.Request, T> wanted) {
        return others(
                RecordKey.Request.class,
                type,
                (key, request) -> wanted.test(key, request) && request.expiresMs() > nowMs && !isDone(key));
    }

    private boolean isDone(RecordKey.Request request) {
        return others.containsKey(new RecordKey.RequestOutcome(request.mirror(), request.requestId()));
    }

    /** Returns the value of a key that competes with no other. */
    public Optional<RecordValue> get(RecordKey key) {
        return Optional.ofNullable(others.get(key));
    }

    /** Returns every live record, for export and comparison; in no particular order. */
    public List<StateRecord> records() {
        List<StateRecord> records = new ArrayList<>();
        others.forEach((key, value) -> records.add(new StateRecord(key, value)));
        mirrors.values().forEach(group -> group.forEach((key, value) -> records.add(new StateRecord(key, value))));
        topics.values().forEach(group -> group.forEach((key, value) -> records.add(new StateRecord(key, value))));
        partitions.values().forEach(group -> group.forEach((key, value) -> records.add(new StateRecord(key, value))));
        return records;
    }
}
