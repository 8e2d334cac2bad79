// SPDX-License-Identifier: Apache-2.0
/**
 * Dispatches the requests that mirrorctl addresses to this node.
 *
 * <p>Threads: requests arrive on the view's thread, and each type is served on its own.
 */
@NullMarked
package io.kmirrord.daemon.node.dispatch;

import org.jspecify.annotations.NullMarked;
