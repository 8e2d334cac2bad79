// SPDX-License-Identifier: Apache-2.0
/** Identifies a broker's clients for RPO limits and moves. Pure. */
@NullMarked
package io.kmirrord.bridge.kafka.principal;

import org.jspecify.annotations.NullMarked;
