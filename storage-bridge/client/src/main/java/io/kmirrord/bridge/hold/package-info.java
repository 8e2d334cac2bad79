// SPDX-License-Identifier: Apache-2.0
/** The stored form of a switchover's hold, which the bridge, the daemon and mirrorctl share. */
@NullMarked
package io.kmirrord.bridge.hold;

import org.jspecify.annotations.NullMarked;
