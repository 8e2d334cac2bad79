// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.statemachine.decision.FailureCode;

/** Discards the metrics of an engine. */
final class NoMetrics implements EngineMetrics {
    @Override
    public void fetched(String mirror, long bytes) {}

    @Override
    public void appended(String mirror, long bytes, int batches, long nanos) {}

    @Override
    public void gap(String mirror, long offsets) {}

    @Override
    public void failed(String mirror, FailureCode code) {}

    @Override
    public void verified(String mirror, long bytes) {}

    @Override
    public void forget(String mirror) {}
}
