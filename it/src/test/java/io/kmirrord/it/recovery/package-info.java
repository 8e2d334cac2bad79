// SPDX-License-Identifier: Apache-2.0
/**
 * Whichever process dies, stops or moves during replication, the mirror topic ends up equal to the source, with each record exactly once.
 */
@NullMarked
package io.kmirrord.it.recovery;

import org.jspecify.annotations.NullMarked;
