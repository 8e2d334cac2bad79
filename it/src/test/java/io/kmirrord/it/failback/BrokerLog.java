// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines that a broker has logged after a given line. */
record BrokerLog(KafkaNode broker, int skippedLines) {
    static BrokerLog fromNow(KafkaNode broker) throws IOException {
        return new BrokerLog(broker, Files.readAllLines(broker.logFile()).size());
    }

    /** Returns the time at which each partition of a topic started to truncate, as text that sorts by time. */
    Map<Integer, String> truncationTimes(String topic) throws IOException {
        return byPartition("^\\[(?<value>[^\\]]+)] INFO \\[UnifiedLog partition=" + topic
                + "-(?<partition>\\d+),.* Truncating to offset ");
    }

    /** Returns the id of the fetcher that truncated each partition of a topic to the leader's log. */
    Map<Integer, String> truncatingFetchers(String topic) throws IOException {
        return byPartition("fetcherId=(?<value>-?\\d+)] Truncating partition " + topic
                + "-(?<partition>\\d+) .*due to leader epoch");
    }

    /** Returns the number of lines that contain a match. */
    long count(String regex) throws IOException {
        return Files.readAllLines(broker.logFile()).stream()
                .skip(skippedLines)
                .filter(Pattern.compile(regex).asPredicate())
                .count();
    }

    private Map<Integer, String> byPartition(String regex) throws IOException {
        Map<Integer, String> values = new HashMap<>();
        Files.readAllLines(broker.logFile()).stream()
                .skip(skippedLines)
                .map(Pattern.compile(regex)::matcher)
                .filter(Matcher::find)
                .forEach(line -> values.putIfAbsent(Integer.parseInt(line.group("partition")), line.group("value")));
        return values;
    }
}
