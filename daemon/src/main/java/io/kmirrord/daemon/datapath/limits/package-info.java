// SPDX-License-Identifier: Apache-2.0
/**
 * Throttles fetches, by the operator's limits and by the produce latency of the local broker.
 *
 * <p>Threads: kmirrord-limits sets the rates and releases waiting fetches. Shards call FetchPace.
 */
@NullMarked
package io.kmirrord.daemon.datapath.limits;

import org.jspecify.annotations.NullMarked;
