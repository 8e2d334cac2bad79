// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.rpo;

/**
 * The bound that a topic's RPO limit puts on the loss of its failover. Immutable.
 *
 * @param proven whether the limit bounds the loss, under the conditions in the report's notes
 * @param untilFailover whether the bound excludes the records that the source accepts after an automatic release
 * @param plusTruncation whether a consistent failover has truncated further records
 */
public record RpoBound(String topic, long maxMs, boolean proven, boolean untilFailover, boolean plusTruncation) {}
