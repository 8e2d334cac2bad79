// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.statemachine.view.RecordValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Output of {@code sync}. Immutable.
 *
 * @param done whether every subject was compared with the source
 * @param message of the daemon
 * @param topics by what became of them: {@code started}, {@code grown}, {@code stopped}
 * @param notSynced how much of each subject is not synced
 */
public record SyncNowReport(
        String mirror, boolean done, String message, Map<String, String> topics, Map<String, Integer> notSynced)
        implements Report {
    private static final List<String> BECAME = List.of("started", "grown", "stopped");

    /** Reads what the daemon answered; details that this release does not know are left out. */
    public static SyncNowReport of(String mirror, RecordValue.Outcome outcome) {
        var topics = new TreeMap<String, String>();
        var counts = new TreeMap<String, Integer>();
        outcome.details().forEach((name, value) -> {
            if (BECAME.contains(name)) {
                topics.put(name, value);
            } else if (value.matches("[0-9]{1,9}")) {
                counts.put(name, Integer.valueOf(value));
            }
        });
        return new SyncNowReport(mirror, outcome.done(), outcome.message(), topics, counts);
    }

    @Override
    public int exitCode() {
        return done ? ExitCode.OK : ExitCode.PARTIAL;
    }

    public String summary() {
        var left = notSynced.values().stream().mapToInt(Integer::intValue).sum();
        return "sync " + mirror + ": " + message
                + (left == 0 ? "" : "; " + left + " skipped; run `mirrorctl describe " + mirror + "` for the reasons");
    }

    @Override
    public String print() {
        var lines = new TreeMap<String, String>();
        topics.forEach((became, names) -> lines.put("topics " + became, names));
        notSynced.forEach((subject, count) -> lines.put(subject + " skipped", Integer.toString(count)));
        return summary()
                + lines.entrySet().stream()
                        .map(line -> System.lineSeparator() + "  " + line.getKey() + ": " + line.getValue())
                        .collect(Collectors.joining());
    }
}
