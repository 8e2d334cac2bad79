// SPDX-License-Identifier: Apache-2.0
/**
 * Checks a source from this host, for mirrorctl check and create --check.
 *
 * <p>Threads: checks block, and run one after the other on kmirrord-check.
 */
@NullMarked
package io.kmirrord.daemon.node.check;

import org.jspecify.annotations.NullMarked;
