// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

/**
 * Leader of a partition on the source, according to source metadata.
 *
 * @param brokerId 0 or more
 * @param epoch SLE, 0 or more
 */
public record SourceLeader(int brokerId, int epoch) {}
