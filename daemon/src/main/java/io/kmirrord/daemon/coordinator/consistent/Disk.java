// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.CleanerLimits;
import io.kmirrord.daemon.coordinator.consistent.journal.Journal;
import io.kmirrord.daemon.coordinator.consistent.journal.LogScanner;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.sync.configs.AdminConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/** The destination's storage, as the {@link Window} changes it. Blocks, and fails with {@link NoAnswerException}. */
record Disk(Journal journal, CleanerLimits limits, Cluster destination) implements Window.Store {
    /** The free share of a log directory below which an old recovery point is discarded. The bridge's default floor is half of it. */
    static final double LEAST_FREE = 0.1;

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Override
    public void trim(long journalOffset) {
        journal.trim(journalOffset);
    }

    @Override
    public void raise(Scope scope, Map<TopicPartition, Long> offsets) {
        limits.raise(scope, offsets);
    }

    @Override
    public double freeShare(Set<String> topics) {
        Cluster cluster = destination.within(TIMEOUT);
        return freeShare(cluster, cluster.brokers().stream().map(Node::id).toList(), topics);
    }

    /** A broker that does not respond must not hide the full disk of another. */
    static double freeShare(Cluster cluster, List<Integer> brokers, Set<String> topics) {
        Results<Integer, Map<String, LogDirDescription>> described = cluster.logDirs(brokers);
        String what = "describing the destination's log directories";
        Calls.explained(
                what + " failed",
                () -> cluster.require(what, described, _ -> described.found().isEmpty()));
        List<LogDirDescription> scarce = described.found().values().stream()
                .flatMap(directories -> directories.values().stream())
                .filter(directory -> freeShare(directory) < 2 * LEAST_FREE)
                .toList();
        if (scarce.isEmpty()) {
            return 1;
        }
        Set<String> growing = growing(cluster, topics);
        return scarce.stream()
                .filter(directory -> directory.replicaInfos().keySet().stream()
                        .anyMatch(partition -> growing.contains(partition.topic())))
                .mapToDouble(Disk::freeShare)
                .min()
                .orElse(1);
    }

    private static double freeShare(LogDirDescription directory) {
        long total = directory.totalBytes().orElse(0);
        return total <= 0 ? 1 : (double) directory.usableBytes().orElse(total) / total;
    }

    /** Returns the topics whose size a cleaner limit affects. */
    static Set<String> growing(Cluster cluster, Set<String> topics) {

        return LogScanner.response(Journal.DESTINATION, () -> new AdminConfigs(() -> cluster).read(topics))
                .entrySet()
                .stream()
                .filter(topic -> grows(topic.getKey(), topic.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean grows(String topic, ConfigAnswer response) {
        ConfigRefusal refusal = response.refusal();
        if (refusal != null && refusal.kind() != ConfigRefusal.Kind.MISSING) {
            throw new NoAnswerException(
                    "the configs of topic " + topic + " cannot be read on the destination: " + refusal.text());
        }
        TopicConfigs configs = response.configs();
        return configs != null
                && (StreamsTopics.isPurged(topic)
                        || configs.isCompacted()
                        || configs.isTrue(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG));
    }
}
