// SPDX-License-Identifier: Apache-2.0
/** Timers that the daemon and the bridge share. */
@NullMarked
package io.kmirrord.bridge.timers;

import org.jspecify.annotations.NullMarked;
