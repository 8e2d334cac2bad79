// SPDX-License-Identifier: Apache-2.0
/** Tests of what counts as a difference. */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.diff;

import org.jspecify.annotations.NullMarked;
