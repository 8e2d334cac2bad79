// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A topic of the source. Immutable.
 *
 * @param id the id that it has, or should have, on the destination: the source's id, or one derived from the cluster id and name if the
 *     source has none (before 2.8)
 * @param kafkaId false if the id was derived
 * @param partitions by number
 */
public record SourceTopic(String name, UUID id, boolean kafkaId, Map<Integer, Partition> partitions) {

    public SourceTopic {
        partitions = Map.copyOf(partitions);
    }

    /**
     * A partition.
     *
     * @param leaderId -1 for none
     * @param epoch -1 where the source does not report it
     */
    public record Partition(int leaderId, int epoch) {}

    /** The topic id to fetch with: the zero id where the source has none. */
    public Uuid idThere() {
        return kafkaId ? new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()) : Uuid.ZERO_UUID;
    }

    /**
     * Returns whether a destination topic with this id can be the mirror of this topic. Brokers assign ids to existing topics when
     * {@code inter.broker.protocol.version} reaches 2.8, and the mirror topic keeps its derived id. Only its batches can then show
     * that the source topic was recreated (hazards.md#source-without-topic-ids).
     */
    public boolean isMirroredAs(@Nullable UUID destinationId, @Nullable String clusterId) {
        return id.equals(destinationId) || SourceViews.madeId(clusterId, name).equals(destinationId);
    }

    /** The leader to fetch from, or null. */
    public @Nullable SourceLeader leader(int partition) {
        Partition known = partitions.get(partition);
        return known == null || known.leaderId() < 0 || known.epoch() < 0
                ? null
                : new SourceLeader(known.leaderId(), known.epoch());
    }

    /** Highest leader epoch of a partition, or -1 if one of them is not known. */
    public int highestEpoch() {
        int highest = -1;
        for (Partition partition : partitions.values()) {
            if (partition.epoch() < 0) {
                return -1;
            }
            highest = Math.max(highest, partition.epoch());
        }
        return highest;
    }
}
