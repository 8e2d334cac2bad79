// SPDX-License-Identifier: Apache-2.0
/**
 * The part of a switchover that runs on its source: writes holds, waits for them to take effect, and releases expired ones.
 *
 * <p>Threads: requests block, and take turns on kmirrord-holds.
 */
@NullMarked
package io.kmirrord.daemon.node.hold;

import org.jspecify.annotations.NullMarked;
