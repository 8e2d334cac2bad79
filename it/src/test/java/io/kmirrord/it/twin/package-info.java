// SPDX-License-Identifier: Apache-2.0
/** Compares topics after a move with a twin that was never mirrored, under one seeded history. */
@NullMarked
package io.kmirrord.it.twin;

import org.jspecify.annotations.NullMarked;
