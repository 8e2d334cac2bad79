// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Offsets at the end of a compacted source log that have no batch. Apache Kafka keeps its last batch, but Redpanda does not. The mirror
 * partition has all of the source's batches although it ends earlier, so these offsets are no lag. Immutable. Component names are
 * those of the JSON.
 *
 * @param from the end offset of the mirror partition
 * @param to the source's high watermark
 */
public record TrailingGap(long from, long to) {}
