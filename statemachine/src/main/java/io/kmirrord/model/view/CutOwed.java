// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * A group that has not been clamped to a truncation yet.
 *
 * @param to lowest log end offset after the partition's truncations to which the group was not clamped
 * @param seen the group's offset when it was last read after the truncations, -1 if it was not read; a different offset is a later commit
 */
public record CutOwed(String group, int partition, long to, long seen) {}
