// SPDX-License-Identifier: Apache-2.0
/** Checks of a source in memory. */
@NullMarked
package io.kmirrord.daemon.node.check;

import org.jspecify.annotations.NullMarked;
