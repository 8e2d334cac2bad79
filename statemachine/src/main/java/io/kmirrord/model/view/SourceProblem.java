// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * A failed test of a source check. Immutable.
 *
 * @param remedy empty if the daemon gave none
 */
public record SourceProblem(String problem, String remedy) {
    /** Returns the value of an outcome's detail, in the form that every release reads. */
    public String stored() {
        return problem.replace('\n', ' ') + "\n" + remedy;
    }

    /** Reads {@link #stored}; accepts any text. */
    public static SourceProblem parse(String stored) {
        String[] lines = stored.split("\n", 2);
        return new SourceProblem(lines[0], lines.length > 1 ? lines[1] : "");
    }
}
