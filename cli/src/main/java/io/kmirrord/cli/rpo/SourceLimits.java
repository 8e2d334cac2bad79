// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.statemachine.settings.Names;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The limits that a source stores for the mirrors of one name. Immutable. */
public record SourceLimits(long highestAttempt, List<Topic> topics) {
    /** A topic, by its name on the source. */
    public record Topic(UUID id, String name, Limit limit) {}

    /**
     * Reads the outcome of a {@link DaemonRequest.RpoRequest} without topics.
     *
     * @throws IllegalArgumentException if it is malformed or was shortened
     */
    public static SourceLimits of(RecordValue.Outcome outcome) {
        Map<String, String> details = new HashMap<>(outcome.details());
        long attempt = Long.parseLong(String.valueOf(details.remove(DaemonRequest.RpoRequest.ATTEMPT)));
        List<Topic> topics = new ArrayList<>();
        details.forEach((text, listed) -> {
            Limit limit = Limit.parse(text);
            for (String one : listed.split(",", -1)) {
                String[] fields = one.split("=", -1);
                if (fields.length != 2 || !Names.isTopic(fields[1])) {
                    throw new IllegalArgumentException("'" + one + "' is not of the form <topic id>=<name>");
                }
                topics.add(new Topic(UUID.fromString(fields[0]), fields[1], limit));
            }
        });
        topics.sort(Comparator.comparing(Topic::name));
        return new SourceLimits(attempt, List.copyOf(topics));
    }

    /** Returns an attempt above all stored ones, even if this host's clock is wrong. */
    public long nextAttempt(long nowMs) {
        return Math.max(nowMs, highestAttempt + 1);
    }

    /** Returns the topics whose limit is enforced for the mirror on a cluster. */
    public List<Topic> enforced(String destination) {
        return topics.stream()
                .filter(one ->
                        one.limit().isEnforced() && one.limit().destination().equals(destination))
                .toList();
    }
}
