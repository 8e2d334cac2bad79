// SPDX-License-Identifier: Apache-2.0
/** The check of a truncation before it is made, as brokers, daemons and {@code mirrorctl} exchange it. */
@NullMarked
package io.kmirrord.bridge.truncation;

import org.jspecify.annotations.NullMarked;
