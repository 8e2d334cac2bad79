// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl salvage replay}: produces the salvaged records of this host to the active cluster. */
@NullMarked
package io.kmirrord.cli.salvage.replay;

import org.jspecify.annotations.NullMarked;
