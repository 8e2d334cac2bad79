// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.SyncOutcome;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Output of {@code sync}. Immutable.
 *
 * @param done whether every subject was compared with the source
 * @param message of the daemon
 * @param topics by result: {@code started}, {@code grown}, {@code stopped}
 * @param notSynced how much of each subject is not synced
 */
public record SyncNowReport(
        String mirror, boolean done, String message, Map<String, String> topics, Map<String, Integer> notSynced)
        implements Report {

    /** Reads the daemon's response. Details that this release does not know are omitted. */
    public static SyncNowReport of(String mirror, RecordValue.Outcome outcome) {
        SyncOutcome response = SyncOutcome.of(outcome.details());
        return new SyncNowReport(
                mirror, outcome.done(), outcome.message(), response.topics(), new TreeMap<>(response.notSynced()));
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
