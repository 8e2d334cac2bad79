// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * A client that delivers the mark to its application as a message was seen to read a topic on the source. Immutable. Component names are
 * those of the JSON.
 *
 * @param library such as {@code kafka-go}, for the reader
 */
public record MarkDelivery(String library, long atMs) implements RecordValue.Dated {}
