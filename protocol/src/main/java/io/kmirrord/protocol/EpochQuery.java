// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

/**
 * One partition of an OffsetsForLeaderEpoch request.
 *
 * @param currentLeaderEpoch the epoch that the caller considers current, validated by the leader; -1: not checked
 * @param leaderEpoch the epoch whose end is requested
 */
public record EpochQuery(int currentLeaderEpoch, int leaderEpoch) {}
