// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.coordinator.cleanup;

import org.jspecify.annotations.NullMarked;
