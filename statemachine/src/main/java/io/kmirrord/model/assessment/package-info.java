// SPDX-License-Identifier: Apache-2.0
/** Derives lag, loss and health of a mirror from evidence that {@code mirrorctl} or a daemon has collected. Pure. */
@NullMarked
package io.kmirrord.model.assessment;

import org.jspecify.annotations.NullMarked;
