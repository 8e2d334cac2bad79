// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Map;

/** The response to a {@link DaemonRequest.LeaderProbe}: the number of partitions whose leaders on the source respond. Immutable. */
public record RespondingLeaders(int partitions) {

    /** Reads an outcome. One without a readable number is no evidence for any partition. */
    public static RespondingLeaders of(RecordValue.Outcome outcome) {
        String count = outcome.details().getOrDefault(DaemonRequest.LeaderProbe.PARTITIONS, "");
        return new RespondingLeaders(count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0);
    }

    public Map<String, String> details() {
        return Map.of(DaemonRequest.LeaderProbe.PARTITIONS, Integer.toString(partitions));
    }
}
