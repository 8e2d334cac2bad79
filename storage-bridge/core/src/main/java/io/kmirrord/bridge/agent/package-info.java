// SPDX-License-Identifier: Apache-2.0
/** The storage bridge's entry point in a broker or controller, and its hooks. */
@NullMarked
package io.kmirrord.bridge.agent;

import org.jspecify.annotations.NullMarked;
