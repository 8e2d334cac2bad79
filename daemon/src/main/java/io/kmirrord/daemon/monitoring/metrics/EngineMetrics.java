// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.monitoring.metrics;

import io.kmirrord.daemon.replication.CopyMeter;
import io.kmirrord.statemachine.decision.FailureCode;

/**
 * Receives the engine's events for counters and timers. Thread-safe; no method blocks, and none throws for values in
 * their ranges.
 */
public interface EngineMetrics extends CopyMeter {

    /** The source's log start overtook a partition's copy by this many offsets, 1 or more. */
    void gap(String mirror, long offsets);

    /** A partition became FAILED. */
    void failed(String mirror, FailureCode code);

    /** Copies were compared with this many bytes of the source. */
    void verified(String mirror, long bytes);

    /** The mirror is gone: its counters end. Idempotent; a later event of the same mirror begins them anew. */
    void forget(String mirror);
}
