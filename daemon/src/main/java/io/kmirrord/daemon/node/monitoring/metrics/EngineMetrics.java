// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.daemon.datapath.replication.CopyMeter;
import io.kmirrord.statemachine.decision.FailureCode;

/**
 * Receives the engine's events for counters and timers. Thread-safe; no method blocks, and none throws for values in
 * their ranges.
 */
public interface EngineMetrics extends CopyMeter {

    /** Records that the source's log start offset overtook a mirror partition by this many offsets, 1 or more. */
    void gap(String mirror, long offsets);

    /** A partition became FAILED. */
    void failed(String mirror, FailureCode code);

    /** Records that mirror partitions were compared with this many bytes of the source. */
    void verified(String mirror, long bytes);

    /** Removes the counters of a deleted mirror. Idempotent; a later event of the same mirror recreates them. */
    void forget(String mirror);
}
