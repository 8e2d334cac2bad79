// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/** The phase of a fence. A generation passes through the constants in order; a phase never moves backwards. */
public enum Phase {
    /** Before the truncation: client writes are rejected (POLICY_VIOLATION), and transaction markers are appended. */
    PREPARING,
    /** Client writes are rejected (POLICY_VIOLATION), and transaction markers are silently dropped. */
    MIRRORING,
    /**
     * Client writes are rejected with NOT_ENOUGH_REPLICAS, which producers retry transparently (hazards.md#producers-during-a-stop);
     * markers are silently dropped.
     */
    STOPPING,
    /**
     * Open: clients can write. The producer state of the mirrored records is discarded on each leader change
     * (hazards.md#mirrored-producer-state).
     */
    STOPPED
}
