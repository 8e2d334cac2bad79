// SPDX-License-Identifier: Apache-2.0
/**
 * {@code mirrorctl failover} and its plan. {@code stop}, {@code pause}, {@code resume} and {@code recover} change the desired state
 * in the same way.
 */
@NullMarked
package io.kmirrord.cli.failover;

import org.jspecify.annotations.NullMarked;
