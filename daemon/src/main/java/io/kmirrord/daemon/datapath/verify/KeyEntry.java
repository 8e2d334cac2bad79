// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.model.verify.VerifyPass;

/**
 * A record, reduced for the comparison of keys. A transaction marker has one entry for each bucket that its transaction wrote to,
 * so that a bucket can be evaluated without the others. Immutable.
 *
 * @param high with {@code low}, the digest of the key
 * @param producerId of the record's transaction, or {@link KeyTable#NONE}
 */
record KeyEntry(Kind kind, long high, long low, long offset, long producerId) {
    static final int BUCKETS = 128;
    static final int HASHES_PER_BUCKET = VerifyPass.ALL_KEYS / BUCKETS;

    enum Kind {
        VALUE,
        TOMBSTONE,
        COMMIT,
        ABORT
    }

    /** Receives the entries of each log in the order of their offsets. */
    interface Sink {
        void add(int log, KeyEntry entry);
    }

    static KeyEntry marker(boolean committed, int bucket, long offset, long producerId) {
        return new KeyEntry(
                committed ? Kind.COMMIT : Kind.ABORT, (long) bucket * HASHES_PER_BUCKET, 0, offset, producerId);
    }

    int bucket() {
        return Math.floorMod(high, VerifyPass.ALL_KEYS) / HASHES_PER_BUCKET;
    }
}
