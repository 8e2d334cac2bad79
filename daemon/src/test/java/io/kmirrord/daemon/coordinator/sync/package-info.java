// SPDX-License-Identifier: Apache-2.0
/** Tests of {@link io.kmirrord.daemon.coordinator.sync}. */
@NullMarked
package io.kmirrord.daemon.coordinator.sync;

import org.jspecify.annotations.NullMarked;
