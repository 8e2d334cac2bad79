// SPDX-License-Identifier: Apache-2.0
/**
 * {@code mirrorctl switchover}, its plan and {@code reopen}: holds the writes of a source, and swaps it with its destination.
 */
@NullMarked
package io.kmirrord.cli.switchover;

import org.jspecify.annotations.NullMarked;
