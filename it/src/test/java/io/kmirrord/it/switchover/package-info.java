// SPDX-License-Identifier: Apache-2.0
/** Switchovers between two clusters that both run kmirrord. */
@NullMarked
package io.kmirrord.it.switchover;

import org.jspecify.annotations.NullMarked;
