// SPDX-License-Identifier: Apache-2.0
/**
 * Compares source and destination for mirrorctl diff, one class for each subject.
 *
 * <p>Threads: comparisons are pure. Reading waits for a cluster on a virtual thread.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.diff;

import org.jspecify.annotations.NullMarked;
