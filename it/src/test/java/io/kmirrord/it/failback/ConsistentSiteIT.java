// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShareGroups;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** East is lost with three consistent mirrors and a plain one. The standby, west, lacks its third broker. */
@Tag("consistent")
final class ConsistentSiteIT {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void start() throws Exception {
        sites = UnevenSites.start(
                CLUSTERS, UnevenSites.cluster(), UnevenSites.cluster().jvmOption(Breakpoint.JVM_OPTION));
        for (String topic : List.of("debits", "credits", "ledger", "stock", "parts", "jobs")) {
            Records.create(sites.east().cluster(), topic, 1, 1);
        }
        commit("first", "debits", "credits");
        commit("first", "ledger");
        commit("first", "stock");
        UnevenSites.write(sites.east(), JOBS, 0, "a", "b", "c");
        Map.of("bank", "debits,credits", "ledger", "ledger", "stock", "stock,parts", "jobs", "jobs")
                .forEach((mirror, topics) -> {
                    sites.run(
                            ExitCode.OK,
                            "west create " + mirror
                                    + " --source east --set replication.factor=3 --set groups.sync.interval.ms=1000 --set consistent.failover="
                                    + !mirror.equals("jobs"));
                    sites.run(ExitCode.OK, "west start " + mirror + " --topics " + topics);
                });
    }

    private static void commit(String value, String... topics) throws Exception {
        try (Producer<String, String> producer =
                Clients.transactional(sites.east().cluster().bootstrapServers(), topics[0])) {
            producer.beginTransaction();
            for (String topic : topics) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
            producer.commitTransaction();
        }
    }

    private static void send(Site site, String topic, String value) throws Exception {
        try (Producer<String, String> producer =
                Clients.idempotent(site.cluster().bootstrapServers())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private static List<String> values(String topic) {
        return Committed.records(sites.west().cluster(), topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static void awaitPointAfterNow(String mirror) {
        Instant now = Instant.now();
        UnevenSites.eventually(() -> {
            String plan = sites.run(ExitCode.OK, "west plan failover " + mirror + " --consistent");
            Matcher point = Pattern.compile("recovery point: (\\S+Z)").matcher(plan);
            assertThat(point.find() && Instant.parse(point.group(1)).isAfter(now))
                    .as(plan)
                    .isTrue();
        });
    }

    /** Only one half of a transfer is replicated, and a plain record after it. */
    private static void tearATransfer() throws Exception {
        awaitPointAfterNow("bank");
        sites.run(ExitCode.OK, "west pause bank --topics credits");
        commit("torn", "debits", "credits");
        UnevenSites.awaitEnd(sites.west(), new TopicPartition("debits", 0), 4);
        send(sites.east(), "debits", "fee");
        UnevenSites.awaitEnd(sites.west(), new TopicPartition("debits", 0), 5);
    }

    /** The drill commits a transaction that east has decided, but whose marker it has not written. */
    private static void drillBeforeTheMarker() throws Exception {
        try (Breakpoint markers = Breakpoint.in(
                sites.east().cluster().node(1), "kafka.server.KafkaApis", "handleWriteTxnMarkersRequest")) {
            commit("decided", "ledger");
            markers.awaitHit();
            awaitPointAfterNow("ledger");
            sites.run(ExitCode.OK, "west failover ledger --consistent --drill --yes");
        }
        send(sites.west(), "ledger", "test");
        assertThat(values("ledger")).containsExactly("first", "decided", "test");
    }

    @Test
    @Timeout(900)
    void drillsEndWithoutTheSourceAndEachMirrorUsesItsKindOfFailover() throws Exception {
        tearATransfer();
        drillBeforeTheMarker();
        try (ShareGroups source = new ShareGroups(sites.east().cluster());
                ShareGroups standby = new ShareGroups(sites.west().cluster())) {
            source.set("workers", JOBS, 1);
            UnevenSites.eventually(
                    () -> assertThat(standby.start("workers", JOBS)).isOne());
            sites.run(ExitCode.OK, "west failover jobs --drill --yes");
            standby.set("workers", JOBS, 3);
            sites.run(ExitCode.OK, "west failover stock --topics parts --drill --yes");
            send(sites.west(), "parts", "test");
            sites.west().cluster().node(3).stop();
            sites.east().cluster().node(1).kill();

            assertThat(sites.run(ExitCode.OK, "west end-drill ledger --yes")).contains("failover ledger`");
            sites.run(ExitCode.OK, "west end-drill jobs --yes");
            String plain = "`mirrorctl --cluster west failover stock --topics parts --accept TORN_TRANSACTIONS`";
            assertThat(sites.run(ExitCode.OK, "west end-drill stock --yes"))
                    .containsIgnoringWhitespaces("failover stock`");
            sites.run(ExitCode.OK, "west failover bank --consistent --confirm-loss 2 --yes");
            assertThat(sites.run(ExitCode.PARTIAL, "west failover --source east --consistent --yes"))
                    .containsPattern("ledger +consistent +FAILED")
                    .containsPattern("stock +consistent +INCOMPLETE")
                    .containsIgnoringWhitespaces("still read-only: parts", plain)
                    .containsPattern("jobs +plain +done");
            sites.run(ExitCode.OK, "west failover stock --consistent --exclude parts --yes");
            sites.run(ExitCode.OK, "west failover stock --topics parts --accept TORN_TRANSACTIONS --yes");
            sites.run(ExitCode.OK, "west failover ledger --accept TORN_TRANSACTIONS --yes");
            sites.run(ExitCode.OK, "west failover --source east --consistent --yes");
            assertThat(standby.start("workers", JOBS)).isOne();
        }
        for (String topic : List.of("debits", "credits", "ledger", "stock", "parts")) {
            send(sites.west(), topic, "moved");
        }
        assertThat(values("parts")).containsExactly("moved");
        assertThat(values("ledger")).containsExactly("first", "decided", "moved");
        assertThat(values("debits"))
                .isEqualTo(values("credits"))
                .isEqualTo(values("stock"))
                .containsExactly("first", "moved");

        String id = new ObjectMapper()
                .readTree(sites.run(ExitCode.OK, "west salvage list bank -o json"))
                .at("/salvages/0/id")
                .asText();
        assertThat(sites.run(ExitCode.OK, "west salvage replay bank " + id)).containsPattern("UNDONE +debits-0");
        assertThat(values("debits.recovered")).containsExactly("fee");
    }
}
