// SPDX-License-Identifier: Apache-2.0
/**
 * Serves /metrics, /healthz, /readyz and /active.
 *
 * <p>Threads: up to four kmirrord-http-N. They wait for the engine, always with a deadline.
 */
@NullMarked
package io.kmirrord.daemon.node.monitoring.http;

import org.jspecify.annotations.NullMarked;
