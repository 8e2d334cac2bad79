// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import org.apache.kafka.common.protocol.Errors;

/**
 * The ListOffsets result for one partition.
 *
 * @param error NONE, or the code that remained after the retries; then the offset is -1
 */
public record ListedOffset(Errors error, long offset) {}
