// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.coordinator.heartbeat;

import org.jspecify.annotations.NullMarked;
