// SPDX-License-Identifier: Apache-2.0
/** Reverses a mirror between two clusters. */
@NullMarked
package io.kmirrord.cli.operation.failback;

import org.jspecify.annotations.NullMarked;
