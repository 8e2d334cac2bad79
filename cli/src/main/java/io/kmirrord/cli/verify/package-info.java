// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl verify}: the comparison of every replica with the source. */
@NullMarked
package io.kmirrord.cli.verify;

import org.jspecify.annotations.NullMarked;
