// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The plan that was run just before a move. It must object to every obstacle that already existed. */
record Prediction(String command, Console plan, Consumer<String> violation) {
    private static final Set<String> SHARED_OPTIONS = Set.of("--peer", "--source", "--active", "--accept", "--topics");

    /** Runs the plan of a move, with those of the move's options that plans take. */
    static Prediction before(Operator operator, String command, String... options) {
        List<String> shared = new ArrayList<>(List.of("-o", "json"));
        for (int i = 0; i < options.length; i++) {
            if (SHARED_OPTIONS.contains(options[i])) {
                shared.addAll(List.of(options[i], options[i + 1]));
            }
        }
        return new Prediction(
                command, operator.run("plan " + command, shared.toArray(String[]::new)), operator.history()::violation);
    }

    /** Requires some objection unless the move has succeeded, and returns the move. Nothing may have changed since the plan. */
    Console check(Console move) {
        // The plan of a failover assumes that the source is lost.
        if (move.exitCode() != 0
                && !Consents.isBesideRunningSource(move)
                && plan.exitCode() == 0
                && objections().isEmpty()) {
            violation.accept("%s exits with %d, but its plan had no objection".formatted(command, move.exitCode()));
        }
        return move;
    }

    /** Requires an objection that names each topic which has obstructed the move. */
    void checkTopics(Collection<String> obstacles) {
        String objections = objections().toString();
        obstacles.stream()
                .filter(topic -> !objections.contains(topic))
                .forEach(topic -> violation.accept(
                        "%s is obstructed by %s, to which its plan did not object".formatted(command, topic)));
    }

    /** Returns the plan's list of the topics that it would replicate from scratch, which needs a consent; empty if there are none. */
    static String emptied(Console plan) {
        return Operator.json(plan).path("details").path("logs to replace").asText("");
    }

    /** Leaves out the findings and warnings with which a move still succeeds. */
    private List<JsonNode> objections() {
        JsonNode report = Operator.json(plan);
        List<JsonNode> found = new ArrayList<>(Operator.elements(report.path("blocked")));
        found.addAll(Operator.elements(report.path("obstacles")));
        found.addAll(Operator.elements(report.path("left")));
        if (report.has("error")) {
            found.add(report.path("error"));
        }
        Operator.elements(report.path("findings")).stream()
                .filter(finding -> finding.path("effect").asText().matches("BLOCKS|INCOMPLETE")
                        || finding.path("code").asText().equals("DISK_LOW"))
                .forEach(found::add);
        Stream.of("steps", "notes", "details")
                .map(report::path)
                .filter(texts -> texts.toString().contains("from scratch"))
                .forEach(found::add);
        Operator.elements(report.path("notes")).stream()
                .filter(note -> note.asText().startsWith("would leave out "))
                .forEach(found::add);
        return found;
    }
}
