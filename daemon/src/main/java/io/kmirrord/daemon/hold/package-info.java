// SPDX-License-Identifier: Apache-2.0
/** The part of a switchover that runs on its source: writes holds, waits for them to take effect, and releases expired ones. */
@NullMarked
package io.kmirrord.daemon.hold;

import org.jspecify.annotations.NullMarked;
