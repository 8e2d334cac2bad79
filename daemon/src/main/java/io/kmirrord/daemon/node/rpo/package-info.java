// SPDX-License-Identifier: Apache-2.0
/**
 * RPO limits. On a destination, confirms progress to the source's leaders. On a source, writes the limits and watches them.
 *
 * <p>Threads: kmirrord-rpo-confirm never waits for a source. kmirrord-rpo-probe and kmirrord-rpo-source block.
 */
@NullMarked
package io.kmirrord.daemon.node.rpo;

import org.jspecify.annotations.NullMarked;
