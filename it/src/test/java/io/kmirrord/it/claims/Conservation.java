// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;

/**
 * Checks that each acknowledged record that its own cluster's retention would keep is on one of the clusters or in a salvage. No report
 * excuses a loss here: the source never expires an unreplicated record, and a loss that a failback names must be salvaged.
 */
final class Conservation {
    private Conservation() {}

    static void check(Flow flow) {
        Set<String> found = new HashSet<>();
        StringBuilder salvaged = new StringBuilder();
        for (Observer cluster : List.of(flow.source(), flow.destination())) {
            found.addAll(cluster.records(IsolationLevel.READ_UNCOMMITTED).values());
            salvaged.append(
                    salvaged(flow.operator().of(cluster.name(), flow.name()), cluster.local(flow.name() + "-")));
        }
        Map<String, List<Long>> lost = lost(flow.ledger().conserved(), found, salvaged.toString());
        if (!lost.isEmpty()) {
            flow.violation("acknowledged records are on neither cluster and in no salvage: " + lost);
        }
    }

    /** Returns the content of the salvages that a cluster lists for the topics with a prefix. */
    static String salvaged(Operator operator, String prefix) {
        return Operator.elements(operator.report("salvage", "list").path("salvages")).stream()
                .filter(salvage -> salvage.path("topic").asText().startsWith(prefix))
                .map(salvage -> read(Path.of(salvage.path("path").asText())))
                .collect(Collectors.joining());
    }

    /** Returns the offsets, by partition, of the records whose values were neither found nor salvaged. */
    static Map<String, List<Long>> lost(List<Ledger.Written> owed, Set<String> found, String salvaged) {
        return owed.stream()
                .filter(written -> !found.contains(written.value()) && !salvaged.contains(written.value()))
                .map(Ledger.Written::position)
                .sorted(Comparator.comparingLong(Ledger.Position::offset))
                .collect(Collectors.groupingBy(
                        position -> position.partition().toString(),
                        TreeMap::new,
                        Collectors.mapping(Ledger.Position::offset, Collectors.toList())));
    }

    /** The batches are not compressed, so the file contains each value as it was written. */
    private static String read(Path salvage) {
        try {
            return Files.readString(salvage, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the listed salvage " + salvage, e);
        }
    }
}
