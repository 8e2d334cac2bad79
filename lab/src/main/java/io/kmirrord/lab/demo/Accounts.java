// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.demo;

import io.kmirrord.model.settings.Plural;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fate of every acknowledged record of the demo's story. Immutable.
 *
 * @param onBothClusters records that a consumer reads on each of the clusters
 * @param salvaged records that were not replicated before the failover, and are in salvage files
 * @param recovered salvaged records that a consumer reads in the recovered topic
 * @param lost records that are in neither place
 * @param duplicates records that a consumer reads more than once
 * @param producerPauseMs the longest time that a send took during the switchover
 */
record Accounts(
        long acknowledged,
        long onBothClusters,
        long salvaged,
        long recovered,
        long lost,
        long duplicates,
        long producerPauseMs,
        Bank.Ledger bank) {
    /**
     * Counts the records by outcome.
     *
     * @param saved the values in the salvage files
     * @param replayed the values in the recovered topic
     * @param clusters the values that each cluster has
     */
    static Accounts of(
            Set<String> acknowledged,
            Set<String> saved,
            List<String> replayed,
            List<List<String>> clusters,
            Duration pause,
            Bank.Ledger bank) {
        Set<String> everywhere = new HashSet<>(acknowledged);
        clusters.forEach(values -> everywhere.retainAll(Set.copyOf(values)));
        long salvaged = acknowledged.stream()
                .filter(value -> !everywhere.contains(value) && saved.contains(value))
                .count();
        long duplicates = Stream.concat(clusters.stream(), Stream.of(replayed))
                .mapToLong(values -> values.size() - Set.copyOf(values).size())
                .max()
                .orElse(0);
        return new Accounts(
                acknowledged.size(),
                everywhere.size(),
                salvaged,
                replayed.stream().distinct().filter(saved::contains).count(),
                acknowledged.size() - everywhere.size() - salvaged,
                duplicates,
                pause.toMillis(),
                bank);
    }

    String summary() {
        return String.format(
                Locale.ROOT,
                "Failover, failback and switchover: of %s, %d are on both clusters, %d were salvaged and %d are lost; %s.%n"
                        + "The replay recovered %d of the salvaged records. The switchover paused the producer for %.1f s.%n%s",
                Plural.of(acknowledged, "acknowledged record"),
                onBothClusters,
                salvaged,
                lost,
                Plural.of(duplicates, "duplicate"),
                recovered,
                producerPauseMs / 1000.0,
                bank.summary());
    }
}
