// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The state of a topic on one cluster, according to {@code describe}. Immutable.
 *
 * @param mirror the one that replicates the topic, or else that did so last; empty if there is none
 */
record Standing(State state, String mirror) {
    enum State {
        NO_MIRROR,
        FOLLOWING,
        DRILL,
        STOPPED
    }

    /** Reads it from the JSON that describes all mirrors. */
    static Standing of(JsonNode described, String topic) {
        Standing latest = new Standing(State.NO_MIRROR, "");
        long generation = -1;
        for (JsonNode mirror : described.path("mirrors")) {
            for (JsonNode one : mirror.path("topics")) {
                if (one.path("topic").asText().equals(topic)
                        && one.path("generation").asLong() > generation) {
                    generation = one.path("generation").asLong();
                    State stopped = isDrilled(mirror, topic) ? State.DRILL : State.STOPPED;
                    latest = new Standing(
                            Flow.replicates(one, topic) ? State.FOLLOWING : stopped,
                            mirror.path("mirror").asText());
                }
            }
        }
        return latest;
    }

    private static boolean isDrilled(JsonNode mirror, String topic) {
        return Operator.elements(mirror.path("stages")).stream()
                .anyMatch(stage -> stage.path("stage").asText().equals("DRILL")
                        && stage.path("topics").toString().contains(topic));
    }
}
