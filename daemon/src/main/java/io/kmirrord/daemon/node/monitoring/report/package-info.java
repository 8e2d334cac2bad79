// SPDX-License-Identifier: Apache-2.0
/**
 * Reports progress and stalled partitions, in the daemon's log and in the progress topic.
 *
 * <p>Threads: kmirrord-node. Nothing blocks.
 */
@NullMarked
package io.kmirrord.daemon.node.monitoring.report;

import org.jspecify.annotations.NullMarked;
