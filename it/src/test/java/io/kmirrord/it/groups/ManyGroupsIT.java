// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.daemon.coordinator.sync.groups.AdminGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.ProducerCommits;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Syncs and promotes thousands of changed groups on three destination brokers, and prints how long each command takes. */
@Tag("scale")
final class ManyGroupsIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static Places source;
    private static Places destination;
    private static ProducerCommits commits;

    @BeforeAll
    static void start() {
        // Rounds run only on request, so that each command meets all changes.
        fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(),
                Sites.destination().property("offsets.topic.num.partitions", "50"),
                List.of(),
                Map.of("groups.sync.interval.ms", "86400000"));
        source = CLUSTERS.manage(new Places(fixture.source()));
        destination = CLUSTERS.manage(new Places(fixture.destination()));
        Records.create(fixture.source(), PARTITION.topic(), 1, 1);
        Records.write(fixture.source(), PARTITION, 100, 10);
        fixture.startTopics(List.of(PARTITION.topic()));
        fixture.awaitMirrored(List.of(PARTITION.topic()));
        commits = CLUSTERS.manage(new ProducerCommits(
                Map.of("bootstrap.servers", fixture.source().bootstrapServers()),
                new Cluster(source.admin(), Duration.ofMinutes(1), Calls::failure),
                "applications"));
        commits.begin();
    }

    @Test
    void oneCommandSyncsEveryChangedGroup() {
        // The first round also waits for the destination to create its internal topics.
        changeAndRun(1, 5, "sync");
        changeAndRun(1_000, 10, "sync");
        changeAndRun(10_000, 20, "sync");
        changeAndRun(10_000, 30, "promote", "--yes", "--quiet-period", "1s");
    }

    private static void changeAndRun(int count, long offset, String verb, String... options) {
        Set<String> groups = IntStream.range(0, count).mapToObj(n -> "g-" + n).collect(Collectors.toSet());
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(PARTITION, new OffsetAndMetadata(offset));
        assertThat(commits.commit(groups.stream().collect(Collectors.toMap(group -> group, group -> offsets))))
                .isEmpty();
        assertThat(Poll.until(SOON, () -> countAt(source, groups, offset) == count))
                .isTrue();

        List<String> arguments = new ArrayList<>(List.of(verb, fixture.mirror(), "--timeout", "5m"));
        arguments.addAll(List.of(options));
        long startNanos = System.nanoTime();
        Console command = Console.at(fixture.destination(), arguments.toArray(String[]::new));
        System.out.printf(
                "%s with %d changed groups: %d ms, load average %.1f%n",
                verb,
                count,
                Duration.ofNanos(System.nanoTime() - startNanos).toMillis(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        assertThat(command.exitCode()).as(() -> command + fixture.daemonLogs()).isEqualTo(ExitCode.OK);
        // The marker of the last transaction is written after its commit is acknowledged.
        assertThat(Poll.until(SOON, () -> countAt(destination, groups, offset) == count))
                .as(() -> command + fixture.daemonLogs())
                .isTrue();
    }

    private static long countAt(Places cluster, Set<String> groups, long offset) {
        AdminGroups reader = new AdminGroups(
                GroupType.CONSUMER,
                Role.DAEMON,
                () -> new Cluster(cluster.admin(), Duration.ofMinutes(1), Calls::failure));
        return reader.offsets(groups).offsets().values().stream()
                .flatMap(offsets -> offsets.values().stream())
                .mapToLong(CommittedOffset::offset)
                .filter(committed -> committed == offset)
                .count();
    }
}
