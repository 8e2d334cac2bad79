// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import java.util.List;

/** The topics that have used at least half of their RPO limit. Written when it changes. Component names are those of the JSON. */
public record RpoReport(List<Alarm> alarms) implements RecordValue {
    /** A topic, by its name on this cluster; {@code exceeded} if the source rejects writes to one of its partitions. */
    public record Alarm(String mirror, String topic, boolean exceeded) {}

    public RpoReport {
        alarms = List.copyOf(alarms);
    }
}
