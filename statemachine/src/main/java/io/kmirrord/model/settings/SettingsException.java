// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;
import java.util.stream.Collectors;

/** The configuration cannot be used. Holds every problem found, not only the first. */
public final class SettingsException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int MOST = 1_000;

    private final transient List<SettingProblem> problems;

    /** For problems that concern no single setting. */
    public SettingsException(List<String> problems) {
        this(
                printable(problems.stream()
                        .map(text -> new SettingProblem("", text))
                        .toList()),
                "\n");
    }

    private SettingsException(List<SettingProblem> problems, String separator) {
        super(problems.stream().map(SettingProblem::text).collect(Collectors.joining(separator)));
        this.problems = problems;
    }

    static SettingsException of(List<SettingProblem> problems) {
        return new SettingsException(printable(problems), "\n");
    }

    private static List<SettingProblem> printable(List<SettingProblem> problems) {
        return problems.stream()
                .map(one -> new SettingProblem(one.kind(), one.key(), shortened(Printable.line(one.text()))))
                .toList();
    }

    /** Omits the middle of a long text: the problem is at its start, and the accepted values are at its end. */
    private static String shortened(String problem) {
        int length = problem.length();
        return length <= MOST
                ? problem
                : problem.substring(0, MOST / 2) + " ... (" + length + " characters) ... "
                        + problem.substring(length - MOST / 2);
    }

    /** Returns one line per problem: the key, its bad value, the accepted ones. Not empty. */
    public List<String> problems() {
        return problems.stream().map(SettingProblem::text).toList();
    }

    /** Returns the {@link #problems} with their keys. */
    public List<SettingProblem> details() {
        return problems;
    }
}
