// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Offset that a group committed for a partition.
 *
 * @param leaderEpoch of the last record read, -1 if it was committed without one
 * @param metadata as the consumer gave it, empty if none
 */
public record CommittedOffset(long offset, int leaderEpoch, String metadata) {
    static CommittedOffset of(OffsetAndMetadata offset) {
        return new CommittedOffset(offset.offset(), offset.leaderEpoch().orElse(-1), offset.metadata());
    }

    OffsetAndMetadata toCommit() {
        return new OffsetAndMetadata(offset, Optional.of(leaderEpoch).filter(epoch -> epoch >= 0), metadata);
    }

    /** Returns this commit moved to an offset. The epoch and metadata apply to no other. */
    CommittedOffset at(long other) {
        return other == offset ? this : new CommittedOffset(other, -1, "");
    }

    CommittedOffset withoutMetadata() {
        return new CommittedOffset(offset, leaderEpoch, "");
    }
}
