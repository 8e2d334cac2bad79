// SPDX-License-Identifier: Apache-2.0
/** Decides a failback or switchover from the state and the offsets of both clusters. Pure. */
@NullMarked
package io.kmirrord.cli.failback;

import org.jspecify.annotations.NullMarked;
