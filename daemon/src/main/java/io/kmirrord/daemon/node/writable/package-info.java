// SPDX-License-Identifier: Apache-2.0
/**
 * Confirms the result of a stop on the local broker: whether it would admit a client's write, and so whether this cluster is the active
 * one.
 *
 * <p>Threads: requests block, and run one at a time on kmirrord-writable.
 */
@NullMarked
package io.kmirrord.daemon.node.writable;

import org.jspecify.annotations.NullMarked;
