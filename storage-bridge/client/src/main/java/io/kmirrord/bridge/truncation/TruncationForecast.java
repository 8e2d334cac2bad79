// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.truncation;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The brokers' prediction for the truncations of a start or failback, as a plan displays it. Immutable.
 *
 * @param obstacles by partition, such as {@code orders-3}
 */
public record TruncationForecast(Map<String, Obstacle> obstacles) {
    /** The obstacle of a log that keeps no record, which needs no query. */
    public static final Obstacle WHOLE_LOG =
            new Obstacle(Obstacle.Kind.FROM_SCRATCH, "all of its records would be truncated");

    private static final int MAX_NAMED = 5;

    public TruncationForecast {
        obstacles = Map.copyOf(obstacles);
    }

    /** Returns what remains of an obstacle for a log that was empty at the stop: it has no older key that compaction could have removed. */
    public static Obstacle emptyAtStop(Obstacle checked) {
        return checked.kind() == Obstacle.Kind.WAITS ? checked : Obstacle.NONE;
    }

    /** Returns why a truncation would have to wait, if one would. */
    public Optional<String> waiting() {
        return describe(Obstacle.Kind.WAITS);
    }

    /** Returns the details of a plan: the partitions that need more than a truncation, and those that could not be checked. */
    public Map<String, String> details() {
        Map<String, String> details = new TreeMap<>();
        describe(Obstacle.Kind.FROM_SCRATCH)
                .ifPresent(text -> details.put("replicate from scratch", text + ". That needs --overwrite-local"));
        describe(Obstacle.Kind.UNKNOWN).ifPresent(text -> details.put("truncation not checked", text));
        return details;
    }

    private Optional<String> describe(Obstacle.Kind kind) {
        TreeMap<String, Obstacle> found = new TreeMap<>(obstacles);
        found.values().removeIf(obstacle -> obstacle.kind() != kind);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String names = found.keySet().stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        String more = found.size() > MAX_NAMED ? " and " + (found.size() - MAX_NAMED) + " more" : "";
        String example = found.size() > 1 ? found.firstKey() + ": " : "";
        return Optional.of(
                names + more + " (" + example + found.firstEntry().getValue().reason() + ")");
    }
}
