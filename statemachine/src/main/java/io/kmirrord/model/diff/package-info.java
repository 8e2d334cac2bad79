// SPDX-License-Identifier: Apache-2.0
/**
 * Findings of a comparison of a mirror's source with its destination, as the daemons report them to mirrorctl. Values
 * only.
 */
@NullMarked
package io.kmirrord.model.diff;

import org.jspecify.annotations.NullMarked;
