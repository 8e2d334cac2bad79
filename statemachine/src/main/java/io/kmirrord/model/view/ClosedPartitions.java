// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.PartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** The response to a {@link DaemonRequest.WriteCheck}. Every requested partition that it does not list is writable. Immutable. */
public record ClosedPartitions(Map<PartitionId, Cause> causes) {
    /** The reasons for which a broker would reject a write, or hide it from {@code read_committed} consumers. The names are stored. */
    public enum Cause {
        NOT_LEADER,
        FENCE,
        HOLD,
        RPO_LIMIT,
        OPEN_TRANSACTION
    }

    public ClosedPartitions {
        causes = Map.copyOf(causes);
    }

    /** Returns the details of an outcome: the cause by {@code topicId:partition}. */
    public Map<String, String> details() {
        Map<String, String> details = new HashMap<>();
        causes.forEach((id, cause) -> details.put(id.topicId() + ":" + id.partition(), cause.name()));
        return details;
    }

    /**
     * Reads the details of an outcome.
     *
     * @throws IllegalArgumentException if an entry is malformed, or has the cause of a later release
     */
    public static ClosedPartitions of(String mirror, Map<String, String> details) {
        Map<PartitionId, Cause> causes = new HashMap<>();
        details.forEach((key, cause) -> {
            String[] parts = key.split(":", -1);
            if (parts.length != 2) {
                throw new IllegalArgumentException("partition '" + key + "'; accepted: TOPIC_ID:NUMBER");
            }
            causes.put(
                    new PartitionId(mirror, UUID.fromString(parts[0]), Integer.parseInt(parts[1])),
                    Cause.valueOf(cause));
        });
        return new ClosedPartitions(causes);
    }
}
