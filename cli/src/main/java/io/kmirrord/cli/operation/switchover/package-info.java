// SPDX-License-Identifier: Apache-2.0
/** Swaps source and destination. */
@NullMarked
package io.kmirrord.cli.operation.switchover;

import org.jspecify.annotations.NullMarked;
