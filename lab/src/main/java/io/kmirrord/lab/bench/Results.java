// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * All measurements of a run.
 *
 * @param machine processors and memory
 * @param date the date of the run
 * @param copies the warm rounds of {@link Throughput}
 * @param reads the warm rounds of {@link EndToEnd}
 * @param failures measurements that failed, each with its reason
 * @param smoke whether the run had reduced sizes or did not wait for an idle machine
 */
record Results(
        String machine,
        String date,
        List<Copy> copies,
        List<Read> reads,
        List<String> failures,
        List<Sample> samples,
        boolean smoke) {
    Results {
        // Absent in the file of an earlier release.
        samples = Objects.requireNonNullElseGet(samples, () -> samplesOf(copies, reads));
    }

    private static List<Sample> samplesOf(List<Copy> copies, List<Read> reads) {
        List<Sample> samples = new ArrayList<>();
        Map<String, Integer> rounds = new HashMap<>();
        for (Copy copy : copies) {
            String row = copy.of().text();
            int round = rounds.merge(row + copy.copier(), 1, Integer::sum);
            samples.addAll(Sample.of(Throughput.NAME, row, copy.speed().quantities(copy.copier()), round, true));
        }
        for (Read read : reads) {
            String row = read.network().text();
            samples.addAll(Sample.of(EndToEnd.NAME, row, read.quantities(), rounds.merge(row, 1, Integer::sum), true));
        }
        return samples;
    }

    Samples samplesOf(String benchmark) {
        return new Samples(samples.stream()
                .filter(sample -> sample.benchmark().equals(benchmark))
                .toList());
    }

    /** One replication of a topic by one program. */
    record Copy(Case of, String copier, Speed speed) {}

    /** The latency of the same records for consumers of the source and of the mirror topic. */
    record Read(Network network, Latency source, Latency copy) {
        static final String SOURCE_P50 = "source p50, ms";
        static final String SOURCE_P99 = "source p99, ms";
        static final String DESTINATION_P50 = "destination p50, ms";
        static final String DESTINATION_P99 = "destination p99, ms";

        Map<String, Double> quantities() {
            return new TreeMap<>(Map.of(
                    SOURCE_P50,
                    source.half(),
                    SOURCE_P99,
                    source.most(),
                    DESTINATION_P50,
                    copy.half(),
                    DESTINATION_P99,
                    copy.most()));
        }
    }

    static double median(DoubleStream values) {
        var sorted = values.sorted().toArray();
        var middle = sorted.length / 2;
        if (sorted.length % 2 == 1) {
            return sorted[middle];
        }
        return sorted.length == 0 ? Double.NaN : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
