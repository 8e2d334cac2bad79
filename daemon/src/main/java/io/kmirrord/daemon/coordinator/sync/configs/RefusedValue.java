// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import org.jspecify.annotations.Nullable;

/**
 * A value that the destination does not accept. Immutable.
 *
 * @param value null if the removal of the key was rejected
 * @param text the destination's message
 * @param atMs when it was rejected, wall clock
 */
public record RefusedValue(@Nullable String value, String text, long atMs) {}
