// SPDX-License-Identifier: Apache-2.0
/** The first guarantee: every replica of the destination contains the source's records, byte for byte. */
@NullMarked
package io.kmirrord.it.equality;

import org.jspecify.annotations.NullMarked;
