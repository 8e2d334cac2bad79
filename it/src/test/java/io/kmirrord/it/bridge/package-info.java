// SPDX-License-Identifier: Apache-2.0
/** Tests the guarantees of the storage bridge against real brokers. */
@NullMarked
package io.kmirrord.it.bridge;

import org.jspecify.annotations.NullMarked;
