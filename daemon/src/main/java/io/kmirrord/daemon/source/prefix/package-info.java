// SPDX-License-Identifier: Apache-2.0
/**
 * Translates topic names in the requests to a source and in its responses, so that the rest of the daemon sees only the
 * destination's names. Mirrors without a prefix do not use it.
 *
 * <p>Threads: none of its own; a response is translated on the thread that completes it.
 */
@NullMarked
package io.kmirrord.daemon.source.prefix;

import org.jspecify.annotations.NullMarked;
