// SPDX-License-Identifier: Apache-2.0
/**
 * Records the transactions and group offsets of a source in a mirror's journal, and reads that journal.
 *
 * <p>Threads: the recorder runs on kmirrord-journal-MIRROR; all other calls block their caller.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.consistent.journal;

import org.jspecify.annotations.NullMarked;
