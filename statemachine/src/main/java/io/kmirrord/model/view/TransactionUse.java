// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * The use of a topic by the source's transactions. A use is never withdrawn, so that a job that runs once a month stays covered. Immutable.
 * Component names are those of the JSON.
 *
 * @param sinceGeneration of the mirror's definition: the record does not apply to a later mirror of the same name
 * @param written whether the topic has had a transactional batch; false if transactions are only known to consume it
 * @param linkedTo a topic of the same set, possibly this one. The topics that these names connect form a set. Empty if the coordinator
 *     watches every partition, and has seen no transaction
 */
public record TransactionUse(long sinceGeneration, boolean written, String linkedTo, long atMs)
        implements RecordValue.Dated {
    /** Returns the record of a topic without transactions. */
    public static TransactionUse none(long sinceGeneration, long atMs) {
        return new TransactionUse(sinceGeneration, false, "", atMs);
    }

    public boolean inSet() {
        return !linkedTo.isEmpty();
    }
}
