// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.coordinator.topics;

import org.jspecify.annotations.NullMarked;
