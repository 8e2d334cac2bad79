// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state that a switchover and switch back must restore: the mirror's name and definition, and the topic configs of each cluster. Group
 * offsets move meanwhile, so {@link Checker} compares them with the ledger.
 *
 * @param topics that both clusters had before the first switch
 * @param before values by a description of what they are
 */
record RoundTrip(Flow flow, List<String> topics, Map<String, String> before) {
    static RoundTrip begin(Flow flow) {
        List<String> topics = Observer.topics(flow.destination().partitions());
        return new RoundTrip(flow, topics, read(flow, topics));
    }

    void check() {
        // The first config sync of the restarted mirror may be the one that restores a value, or overwrites it.
        flow.operator().run("sync");
        Map<String, String> after = read(flow, topics);
        Set<String> subjects = new TreeSet<>(before.keySet());
        subjects.addAll(after.keySet());
        List<String> changes = subjects.stream()
                .filter(subject -> !Objects.equals(before.get(subject), after.get(subject)))
                .map(subject -> subject + " from " + before.get(subject) + " to " + after.get(subject))
                .toList();
        if (!changes.isEmpty()) {
            flow.violation("the round trip has changed " + changes);
        }
    }

    private static Map<String, String> read(Flow flow, List<String> topics) {
        Map<String, String> values = new TreeMap<>();
        JsonNode definition = flow.operator().report("config", flow.operator().mirror());
        for (String field : List.of("mirror", "config", "includes", "excludes", "started")) {
            values.put("the definition's " + field, definition.required(field).toString());
        }
        for (Observer cluster : List.of(flow.source(), flow.destination())) {
            for (String topic : topics) {
                cluster.configs(topic)
                        .forEach((key, value) -> values.put(key + " of " + topic + " on " + cluster.name(), value));
            }
        }
        return values;
    }
}
