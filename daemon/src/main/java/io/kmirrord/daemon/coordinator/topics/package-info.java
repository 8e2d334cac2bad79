// SPDX-License-Identifier: Apache-2.0
/**
 * Starts topics: StartJob on request, DiscoveryJob for new topics and partitions on the source.
 *
 * <p>Threads: both jobs block on kmirrord-topics-MIRROR. Plans are pure.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.topics;

import org.jspecify.annotations.NullMarked;
