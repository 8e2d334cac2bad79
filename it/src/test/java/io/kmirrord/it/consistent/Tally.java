// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The rejections and the extra loss of many commands. Not thread-safe. */
final class Tally {
    private final List<Mode.Response> responses = new ArrayList<>();

    void add(Mode.Response response) {
        responses.add(response);
    }

    double refusedPercent() {
        return 100.0 * responses.stream().filter(Mode.Response::refused).count() / responses.size();
    }

    private static String distribution(LongStream values) {
        long[] sorted = values.sorted().toArray();
        int count = sorted.length;
        return count == 0
                ? "none"
                : "min=%d p50=%d p90=%d p99=%d max=%d"
                        .formatted(
                                sorted[0],
                                sorted[count / 2],
                                sorted[count * 9 / 10],
                                sorted[count * 99 / 100],
                                sorted[count - 1]);
    }

    @Override
    public String toString() {
        // Messages that differ only in offsets, partitions and times have the same cause.
        Map<String, List<String>> refusals = responses.stream()
                .filter(Mode.Response::refused)
                .map(Mode.Response::message)
                .collect(Collectors.groupingBy(
                        message -> message.replaceAll("\\d+", "N"), TreeMap::new, Collectors.toList()));
        return String.format(
                        Locale.ROOT,
                        "%d commands, %.1f %% refused%n  extraLossMs: %s%n  command ms: %s",
                        responses.size(),
                        refusedPercent(),
                        distribution(responses.stream().flatMapToLong(response -> response.extraLossMs().stream())),
                        distribution(responses.stream()
                                .mapToLong(response -> response.elapsed().toMillis())))
                + refusals.values().stream()
                        .map(messages -> "\n  refused " + messages.size() + " times: " + messages.get(0))
                        .collect(Collectors.joining());
    }
}
