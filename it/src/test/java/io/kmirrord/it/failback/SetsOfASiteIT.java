// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.EachSetIT.commit;
import static io.kmirrord.it.failback.EachSetIT.commitOffset;
import static io.kmirrord.it.failback.EachSetIT.offset;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.permissions.ServedApi;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * East is lost with four mirrors, each of which has a torn transaction, and they fail over in four ways. West lacks its third broker.
 * {@code --source} comes last, because it selects them all.
 */
@Tag("consistent")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SetsOfASiteIT {
    private static final Shop API = new Shop("api");
    private static final Shop ORDERED = new Shop("ordered");
    private static final Shop WHOLE = new Shop("whole");
    private static final Shop SITE = new Shop("site");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;
    private static Site source;
    private static Site standby;

    /** A mirror with two sets, one of debits and credits and one of stock. No transaction writes clicks. */
    private record Shop(String name) {
        TopicPartition partition(String suffix) {
            return new TopicPartition(name + "-" + suffix, 0);
        }

        String reader(String suffix) {
            return name + "-reads-" + suffix;
        }

        void start() throws Exception {
            for (String suffix : List.of("debits", "credits", "stock", "clicks")) {
                Records.create(source.cluster(), name + "-" + suffix, 1, 1);
            }
            write(source, partition("clicks"), 60, "one", "two", "three");
            transfer("first");
            commit(source, name + "-stock", "first", partition("stock"));
            commitOffset(source, reader("clicks"), partition("clicks"), 1);
            commitOffset(source, reader("stock"), partition("stock"), 1);
            sites.run(
                    ExitCode.OK,
                    ("west create %1$s --source east --topics %1$s-.* --set groups.include=%1$s-.* --set replication.factor=3"
                                    + " --set groups.sync.interval.ms=3600000")
                            .formatted(name));
            sites.run(ExitCode.OK, "west start " + name);
            sites.run(ExitCode.OK, "west sync " + name);
        }

        void transfer(String key) throws Exception {
            commit(source, name, key, partition("debits"), partition("credits"));
        }

        void tear() throws Exception {
            sites.run(ExitCode.OK, "west pause " + name + " --topics " + name + "-credits");
            transfer("torn");
            UnevenSites.awaitEnd(standby, partition("debits"), 6);
        }

        /** Returns a member on west, which keeps the set of its topic from being rewound. */
        KafkaConsumer<String, String> join(String suffix) {
            KafkaConsumer<String, String> member = EachSetIT.consumer(standby, Map.of("group.id", reader(suffix)));
            member.subscribe(List.of(name + "-" + suffix));
            eventually(() -> {
                member.poll(Duration.ofMillis(200));
                assertThat(member.assignment()).isNotEmpty();
            });
            return member;
        }

        void requireOpen(String suffix, String... keys) throws Exception {
            write(standby, partition(suffix), 60, "new");
            assertThat(EachSetIT.committedUpTo(standby, partition(suffix), "new"))
                    .containsExactlyElementsOf(
                            Stream.concat(Stream.of(keys), Stream.of("new")).toList());
        }

        void requireRewound() throws Exception {
            requireOpen("debits", "first", "second");
            requireOpen("credits", "first", "second");
            requireOpen("clicks", "one", "two", "three");
        }

        void requireStockReadOnly() {
            assertThat(sites.output("west describe " + name + " --topics " + name + "-stock -o json"))
                    .contains("MIRRORING")
                    .doesNotContain("STOPPED");
        }
    }

    @BeforeAll
    static void loseEast() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        source = sites.east();
        standby = sites.west();
        Records.create(source.cluster(), "ordered-connect-offsets", 1, 1);
        List<Shop> shops = List.of(API, ORDERED, WHOLE, SITE);
        for (Shop shop : shops) {
            shop.start();
        }
        assertThat(standby.cluster().node(3).stop()).isTrue();
        awaitRecoveryPoints(shops);
        for (Shop shop : shops) {
            shop.transfer("second");
        }
        commitOffset(source, WHOLE.reader("clicks"), WHOLE.partition("clicks"), 2);
        awaitRecoveryPoints(shops);
        for (Shop shop : shops) {
            shop.tear();
        }
        source.cluster().nodes().forEach(KafkaNode::kill);
    }

    private static void awaitRecoveryPoints(List<Shop> shops) {
        Instant now = Instant.now();
        shops.forEach(shop -> EachSetIT.awaitRecoveryPoint(sites, shop.name(), now));
    }

    @Test
    @Order(1)
    void theAdminApiDecidesForEachSet() throws Exception {
        try (ServedApi api = new ServedApi(CLUSTERS.dir(), sites.clustersFile(), "west", "--evaluation");
                var _ = API.join("stock")) {
            JsonNode partial = api.ended("", api.send("", "POST mirrors/api/failover {'yes':true}"));
            assertThat(partial.path("exitCode").asInt()).as("%s", partial).isEqualTo(ExitCode.PARTIAL);
            assertThat(partial.toString()).contains("api-stock", "TORN_TRANSACTIONS");
            API.requireRewound();
            API.requireStockReadOnly();

            api.succeed("", "POST mirrors/api/failover {'yes':true,'accept':['TORN_TRANSACTIONS']}");
            API.requireOpen("stock", "first");
        }
    }

    @Test
    @Order(2)
    void aDerivedOrderWithoutAPointGivesWayToTheSetsOfTransactions() throws Exception {
        try (var _ = ORDERED.join("clicks")) {
            assertThat(sites.run(ExitCode.OK, "west failover ordered --yes"))
                    .containsIgnoringWhitespaces("derived order not applied", ORDERED.reader("clicks"));
        }
        ORDERED.requireRewound();
        ORDERED.requireOpen("stock", "first");
        ORDERED.requireOpen("connect-offsets");
    }

    /** The group may have written to a topic outside its set, which only the sync has awaited. */
    @Test
    @Order(3)
    void aConsistentFailoverDoesNotAdvanceAGroupWithoutTransactions() throws Exception {
        sites.run(ExitCode.OK, "west failover whole --consistent --yes");
        assertThat(offset(standby, WHOLE.reader("clicks"), WHOLE.partition("clicks")))
                .isOne();
        WHOLE.requireRewound();
    }

    @Test
    @Order(4)
    void theFailoverOfASourceDecidesForEachSet() throws Exception {
        try (var _ = SITE.join("stock")) {
            assertThat(sites.run(ExitCode.PARTIAL, "west failover --source east --yes"))
                    .containsIgnoringWhitespaces("still read-only: site-stock", "--accept TORN_TRANSACTIONS");
            SITE.requireRewound();
            SITE.requireStockReadOnly();
        }
        sites.run(ExitCode.OK, "west failover --source east --yes");
        SITE.requireOpen("stock", "first");
    }
}
