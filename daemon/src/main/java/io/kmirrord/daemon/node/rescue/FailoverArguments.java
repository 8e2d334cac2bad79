// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rescue;

import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/**
 * Arguments of {@code kmirrord --failover} and {@code --release-rpo}.
 *
 * @param topics empty for all topics of the mirror
 * @param confirmed false if the partitions are only to be listed
 * @param torn whether partitions with transactions may open
 * @param file the daemon's properties file
 */
record FailoverArguments(
        String mirror, TopicPatterns topics, boolean confirmed, Path file, OptionalLong offsetGap, boolean torn) {
    static final String TORN = "TORN_TRANSACTIONS";

    /** @throws SettingsException naming the invalid argument */
    static FailoverArguments parse(List<String> arguments) throws SettingsException {
        Deque<String> rest = new ArrayDeque<>(arguments);
        List<String> mirrors = new ArrayList<>();
        List<String> patterns = new ArrayList<>();
        List<String> files = new ArrayList<>();
        boolean confirmed = false;
        boolean torn = false;
        OptionalLong offsetGap = OptionalLong.empty();
        while (!rest.isEmpty()) {
            String argument = rest.pop();
            if (argument.equals(LocalFailover.OPTION) || argument.equals(LocalRelease.OPTION)) {
                mirrors.add(value(argument, rest));
            } else if (argument.equals("--topics")) {
                patterns.addAll(List.of(value(argument, rest).split(",", -1)));
            } else if (argument.equals("--offset-gap") && !arguments.contains(LocalRelease.OPTION)) {
                offsetGap = OptionalLong.of(offsetGap(value(argument, rest)));
            } else if (argument.equals("--accept") && !arguments.contains(LocalRelease.OPTION)) {
                String risk = value(argument, rest);
                if (!risk.equals(TORN)) {
                    throw invalid("Invalid --accept '" + risk + "'");
                }
                torn = true;
            } else if (argument.equals("--yes")) {
                confirmed = true;
            } else if (argument.startsWith("-")) {
                throw invalid("Unknown option '" + argument + "'");
            } else {
                files.add(argument);
            }
        }
        if (mirrors.size() != 1 || files.size() != 1) {
            throw invalid("Expected one mirror and one properties file, found " + mirrors + " and " + files);
        }
        try {
            return new FailoverArguments(
                    mirrors.get(0), TopicPatterns.parse(patterns), confirmed, Path.of(files.get(0)), offsetGap, torn);
        } catch (BadPatternException e) {
            throw invalid("Invalid --topics: " + e.getMessage());
        }
    }

    private static long offsetGap(String text) throws SettingsException {
        try {
            return OffsetGaps.parse(text);
        } catch (IllegalArgumentException e) {
            throw new SettingsException(List.of("Invalid --offset-gap " + e.getMessage()));
        }
    }

    boolean selects(String topic) {
        return topics.isEmpty() || topics.matches(topic);
    }

    private static String value(String option, Deque<String> rest) throws SettingsException {
        if (rest.isEmpty() || rest.getFirst().startsWith("--")) {
            throw invalid("Option " + option + " needs a value");
        }
        return rest.pop();
    }

    private static SettingsException invalid(String problem) {
        return new SettingsException(
                List.of(
                        problem
                                + "; accepted: kmirrord --failover MIRROR [--topics PATTERNS] [--offset-gap N] [--accept TORN_TRANSACTIONS] [--yes] FILE, or --release-rpo MIRROR [--topics PATTERNS] [--yes] FILE"));
    }
}
