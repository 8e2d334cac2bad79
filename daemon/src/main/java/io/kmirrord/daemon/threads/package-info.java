// SPDX-License-Identifier: Apache-2.0
/**
 * Provides the two kinds of thread that a daemon uses.
 *
 * <p>Threads: an EventQueue owns state and never blocks. A TaskThread runs blocking jobs until its lease ends.
 * Calls starts blocking code for an EventQueue on a virtual thread, kmirrord-call.
 */
@NullMarked
package io.kmirrord.daemon.threads;

import org.jspecify.annotations.NullMarked;
