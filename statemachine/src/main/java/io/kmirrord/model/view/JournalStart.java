// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * The coordinator has switched a mirror's journal on, after it proved the permissions. Immutable. Component names are those of the JSON.
 *
 * @param sinceGeneration of the mirror's definition: the record does not apply to a later mirror of the same name
 */
public record JournalStart(long sinceGeneration, long atMs) implements RecordValue.Dated {}
