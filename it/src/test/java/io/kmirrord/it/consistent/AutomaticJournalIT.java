// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mirrors without {@code consistent.failover}. The first test needs a source that has never had a transaction. */
@Tag("consistent")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AutomaticJournalIT {
    /** Two periodic rounds. */
    private static final Duration MEASURED = Duration.ofSeconds(30);

    private static final Duration IDLE_AFTER = Duration.ofSeconds(8);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static Site site;
    private static SourceLinks links;

    @BeforeAll
    static void start() {
        MirrorFixture both = MirrorFixture.start(
                CLUSTERS,
                Sites.authorizedBroker().property("allow.everyone.if.no.acl.found", "true"),
                Sites.oneBroker(),
                List.of(),
                Map.of());
        source = both.source();
        site = both.site();
        links = CLUSTERS.manage(SourceLinks.open(source, Duration.ZERO));
    }

    private static String succeeds(String line) {
        Console console = run(line);
        assertThat(console.exitCode()).as("%s: %s", line, console).isZero();
        return console.out();
    }

    private static Console run(String line) {
        return Console.at(site.cluster(), line.split(" ", -1));
    }

    private static Consistency stored(String mirror) {
        return site.mirrors().read(view -> Consistency.of(view, mirror)).orElseThrow();
    }

    private static void awaitPointWithoutLoss(String mirror) {
        Await.until("a recovery point that truncates nothing", () -> {
            Console plan = run("plan failover " + mirror + " --consistent -o json");
            return plan.exitCode() == 0 && plan.out().contains("\"truncatedOffsets\" : 0");
        });
    }

    private static boolean hasJournal(String mirror) {
        return answer(site.offsets().admin().listTopics().names()).contains("__mirror_journal." + mirror);
    }

    private static int committed(String topic) {
        return Committed.records(site.cluster(), topic).size();
    }

    @Test
    @Order(1)
    void aSchemaTopicStartsAJournalThatIsQuietAndFollowsTheSourcesFirstTransaction() {
        Records.create(source, "_schemas", 1, 1);
        Records.create(source, "wide", 200, 1);
        Records.write(source, new TopicPartition("_schemas", 0), 1, "schema");
        Map<String, String> settings = new HashMap<>(links.settings());
        settings.put(MirrorSettings.CONSISTENT, MirrorFixture.UNSET);
        MirrorFixture.between(CLUSTERS, "ordered", source, site, settings);
        succeeds("start ordered --topics _schemas,wide,first-.* --timeout 3m");

        awaitPointWithoutLoss("ordered");
        assertThat(stored("ordered").derivedOrder()).contains("_schemas>.*");
        try (Admin admin = source.admin()) {
            assertThat(answer(admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names()))
                    .doesNotContain("__transaction_state");
        }

        try (Copier copier = new Copier(source, "first")) {
            succeeds("sync ordered");
            awaitPointWithoutLoss("ordered");
            // This creates __consumer_offsets, which starts another recording.
            copier.copy(1);
            Await.until("all is replicated", () -> committed("first-left") == 1 && committed("first-right") == 1);
            awaitPointWithoutLoss("ordered");
            copier.copy(1);
            Await.until("all is replicated", () -> committed("first-left") == 2 && committed("first-right") == 2);
            awaitPointWithoutLoss("ordered");
            Await.until(
                    "the set is stored", () -> stored("ordered").requiredSets().equals(List.of(copier.topics())));
        }

        Poll.until(IDLE_AFTER, () -> false);
        long recorded = bytesPerSecond();
        succeeds("config ordered --set consistent.failover=false");
        Await.until("the journal is deleted", () -> !hasJournal("ordered"));
        // Five rounds a second take more than 50 kB/s. The rest is replication, discovery and the syncs.
        assertThat(recorded - bytesPerSecond()).isLessThan(8_000);
    }

    /** Returns what the source sends to the daemon. */
    private static long bytesPerSecond() {
        long before = links.links().getFirst().bytesFromTarget();
        Poll.until(MEASURED, () -> false);
        long rate = (links.links().getFirst().bytesFromTarget() - before) / MEASURED.toSeconds();
        System.out.println("bytes per second from the idle source: " + rate);
        return rate;
    }

    @Test
    @Order(2)
    void aTransactionStartsTheJournalOnceItIsPermittedAndItsPointOutlastsTheCoordinator() {
        AclTable acls = CLUSTERS.manage(new AclTable(source));
        acls.put(readTransactions("User:other"));
        Records.create(source, "bank-plain", 1, 1);
        try (Copier copier = new Copier(source, "bank")) {
            copier.copy(3);
            // With this window, the recording has no base after its first point.
            MirrorFixture.between(
                    CLUSTERS,
                    "bank",
                    source,
                    site,
                    Map.of(MirrorSettings.CONSISTENT, MirrorFixture.UNSET, "consistent.failover.window.ms", "600000"));
            succeeds("start bank --topics bank-.*");

            Await.until("the finding", () -> run("describe bank").out().contains("__transaction_state"));
            assertThat(run("describe bank").out())
                    .containsIgnoringWhitespaces("NO_RECOVERY_POINT")
                    .containsIgnoringWhitespaces("--operation Read --topic __transaction_state");
            assertThat(stored("bank").journal()).isEqualTo(Consistency.Journal.PENDING);
            Await.until(
                    "both outputs are known",
                    () -> stored("bank").transactional().size() == 2);
            assertThat(hasJournal("bank")).isFalse();
            succeeds("check bank");

            acls.put(readTransactions("User:ANONYMOUS"));
            awaitPointWithoutLoss("bank");
            copier.copy(1);
            Await.until("the input joins the set", () -> stored("bank").sets().equals(List.of(copier.topics())));
            assertThat(stored("bank").transactional()).containsExactly("bank-left", "bank-right");
            Await.until("all is replicated", () -> committed("bank-left") == 4 && committed("bank-right") == 4);
            awaitPointWithoutLoss("bank");

            succeeds("pause bank --topics bank-right");
            site.daemons().byNode().values().forEach(DaemonProcess::kill);
            copier.copy(1);
            site.daemons().byNode().values().forEach(DaemonProcess::start);
            Await.until("the transaction is torn", () -> committed("bank-left") == 5);
            Await.until(
                    "the new coordinator has continued the recording",
                    () -> Committed.records(site.cluster(), "__mirror_journal.bank").stream()
                            .anyMatch(entry -> entry.value().contains("\"follows\":{")));

            succeeds("failover bank --consistent --yes");
            assertThat(List.of(committed("bank-left"), committed("bank-right"))).containsOnly(4);
        }
    }

    private static AclBinding readTransactions(String principal) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "__transaction_state", PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }
}
