// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import org.jspecify.annotations.Nullable;

/**
 * Evidence about one mirror partition. Immutable.
 *
 * @param partition {@link #WHOLE_TOPIC} for a topic of which no partition is known on the destination
 * @param recorded its state in the desired generation, null if it has none yet
 * @param lagMs time since it was last caught up, -1 if unknown
 * @param sourceUnreachable whether its daemon gets no response from the source
 * @param yielding whether its daemon reports that yielding to the destination's producers slows it down
 */
public record PartitionEvidence(
        String topic,
        int partition,
        Desired desired,
        @Nullable Recorded recorded,
        SourceEnd source,
        Local local,
        long lagMs,
        boolean sourceUnreachable,
        boolean yielding) {

    public static final int WHOLE_TOPIC = -1;

    /** Creates the evidence about a partition that is not known to yield. */
    public PartitionEvidence(
            String topic,
            int partition,
            Desired desired,
            @Nullable Recorded recorded,
            SourceEnd source,
            Local local,
            long lagMs,
            boolean sourceUnreachable) {
        this(topic, partition, desired, recorded, source, local, lagMs, sourceUnreachable, false);
    }

    /**
     * The partition on the destination.
     *
     * @param end its end offset, -1 if unknown
     * @param obstacle why no daemon can act for it, such as a missing leader; empty if one can
     * @param inSync size of the ISR, -1 if unknown
     * @param replicas replication factor, -1 if unknown
     * @param minInSync {@code min.insync.replicas}, -1 if unknown
     * @param differences from the source, found by the last verification
     * @param deleted whether its topic was deleted or replaced before it stopped, so that it has none of the source's records
     * @param unverified see {@link Suspicion#UNVERIFIED}
     */
    public record Local(
            long end,
            String obstacle,
            int inSync,
            int replicas,
            int minInSync,
            int differences,
            boolean deleted,
            boolean unverified) {
        /** Creates the evidence about a partition that needs no verification. */
        public Local(
                long end, String obstacle, int inSync, int replicas, int minInSync, int differences, boolean deleted) {
            this(end, obstacle, inSync, replicas, minInSync, differences, deleted, false);
        }

        /** Creates the evidence about a partition that is not known to be deleted. */
        public Local(long end, String obstacle, int inSync, int replicas, int minInSync, int differences) {
            this(end, obstacle, inSync, replicas, minInSync, differences, false);
        }

        /** Returns the evidence of a collector that knows neither the leader nor the ISR. */
        public static Local withoutReplicas(long end, int differences) {
            return new Local(end, "", -1, -1, -1, differences);
        }

        /** Returns whether the partition rejects {@code acks=all} writes. Kafka caps the minimum at the replication factor. */
        public boolean isUnderMinIsr() {
            return inSync >= 0 && inSync < Math.min(minInSync, replicas);
        }

        /** Returns whether the evidence cannot tell if the partition accepts {@code acks=all} writes. */
        public boolean isMinIsrUnknown() {
            return inSync < 0 || (inSync < replicas && minInSync < 0);
        }

        Local endingAt(long offset) {
            return new Local(offset, obstacle, inSync, replicas, minInSync, differences, deleted, unverified);
        }

        /** Returns this with the verdict on its verifications. */
        public Local with(Suspicion suspicion) {
            return new Local(
                    end,
                    obstacle,
                    inSync,
                    replicas,
                    minInSync,
                    differences,
                    deleted,
                    suspicion == Suspicion.UNVERIFIED);
        }
    }

    /** Returns the name for operators, such as {@code orders-3}. */
    public String name() {
        return partition == WHOLE_TOPIC ? topic : topic + "-" + partition;
    }

    public StateName state() {
        return recorded == null ? StateName.UNKNOWN : recorded.state();
    }

    /** Returns whether it is meant to follow the source, now or after a resume. */
    public boolean isActive() {
        return desired != Desired.STOPPED;
    }

    /** Returns this with offsets that were read from the clusters. */
    public PartitionEvidence with(SourceEnd onSource, long destinationEnd) {
        return new PartitionEvidence(
                topic,
                partition,
                desired,
                recorded,
                onSource,
                local.endingAt(destinationEnd),
                lagMs,
                sourceUnreachable,
                yielding);
    }
}
