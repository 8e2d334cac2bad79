// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ISR shrinks in the logs of a cluster's nodes. Polling the metadata would miss the short ones. Immutable.
 *
 * @param fencings expired broker sessions, each of which shrinks all ISRs of that broker without a leader's log line
 */
record IsrShrinks(int mirrored, int others, int fencings) {
    private static final Pattern SHRINK = Pattern.compile("\\[Partition (\\S+)-\\d+ broker=\\d+] Shrinking ISR ");

    static IsrShrinks of(KafkaCluster cluster, Set<String> mirrorTopics) {
        List<String> lines = new ArrayList<>();
        for (KafkaNode node : cluster.nodes()) {
            try {
                lines.addAll(Files.readAllLines(node.logFile(), StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + node.logFile(), e);
            }
        }
        return parse(lines, mirrorTopics);
    }

    static IsrShrinks parse(List<String> lines, Set<String> mirrorTopics) {
        List<String> topics = lines.stream()
                .map(SHRINK::matcher)
                .filter(Matcher::find)
                .map(shrink -> shrink.group(1))
                .toList();
        int mirrored = (int) topics.stream().filter(mirrorTopics::contains).count();
        int fencings = (int) lines.stream()
                .filter(line -> line.contains("] Fencing broker "))
                .count();
        return new IsrShrinks(mirrored, topics.size() - mirrored, fencings);
    }

    IsrShrinks since(IsrShrinks before) {
        return new IsrShrinks(mirrored - before.mirrored, others - before.others, fencings - before.fencings);
    }
}
