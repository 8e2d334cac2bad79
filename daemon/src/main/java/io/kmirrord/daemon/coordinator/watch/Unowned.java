// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A partition that ought to be mirrored, or paused, and that no daemon acts for. Immutable.
 *
 * @param partition -1: the topic does not exist
 * @param text a description of the problem, for operators
 */
public record Unowned(String mirror, String topic, int partition, Reason reason, String text) {

    public enum Reason {
        NOT_CREATED(20_000),
        NO_LEADER(10_000),
        /** The leader's daemon is dead. */
        DAEMON_SILENT(0),
        BRIDGE_NOT_LINKED(5_000),
        /** The leader's daemon is alive but has not started serving the partition. */
        NOT_TAKEN_UP(20_000);

        private final long graceMs;

        Reason(long graceMs) {
            this.graceMs = graceMs;
        }

        /** Returns how long the condition must last before it is reported, because it also occurs transiently. */
        public long graceMs() {
            return graceMs;
        }
    }

    /** Returns one log line for each mirror and reason. It names the first partition and counts the others. */
    static List<String> summary(List<Unowned> partitions) {
        Map<String, List<Unowned>> byCause = new LinkedHashMap<>();
        for (Unowned one : partitions) {
            byCause.computeIfAbsent(one.mirror + " " + one.reason, cause -> new ArrayList<>())
                    .add(one);
        }
        return byCause.values().stream()
                .map(same -> same.get(0).line(same.size() - 1))
                .toList();
    }

    private String line(int others) {
        String line = "mirror %s: %s-%s is not managed by any daemon: %s"
                .formatted(mirror, topic, partition < 0 ? "*" : partition, text);
        return others == 0 ? line : line + " (and " + others + " more with reason " + reason + ")";
    }

    /** Identity of the condition while it lasts. */
    record Key(String mirror, String topic, int partition, Reason reason) {}

    Key key() {
        return new Key(mirror, topic, partition, reason);
    }
}
