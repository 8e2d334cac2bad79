// SPDX-License-Identifier: Apache-2.0
/** The long timers of the daemon and the bridge. */
@NullMarked
package io.kmirrord.bridge.timers;

import org.jspecify.annotations.NullMarked;
