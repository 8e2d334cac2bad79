// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Assigns crash points to topic lifecycles. Immutable. */
final class CrashPlan {
    /** A test of the state machine generates this file from the state machine itself. */
    private static final Path EFFECTS =
            Path.of("../statemachine/src/test/resources/io/kmirrord/statemachine/effects.md");

    private CrashPlan() {}

    static String before(String effect) {
        return "before " + effect;
    }

    static String after(String effect) {
        return "after " + effect;
    }

    /** Returns the point before the first of these effects, and the point after each of them. */
    static List<String> around(String stateAndJob, String... effects) {
        List<String> points = new ArrayList<>();
        points.add(before(stateAndJob + " " + effects[0]));
        Stream.of(effects).map(effect -> after(stateAndJob + " " + effect)).forEach(points::add);
        return points;
    }

    /**
     * Returns every point between two effects of the state machine, including those before the first and after the last effect of a step.
     * Within a step, the point before an effect is the point after the previous one.
     */
    static Set<String> known() throws IOException {
        Set<String> points = new LinkedHashSet<>();
        for (String line : Files.readAllLines(EFFECTS)) {
            String[] cells = line.split("\\|", -1);
            String state = cells[1].strip();
            if (state.equals("state") || state.startsWith("-")) {
                continue;
            }
            String job = cells[2].strip();
            String[] effects = cells[3].strip().split(", ", -1);
            points.addAll(around(state + (job.isEmpty() ? "" : "/" + job), effects));
        }
        return points;
    }
}
