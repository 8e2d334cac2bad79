// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl promote}: a stop that first checks that nothing is left behind on the source. */
@NullMarked
package io.kmirrord.cli.promote;

import org.jspecify.annotations.NullMarked;
