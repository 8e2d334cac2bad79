// SPDX-License-Identifier: Apache-2.0
/**
 * Tests the destination's prerequisites for a failover, over new connections and without writing a record.
 *
 * <p>Threads: rehearsals block, and run on kmirrord-rehearsal, for which no stop waits.
 */
@NullMarked
package io.kmirrord.daemon.node.rehearsal;

import org.jspecify.annotations.NullMarked;
