// SPDX-License-Identifier: Apache-2.0
/** Produces the salvaged records of this host to the active cluster. */
@NullMarked
package io.kmirrord.cli.replay;

import org.jspecify.annotations.NullMarked;
