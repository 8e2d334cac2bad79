// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.ACCEPTED;
import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Limit 0 with transactions, an outage and a switchover, enforced by the oldest and the newest Kafka. The tests build on each other. */
@Tag("rpo")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RpoZeroIT {
    private static final String ZERO = " --topics payments --yes --max 0 --reject-transactions";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    @BeforeAll
    static void start() {
        pair = LinkedSites.start(CLUSTERS, KafkaCluster.builder().version(Versions.of("4.1")), KafkaCluster.builder());
        List.of("payments", "clicks").forEach(topic -> Records.create(pair.west(), topic, 2, 1));
        pair.mirror("west", "payments,clicks", " --set consistent.failover=false");
    }

    @Test
    @Order(1)
    void aTopicWithTransactionsGetsNoLimitAndTheLimitRejectsThem() throws Exception {
        try (Producer<String, String> producer =
                Clients.transactional(pair.west().bootstrapServers(), "app", 120_000)) {
            producer.beginTransaction();
            Clients.send(producer, "payments", 0, "first");
            assertThat(pair.sites()
                            .run(CliError.RPO_FAILED.exitCode(), "--cluster east rpo set west --timeout 8s" + ZERO))
                    .contains(CliError.RPO_FAILED.number(), "payments-0");
            Clients.send(producer, "payments", 0, "second");
            producer.commitTransaction();
            pair.on("east", "rpo release west --yes");
            assertThat(pair.sites().run(CliError.RPO_FAILED.exitCode(), "--cluster east rpo set west --yes --max 0"))
                    .as("between two transactions")
                    .contains("written to payments,", "--reject-transactions");
            pair.on("east", "rpo release west --yes");
            pair.on("east", "rpo set west" + ZERO);
            assertThat(Committed.read(pair.sites().cluster("east"), "payments")).containsValues("first", "second");
            producer.beginTransaction();
            assertThatThrownBy(() -> Clients.send(producer, "payments", 0, "third"))
                    .isInstanceOf(PolicyViolationException.class);
        }
        assertThat(pair.write("west", "payments")).isEqualTo(ACCEPTED);
    }

    @Test
    @Order(2)
    @Tag("push")
    void anOutageAcknowledgesNothingAndRetriesWriteNoDuplicates() throws Exception {
        pair.on("east", "rpo set west" + ZERO);
        int before = Committed.read(pair.west(), "payments").size();
        try (WriteLedger ledger = new WriteLedger(pair.west(), "payments", 2);
                Producer<String, String> other =
                        Clients.transactional(pair.west().bootstrapServers(), "other", 120_000)) {
            ledger.awaitProgress();
            pair.cut();
            try {
                ledger.offer(7);
                assertThat(pair.write("west", "payments")).isEqualTo(CLOSED);
                assertThat(ledger.lost(pair.sites().cluster("east"))).isEmpty();
                other.beginTransaction();
                Clients.send(other, "clicks", 0, "during the outage");
                other.commitTransaction();
            } finally {
                pair.heal();
            }
            assertThat(ledger.finish()).isEmpty();
            assertThat(Committed.read(pair.sites().cluster("east"), "payments"))
                    .hasSize(before + ledger.acknowledged());
        }
    }

    @Test
    @Order(3)
    @Tag("push")
    void aStatedBoundIsTrueAndAForcedReleaseWithdrawsIt() {
        List.of("kept", "forced").forEach(topic -> Records.create(pair.west(), topic, 1, 1));
        pair.mirror("bounds", "kept,forced", "");
        pair.on("east", "rpo set bounds --max 5s --yes");
        try (WriteLedger kept = new WriteLedger(pair.west(), "kept", 1)) {
            kept.awaitProgress();
            pair.cut();
            pair.awaitWrite("west", "forced", CLOSED);
            assertThat(pair.on("west", "rpo release bounds --topics forced --force --yes")
                            .path("notes")
                            .toString())
                    .contains("the destination was told");
            assertThat(pair.write("west", "forced")).isEqualTo(ACCEPTED);
            assertThat(pair.on("east", "describe bounds").findValuesAsText("code"))
                    .contains("RPO_NOT_IN_FORCE");

            JsonNode details = pair.on("east", "failover bounds --yes").path("details");
            assertThat(details.path(RpoEffects.UNPROVEN).asText()).isEqualTo("forced");
            assertThat(details.path("RPO limit 5 s").asText()).isEqualTo("kept");
            assertThat(WriteLedger.widest(kept.lost(pair.sites().cluster("east"))))
                    .isPositive()
                    .isLessThanOrEqualTo(Duration.ofSeconds(5));
        } finally {
            pair.heal();
        }
    }

    @Test
    @Order(3)
    @Tag("push")
    void aLimitIsVisibleOnTheSourceAndEndsFromItsHostAlone() throws Exception {
        Records.create(pair.west(), "alone", 1, 1);
        pair.mirror("alone", "alone", "");
        pair.on("east", "rpo set alone --max 5s --yes");
        LinkedSites.await(
                "the source lists it",
                () -> pair.sites()
                        .run(0, "--cluster west list")
                        .contains("`mirrorctl --cluster DESTINATION rpo release alone`"));
        DaemonProcess daemon = pair.sites().site("west").daemons().beside(1);
        pair.cut();
        try {
            daemon.pause();
            try {
                pair.awaitWrite("west", "alone", CLOSED);
                ToolRun run = pair.releaseOnHost("alone", "--yes");
                assertThat(run.exitCode()).as("%s", run).isZero();
                assertThat(pair.write("west", "alone")).isEqualTo(ACCEPTED);
            } finally {
                daemon.resume();
            }
            LinkedSites.await(
                    "the source lists it no more",
                    () -> !pair.sites().run(0, "--cluster west list").contains("mirror alone"));
            // On a busy machine, the source can miss the few seconds that a failover gives it.
            LinkedSites.await(
                    "the source responds",
                    () -> !pair.sites()
                            .run(0, "--cluster east failover alone --yes")
                            .contains("continuing without cluster"));
            assertThat(pair.on("east", "failover alone --yes")
                            .path("details")
                            .path(RpoEffects.UNPROVEN)
                            .asText())
                    .as("a release that only the source knows")
                    .isEqualTo("alone");
        } finally {
            pair.heal();
        }
    }

    @Test
    @Order(3)
    void changesAndAReleaseUnderLoadFailNoSend() {
        try (WriteLedger ledger = new WriteLedger(pair.west(), "payments", 2)) {
            pair.on("east", "rpo set west --topics payments --yes --max 60s");
            assertThat(pair.sites().run(CliError.RPO_FAILED.exitCode(), "--cluster east rpo set west" + ZERO))
                    .contains(CliError.RPO_FAILED.number());
            for (String line : List.of("release west --yes", "set west" + ZERO, "release west --yes")) {
                pair.on("east", "rpo " + line);
                ledger.awaitProgress();
            }
            assertThat(ledger.finish()).isEmpty();
        }
    }

    @Test
    @Order(4)
    void aSwitchoverAndAFailoverUnderLoadLoseNothing() {
        pair.on("east", "rpo set west" + ZERO);
        try (WriteLedger ledger = new WriteLedger(pair.west(), "payments", 2)) {
            ledger.awaitProgress();
            pair.on("east", "switchover west --yes");
            assertThat(ledger.lost(pair.sites().cluster("east"))).isEmpty();
        }
        pair.on("west", "rpo set east" + ZERO);
        try (WriteLedger ledger = new WriteLedger(pair.sites().cluster("east"), "payments", 2)) {
            ledger.awaitProgress();
            failOver("west");
            // Nothing is truncated if the request that waits for its confirmation was replicated before the stop.
            failBack("west", ledger);
        }
    }

    @Test
    @Order(5)
    void aFailbackTruncatesBatchesThatTheProducerStillRetries() {
        pair.on("east", "rpo set west" + ZERO);
        try (WriteLedger ledger = new WriteLedger(pair.west(), "payments", 2)) {
            ledger.awaitProgress();
            try {
                ledger.betweenRequests(pair::cut);
                failOver("east");
            } finally {
                pair.heal();
            }
            assertThat(failBack("east", ledger)).isPositive();
        }
    }

    private static void failOver(String active) {
        assertThat(pair.on(active, "failover " + TwoSites.other(active) + " --yes")
                        .at("/details/RPO limit 0 s")
                        .asText())
                .isEqualTo("payments");
        assertThat(pair.write(active, "payments")).isEqualTo(ACCEPTED);
    }

    /** Returns the number of truncated records, none of which was acknowledged. */
    private static long failBack(String active, WriteLedger ledger) {
        String former = TwoSites.other(active);
        ledger.offer(6);
        Map<String, String> kept = Committed.read(pair.sites().cluster(active), "payments");
        long loss = Committed.read(pair.sites().cluster(former), "payments").entrySet().stream()
                .filter(one -> !one.getValue().equals(kept.get(one.getKey())))
                .count();
        assertThat(pair.on(active, "plan failback " + former)
                        .at("/details/records to truncate")
                        .asText())
                .isEqualTo(Long.toString(loss));
        // The failback ends the limit while the producer still retries.
        pair.on(active, "failback " + former + " --yes --active " + active + " --confirm-loss " + loss);
        assertThat(ledger.finish()).isNotEmpty();
        assertThat(ledger.lost(pair.sites().cluster(active))).isEmpty();
        return loss;
    }
}
