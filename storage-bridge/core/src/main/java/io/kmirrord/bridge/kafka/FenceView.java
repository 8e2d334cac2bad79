// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.kafka.rpo.RpoGate;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.ConfigurationsImage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fences as this node knows them from the metadata log. Readers on any thread see one table at a time; written on
 * the thread that publishes metadata.
 */
public final class FenceView {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");
    private static final ConfigResource RESOURCE = new ConfigResource(ConfigResource.Type.BROKER, Fence.RESOURCE_NAME);

    /** The number of producer ids in a slot, as a power of two: see ProducerIdRange of the state machine. */
    private static final int ID_SLOT_BITS = 40;

    private final RpoGate rpo = new RpoGate(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    private volatile FenceTable table = FenceTable.EMPTY;
    private volatile KnownReplicasTable replicas = KnownReplicasTable.EMPTY;
    private volatile HoldTable holds = HoldTable.EMPTY;
    private volatile CleanerLimitTable cleaner = CleanerLimitTable.EMPTY;
    private volatile Map<String, String> stored = Map.of();
    private volatile TopicsImage topics = TopicsImage.EMPTY;
    private volatile long viewOffset = -1;
    private volatile boolean stale;
    private volatile long nextProducerId;
    private boolean loaded;

    FenceView() {}

    /**
     * Returns the metadata log offset up to which the fences are in force on this node: the gate sees them, and all earlier appends have
     * completed. It is -1 before the first image.
     */
    public long viewOffset() {
        return viewOffset;
    }

    /** Returns true if the last image could not be read, so that the fences are those of an earlier image. */
    public boolean isStale() {
        return stale;
    }

    void setStale(boolean value) {
        stale = value;
    }

    /** Returns the fence of a topic, or null if it has none or one that cannot be read. */
    public @Nullable Fence fence(UUID topicId) {
        FenceEntry entry = entry(new Uuid(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits()));
        return entry == null ? null : entry.fence();
    }

    /** Returns every fence that can be read. */
    public Map<UUID, Fence> fences() {
        Map<UUID, Fence> fences = new HashMap<>();
        table.entries().forEach((id, entry) -> {
            if (entry.fence() != null) {
                fences.put(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()), entry.fence());
            }
        });
        return fences;
    }

    /** Returns true if the metadata holds at least one fence. */
    public boolean anyFence() {
        return !table.entries().isEmpty();
    }

    /** Returns whether a stop has opened a partition of an existing topic. Takes linear time in the number of fences. */
    boolean anyOpened() {
        return table.entries().entrySet().stream()
                .anyMatch(one -> one.getValue().isAnyOpen() && topics.getTopic(one.getKey()) != null);
    }

    /** Returns the holds of all switchovers, released ones included. */
    public Map<Uuid, Hold> holds() {
        return holds.holds();
    }

    /** Returns the topics of the image that the fences were read from. */
    public TopicsImage topics() {
        return topics;
    }

    public RpoGate rpo() {
        return rpo;
    }

    boolean anyHold() {
        return holds.restricts();
    }

    /** Returns the listeners and principals whose clients are redirected to another cluster. */
    public Set<String> movedClients() {
        return holds.moved();
    }

    /** Returns the hold that restricts a partition; null if there is none, or if the reverse mirror's fence has taken over. */
    @Nullable
    Hold holdOn(Uuid topicId, int partition) {
        Hold hold = holds.holds().get(topicId);
        if (hold == null || hold.step() == Hold.Step.RELEASED) {
            return null;
        }
        return isFenced(topicId, partition) ? null : hold;
    }

    /** Returns whether a hold has closed a topic, even if the reverse mirror's fence has taken over since. */
    boolean isSwitchedAway(Uuid topicId) {
        Hold hold = holds.holds().get(topicId);
        return hold != null && (hold.step() == Hold.Step.CLOSED || hold.step() == Hold.Step.COMMITTED);
    }

    /** Returns whether a switchover has replicated all records of a topic. */
    boolean isHandedOver(Uuid topicId) {
        Hold hold = holds.holds().get(topicId);
        return hold != null && hold.step() == Hold.Step.COMMITTED;
    }

    /** Returns the error message for records that a hold rejects; null if it accepts them. */
    @Nullable
    String closedByHold(Uuid topicId, TopicPartition partition) {
        Hold hold = holdOn(topicId, partition.partition());
        return hold == null || hold.step() == Hold.Step.DRAINING ? null : FenceText.held(partition.topic(), hold);
    }

    /** Returns which replicas of a mirror partition have valid logs, or null if that is not recorded (yet). */
    public @Nullable KnownReplicas replicas(Uuid topicId, int partition) {
        return replicas.of(topicId, partition);
    }

    /** Returns all chunks that have such a record. */
    public Set<KnownReplicasText.Chunk> replicaChunks() {
        return replicas.chunks();
    }

