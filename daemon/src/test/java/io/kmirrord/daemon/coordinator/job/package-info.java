// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.coordinator.job;

import org.jspecify.annotations.NullMarked;
