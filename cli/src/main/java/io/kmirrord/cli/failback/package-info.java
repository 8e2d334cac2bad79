// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl failback} and its plan: reverses a mirror between two clusters. */
@NullMarked
package io.kmirrord.cli.failback;

import org.jspecify.annotations.NullMarked;
