// SPDX-License-Identifier: Apache-2.0
/**
 * Publishes the Prometheus metrics that Metric lists. Unbounded values, such as group ids, are never labels.
 *
 * <p>Threads: any thread reports events to EngineMetrics. A scrape reads a DaemonSnapshot on its HTTP thread.
 */
@NullMarked
package io.kmirrord.daemon.node.monitoring.metrics;

import org.jspecify.annotations.NullMarked;
