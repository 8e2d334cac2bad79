// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.truncation;

import java.util.UUID;

/** A planned truncation of a partition; {@code offset} is the first offset to remove. Immutable. */
public record Truncation(UUID topicId, int partition, long offset) {}
