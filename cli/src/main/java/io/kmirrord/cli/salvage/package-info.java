// SPDX-License-Identifier: Apache-2.0
/**
 * {@code mirrorctl salvage list}, {@code show}, {@code export} and {@code prune}: the records that a truncation removed.
 */
@NullMarked
package io.kmirrord.cli.salvage;

import org.jspecify.annotations.NullMarked;
