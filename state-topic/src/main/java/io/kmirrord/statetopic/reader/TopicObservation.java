// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Result of one check of the topic. Immutable.
 *
 * @param failure why the cluster did not respond; empty if it responded
 * @param id of the topic of that name, empty if there is none
 * @param leaderless partitions without a leader, which get no writes
 * @param readBefore next offset to read, by partition, when the check started
 * @param starts log start offsets of the partitions that responded
 * @param ends HW of the partitions that responded
 */
record TopicObservation(
        String failure,
        Optional<Uuid> id,
        Set<Integer> leaderless,
        Map<Integer, Long> readBefore,
        Map<Integer, Long> starts,
        Map<Integer, Long> ends) {
    TopicObservation {
        leaderless = Set.copyOf(leaderless);
        readBefore = Map.copyOf(readBefore);
        starts = Map.copyOf(starts);
        ends = Map.copyOf(ends);
    }

    static TopicObservation failed(String failure) {
        return new TopicObservation(failure, Optional.empty(), Set.of(), Map.of(), Map.of(), Map.of());
    }
}
