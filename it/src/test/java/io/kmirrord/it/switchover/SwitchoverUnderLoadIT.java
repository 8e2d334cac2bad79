// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ten switchovers back and forth with running clients. East has three brokers; west has Kafka 4.1 and transaction version 1. */
@Tag("switchover")
final class SwitchoverUnderLoadIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int SWITCHOVERS = Integer.getInteger("switchovers", 10);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** A switch back waits until the members that have moved have timed out on their former cluster. */
    private static KafkaClusterBuilder shortSessions() {
        return KafkaCluster.builder()
                .property("group.consumer.min.session.timeout.ms", "6000")
                .property("group.consumer.session.timeout.ms", "6000")
                .property("group.consumer.min.heartbeat.interval.ms", "1000")
                .property("group.consumer.heartbeat.interval.ms", "1000");
    }

    @Test
    void noAcknowledgedRecordIsLostOrSkipped() throws Exception {
        TwoSites sites = TwoSites.start(
                CLUSTERS,
                shortSessions().version(Versions.of("4.1")),
                shortSessions().brokers(3));
        try (Admin admin = sites.cluster("west").admin()) {
            FeatureUpdate one = new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of("transaction.version", one), new UpdateFeaturesOptions())
                    .all()
                    .get();
        }
        Stream.of(RunningClients.PLAIN, RunningClients.TRANSACTIONS, RunningClients.COPIES)
                .forEach(topic -> Records.create(sites.cluster("west"), topic, RunningClients.PARTITIONS, 1));
        sites.mirror("app-.*");
        String active = "west";
        try (RunningClients clients = new RunningClients(sites.bootstrapName())) {
            awaitProgress(clients);
            for (int round = 1; round <= SWITCHOVERS; round++) {
                active = TwoSites.other(active);
                clients.longestWait();
                String printed = sites.moveTo(active);
                assertThat(printed).contains("Lost: 0 records");
                awaitProgress(clients);
                System.out.printf(
                        "Switchover %d: the longest send took %d ms%n%s",
                        round, clients.longestWait().toMillis(), printed);
            }
            clients.stopProducers();
            check(clients, sites.cluster(active));
        }
        sites.run(ExitCode.OK, "--cluster " + TwoSites.other(active) + " verify " + active);
    }

    private static void awaitProgress(RunningClients clients) {
        List<Long> before = clients.progress();
        boolean advanced = Poll.until(SOON, () -> {
            List<Long> now = clients.progress();
            return !clients.failures.isEmpty()
                    || IntStream.range(0, now.size()).allMatch(i -> now.get(i) > before.get(i) + 5);
        });
        assertThat(clients.failures).isEmpty();
        assertThat(advanced)
                .as(() -> "progress from " + before + " to " + clients.progress())
                .isTrue();
    }

    private static void check(RunningClients clients, KafkaCluster active) {
        Map<String, String> plain = Committed.read(active, RunningClients.PLAIN);
        assertThat(plain)
                .as("each acknowledged record at its offset, and no other")
                .isEqualTo(clients.acknowledged);
        assertThat(Poll.until(
                        SOON,
                        () -> Set.copyOf(Committed.read(active, RunningClients.TRANSACTIONS)
                                        .values())
                                .containsAll(clients.committed)))
                .as("every committed transaction is in the topic")
                .isTrue();
        Collection<String> transactions =
                Committed.read(active, RunningClients.TRANSACTIONS).values();
        assertThat(transactions.stream()
                        .collect(Collectors.groupingBy(value -> value.split("/", -1)[0], Collectors.counting()))
                        .values())
                .as("records per transaction")
                .containsOnly((long) RunningClients.PARTITIONS);
        Set<String> all = new HashSet<>(plain.values());
        all.addAll(transactions);
        clients.consumed.forEach((protocol, read) -> {
            Poll.until(SOON, () -> read.keySet().containsAll(all));
            assertThat(Set.copyOf(read.keySet()))
                    .as("read with group protocol " + protocol)
                    .isEqualTo(all);
            int duplicates = read.values().stream().mapToInt(times -> times - 1).sum();
            System.out.printf("Group protocol %s: %d records, %d duplicates%n", protocol, all.size(), duplicates);
        });
        Poll.until(SOON, () -> Committed.read(active, RunningClients.COPIES).size() >= plain.size());
        assertThat(Committed.read(active, RunningClients.COPIES).values().stream()
                        .sorted()
                        .toList())
                .as("the output of the exactly-once pipeline")
                .isEqualTo(plain.values().stream().sorted().toList());
        assertThat(clients.failures).isEmpty();
    }
}
