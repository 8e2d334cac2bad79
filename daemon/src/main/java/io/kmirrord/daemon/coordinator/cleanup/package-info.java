// SPDX-License-Identifier: Apache-2.0
/**
 * Removes the records of the state topic that nothing needs any more.
 *
 * <p>Threads: StateCleanup blocks on kmirrord-cleanup. ObsoleteRecords is pure.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.cleanup;

import org.jspecify.annotations.NullMarked;
