// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.engine;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An earlier snapshot of state topic partitions on every broker's disk, as a backup of the hosts would contain them.
 *
 * @param segments the bytes of their log segments
 */
record OldState(Map<Path, byte[]> segments) {

    /** Copies partitions, which must not be written to meanwhile. */
    static OldState of(KafkaCluster cluster, Collection<Integer> partitions) throws IOException {
        Map<Path, byte[]> segments = new HashMap<>();
        for (KafkaNode node : cluster.brokers()) {
            for (int partition : partitions) {
                for (Path file : files(node.logDirs().get(0).resolve("__mirror_state-" + partition))) {
                    if (file.toString().endsWith(".log")) {
                        segments.put(file, Files.readAllBytes(file));
                    }
                }
            }
        }
        return new OldState(segments);
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    /** Restores the partitions, replacing their current files. Call this only while no broker is running. */
    void restore() throws IOException {
        for (Path folder :
                segments.keySet().stream().map(Path::getParent).distinct().toList()) {
            for (Path file : files(folder)) {
                // This file contains the topic id, without which the broker treats the directory as a stray partition.
                if (!file.endsWith("partition.metadata")) {
                    Files.delete(file);
                }
            }
        }
        for (Map.Entry<Path, byte[]> segment : segments.entrySet()) {
            Files.write(segment.getKey(), segment.getValue());
        }
    }
}
