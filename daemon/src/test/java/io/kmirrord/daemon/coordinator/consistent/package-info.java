// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.coordinator.consistent;

import org.jspecify.annotations.NullMarked;
