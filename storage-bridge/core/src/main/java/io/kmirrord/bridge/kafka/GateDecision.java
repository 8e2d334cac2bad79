// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Phase;
import org.apache.kafka.storage.internals.log.AppendOrigin;

/** Decision on an append at the leader of a topic that has a fence. */
enum GateDecision {
    /** Append. */
    PASS,
    /**
     * Discard the producer state of the mirrored part, unless that was done in this leader epoch (hazards.md#mirrored-producer-state), then
     * append.
     */
    RESET_AND_PASS,
    /** POLICY_VIOLATION: the client gets this error, and does not retry. */
    REFUSE,
    /** NOT_ENOUGH_REPLICAS: producers retry transparently until the partition opens (hazards.md#producers-during-a-stop). */
    DELAY,
    /**
     * Respond as if the marker were written, so that the transaction coordinator continues without a retry. A retriable error is never
     * used, because coordinators retry it without backoff.
     */
    SWALLOW;

    /**
     * Returns the decision for an append.
     *
     * @param phase of the partition
     * @param origin CLIENT for records of producers, COORDINATOR for transaction markers
     */
    static GateDecision of(Phase phase, AppendOrigin origin) {
        return switch (origin) {
            case CLIENT ->
                switch (phase) {
                    case PREPARING, MIRRORING -> REFUSE;
                    case STOPPING -> DELAY;
                    case STOPPED -> RESET_AND_PASS;
                };
            case COORDINATOR ->
                switch (phase) {
                    case PREPARING -> PASS;
                    case MIRRORING, STOPPING -> SWALLOW;
                    case STOPPED -> RESET_AND_PASS;
                };
            case RAFT_LEADER, REPLICATION -> PASS;
        };
    }
}
