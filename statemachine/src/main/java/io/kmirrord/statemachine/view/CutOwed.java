// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

/**
 * A group that was not clamped to a cut yet.
 *
 * @param to lowest end that cuts left to the partition's log and that the group was not clamped to
 * @param seen the group's offset when it was last read after the cuts, -1 if it was not; another one is a later commit
 */
public record CutOwed(String group, int partition, long to, long seen) {}