    /** Returns the offset at which the log cleaner must stop in a partition, or {@link Response.CleanerLimits#NONE}. */
    public long cleanerLimit(Uuid topicId, int partition) {
        CleanerLimitTable limits = cleaner;
        MirroredPart part = limits.values().isEmpty() ? null : mirrored(topicId, partition);
        return part == null ? Response.CleanerLimits.NONE : limits.of(topicId, partition, part.fence());
    }

    /** Returns whether an offset of a log belongs to a drill whose {@link CompactionHold} is in force. */
    public boolean holdsCompaction(UnifiedLog log, long offset) {
        return log.topicId()
                .filter(id -> mirrored(id, log.topicPartition().partition()) != null)
                .flatMap(id -> CompactionHold.parse(stored.get(CompactionHold.CONFIG_PREFIX + id)))
                .filter(hold -> hold.covers(SuspendedCleaning.epochAt(log, offset), System.currentTimeMillis()))
                .isPresent();
    }

    /** Returns all chunks that have a stored cleaner limit, in force or not. */
    public Set<KnownReplicasText.Chunk> cleanerChunks() {
        return cleaner.values().keySet();
    }

    /** Returns the stored cleaner limits that can be read, in force or not. */
    public Map<KnownReplicasText.Chunk, CleanerLimit> cleanerLimits() {
        Map<KnownReplicasText.Chunk, CleanerLimit> limits = new HashMap<>();
        cleaner.values().forEach((chunk, value) -> {
            if (value.limit() != null) {
                limits.put(chunk, value.limit());
            }
        });
        return limits;
    }

    /**
     * Returns whether another cluster allocated a producer id. Since its first mirror, this cluster allocates ids from a slot that its
     * sources do not use.
     *
     * @param producerId -1 for none
     */
    boolean isFromElsewhere(long producerId) {
        return producerId >= 0 && producerId >>> ID_SLOT_BITS != nextProducerId >>> ID_SLOT_BITS;
    }

    /** Returns the mirrored part of a partition; null if it holds no mirrored data, so that hooks leave it to Kafka. Takes no lock. */
    @Nullable
    MirroredPart mirrored(Uuid topicId, int partition) {
        FenceEntry fence = entry(topicId);
        if (fence == null) {
            return null;
        }
        // Read after the fence, and loaded before it. The replica itself can still have an earlier leader epoch.
        TopicImage topic = topics.getTopic(topicId);
        PartitionRegistration state = topic == null ? null : topic.partitions().get(partition);
        return MirroredPart.of(fence, partition, state == null ? fence.stopEpoch() : state.leaderEpoch);
    }

    @Nullable
    MirroredPart mirrored(UnifiedLog log) {
        return !anyFence() || Topic.isInternal(log.topicPartition().topic())
                ? null
                : mirrored(
                        log.topicId().orElse(Uuid.ZERO_UUID),
                        log.topicPartition().partition());
    }

    /** Returns whether a partition's log belongs to a mirror. */
    boolean isFenced(Uuid topicId, int partition) {
        MirroredPart part = mirrored(topicId, partition);
        return part != null && part.isFenced();
    }

    private @Nullable FenceEntry entry(Uuid topicId) {
        return table.entries().get(topicId);
    }

    /**
     * Loads an image, whose content the gate sees immediately.
     *
     * @return the topics whose fence, hold or RPO limit changed
     */
    Set<Uuid> load(MetadataDelta delta, MetadataImage image) {
        nextProducerId = image.producerIds().nextProducerId();
        topics = image.topics();
        rpo.controllerAt(image.provenance().lastContainedLogTimeMs());
        if (loaded && delta.configsDelta() == null) {
            return Set.of();
        }
        return load(image.configs());
    }

    Set<Uuid> load(ConfigurationsImage configs) {
        List<String> problems = new ArrayList<>();
        FenceTable before = table;
        Map<String, String> values = configs.configMapForResource(RESOURCE);
        FenceTable next = before.read(values, problems);
        replicas = replicas.read(values, problems);
        cleaner = cleaner.read(values, problems);
        stored = values;
        HoldTable nextHolds = HoldTable.read(values, topicId -> topics.getTopic(topicId) != null, problems);
        loaded = true;
        Set<Uuid> changed = before.changedIn(next);
        if (!changed.isEmpty()) {
            table = next;
        }
        changed.addAll(holds.changedIn(nextHolds));
        holds = nextHolds;
        // Last, because a new fence releases the topic's limit, and one of them must apply at all times.
        changed.addAll(rpo.load(values, key -> limitedTopic(key, problems), problems));
        problems.forEach(LOG::error);
        return changed;
    }

    private @Nullable Uuid limitedTopic(String key, List<String> problems) {
        Uuid topicId = FenceTable.topicId(key, Limit.CONFIG_PREFIX, problems);
        return topicId == null || topics.getTopic(topicId) == null ? null : topicId;
    }

    /** Records that all appends that started under an older view have completed. */
    void inForce(long offset) {
        viewOffset = offset;
    }
}
