// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.EachSetIT.commit;
import static io.kmirrord.it.failback.EachSetIT.commitOffset;
import static io.kmirrord.it.failback.EachSetIT.offset;
import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The rewind of a failover without options, together with other features and faults. Each test has its own mirror from east to west,
 * whose broker 3 is absent. The last test kills east.
 */
@Tag("consistent")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DefaultRewindsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;
    private static Site source;
    private static Site standby;

    /** A mirror whose transactions write debits and credits. No transaction writes clicks. */
    private record Bank(String name, TopicPartition debits, TopicPartition credits, TopicPartition clicks) {
        static Bank create(String name) throws Exception {
            Bank bank = new Bank(
                    name,
                    new TopicPartition(name + "-debits", 0),
                    new TopicPartition(name + "-credits", 0),
                    new TopicPartition(name + "-clicks", 0));
            Stream.of(bank.debits, bank.credits, bank.clicks)
                    .forEach(one -> Records.create(source.cluster(), one.topic(), 1, 1));
            write(source, bank.clicks, 60, "one", "two");
            bank.transfer("first");
            sites.run(
                    ExitCode.OK,
                    "west create %1$s --source east --topics %1$s-.* --set replication.factor=2 --set nodes.ignored=3"
                            .formatted(name));
            return bank;
        }

        Bank start() throws Exception {
            sites.run(ExitCode.OK, "west start " + name);
            return record();
        }

        /** Lets the journal record a transaction, which shows that both topics belong together. */
        Bank record() throws Exception {
            awaitRecoveryPoint();
            transfer("second");
            awaitRecoveryPoint();
            return this;
        }

        void awaitRecoveryPoint() {
            EachSetIT.awaitRecoveryPoint(sites, name, Instant.now());
        }

        void transfer(String key) throws Exception {
            commit(source, name, key, debits, credits);
        }

        /** Replicates only the debit of a transaction. */
        void tear() throws Exception {
            sites.run(ExitCode.OK, "west pause " + name + " --topics " + credits.topic());
            transfer("torn");
            awaitReplicated(debits);
        }

        /** Returns the daemon that leads only the credits, after moving the leaders. The other one is the coordinator. */
        DaemonProcess isolateCredits() {
            TopicPartition state = new TopicPartition("__mirror_state", StatePartitions.of(name));
            int coordinator = Objects.requireNonNull(
                    standby.offsets().leaders(List.of(state.topic())).get(state));
            Leaders leaders = new Leaders(standby.offsets().admin());
            leaders.moveTo(debits, coordinator);
            leaders.moveTo(clicks, coordinator);
            leaders.moveTo(credits, 3 - coordinator);
            return standby.daemons().beside(3 - coordinator);
        }

        void requireOpenWith(String... keys) throws Exception {
            for (TopicPartition partition : List.of(debits, credits)) {
                write(standby, partition, 60, "new");
                assertThat(EachSetIT.committedUpTo(standby, partition, "new"))
                        .containsExactlyElementsOf(
                                Stream.concat(Stream.of(keys), Stream.of("new")).toList());
            }
        }
    }

    @BeforeAll
    static void loseABroker() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        source = sites.east();
        standby = sites.west();
        eventually(() -> assertThat(standby.mirrors()
                        .<Integer>read(view -> view.heartbeats().size()))
                .isEqualTo(3));
        assertThat(standby.cluster().node(3).stop()).isTrue();
        standby.daemons().beside(3).kill();
    }

    @AfterEach
    void startDaemons() {
        List.of(1, 2).forEach(node -> standby.daemons().beside(node).start());
    }

    private static void awaitReplicated(TopicPartition partition) {
        awaitEnd(standby, partition, source.offsets().require(partition).highWatermark());
    }

    @Test
    @Order(1)
    void aGroupWithMembersWhoseOffsetIsNewerThanThePointKeepsTheSetReadOnly() throws Exception {
        Bank bank = Bank.create("busy");
        commitOffset(source, "forwarder", bank.clicks, 1);
        bank.start().tear();
        write(source, bank.debits, 60, "forwarded two");
        commitOffset(source, "forwarder", bank.clicks, 2);
        eventually(() -> assertThat(offset(standby, "forwarder", bank.clicks)).isEqualTo(2));
        try (KafkaConsumer<String, String> member = EachSetIT.consumer(standby, Map.of("group.id", "forwarder"))) {
            member.subscribe(List.of(bank.clicks.topic()));
            eventually(() -> {
                member.poll(Duration.ofMillis(200));
                assertThat(member.assignment()).isNotEmpty();
            });
            assertThat(sites.run(ExitCode.PARTIAL, "west failover busy --yes"))
                    .containsIgnoringWhitespaces("active members on the destination: forwarder")
                    .doesNotContain("salvaged and truncated");
        }
        sites.run(ExitCode.OK, "west failover busy --yes");
        assertThat(offset(standby, "forwarder", bank.clicks)).isEqualTo(1);
        bank.requireOpenWith("first", "second");
    }

    @Test
    @Order(2)
    @SuppressWarnings("removal") // A group without members has no other way to send offsets to a transaction.
    void aJobThatEndedBeforeTheJournalStartedGetsItsLastOffset() throws Exception {
        Bank bank = Bank.create("idle");
        // A group at the end of the log would be moved past the gap.
        write(source, bank.clicks, 60, "unread");
        commitOffset(source, "job", bank.clicks, 1);
        sites.run(
                ExitCode.OK, "west config idle --set consistent.failover=false --set groups.sync.interval.ms=3600000");
        sites.run(ExitCode.OK, "west start idle");
        // The source has no journal to follow yet, and the next sync is an hour away.
        sites.run(ExitCode.OK, "west sync idle");
        eventually(() -> assertThat(offset(standby, "job", bank.clicks)).isEqualTo(1));
        try (Producer<String, String> job =
                Clients.transactional(source.cluster().bootstrapServers(), "job")) {
            job.beginTransaction();
            job.send(new ProducerRecord<>(bank.debits.topic(), "two", "")).get();
            job.sendOffsetsToTransaction(
                    Map.of(bank.clicks, new OffsetAndMetadata(2)), new ConsumerGroupMetadata("job"));
            job.commitTransaction();
        }
        eventually(() -> assertThat(offset(source, "job", bank.clicks)).isEqualTo(2));
        sites.run(ExitCode.OK, "west config idle --unset consistent.failover");
        eventually(() -> assertThat(standby.mirrors()
                        .read(view -> Consistency.of(view, "idle"))
                        .orElseThrow()
                        .requiredSets())
                .contains(List.of(bank.clicks.topic())));
        bank.awaitRecoveryPoint();
        sites.run(ExitCode.OK, "west failover idle --yes");
        assertThat(offset(standby, "job", bank.clicks)).isEqualTo(2);
    }

    @Test
    @Order(3)
    void aRewindOutlastsItsCoordinator() throws Exception {
        Bank bank = Bank.create("crash").start();
        DaemonProcess ofCredits = bank.isolateCredits();
        bank.awaitRecoveryPoint();
        bank.tear();
        // Without this daemon, the rewind starts but cannot finish.
        ofCredits.kill();
        CompletableFuture<String> first = CompletableFuture.supplyAsync(
                () -> sites.output("west failover crash --yes --timeout 3m"), Thread::startVirtualThread);
        eventually(() -> assertThat(standby.mirrors()
                        .<Optional<DesiredState>>read(view -> view.desired("crash", bank.credits.topic())))
                .hasValueSatisfying(
                        desired -> assertThat(desired.rewind()).isNotNull().matches(rewind -> !rewind.open())));
        standby.daemons().close();
        startDaemons();
        assertThat(first.get()).doesNotContain("without a rewind");
        sites.run(ExitCode.OK, "west failover crash --yes");
        bank.requireOpenWith("first", "second");
    }

    @Test
    @Order(4)
    void aDrillIsRewoundAndItsEndReplicatesTheUndoneTransaction() throws Exception {
        Bank bank = Bank.create("drill").start();
        bank.tear();
        assertThat(sites.run(ExitCode.OK, "west failover drill --drill --yes")).contains("salvaged and truncated");
        bank.requireOpenWith("first", "second");
        sites.run(ExitCode.OK, "west end-drill drill --yes");
        List.of(bank.debits, bank.credits).forEach(partition -> sites.awaitEqual(partition, 1, 2));
        sites.run(ExitCode.OK, "west stop drill --yes --accept TORN_TRANSACTIONS");
        bank.requireOpenWith("first", "second", "torn");
    }

    @Test
    @Order(5)
    void aMirrorThatStartedAtALaterOffsetIsRewound() throws Exception {
        Bank bank = Bank.create("late");
        sites.run(ExitCode.OK, "west start late --from latest");
        bank.transfer("started");
        bank.record().tear();
        sites.run(ExitCode.OK, "west failover late --yes");
        bank.requireOpenWith("started", "second");
    }

    @Test
    @Order(6)
    void aRewindPassesAnRpoLimitOnlyWithConsent() throws Exception {
        Bank bank = Bank.create("limit").start();
        DaemonProcess ofCredits = bank.isolateCredits();
        sites.run(ExitCode.OK, "west rpo set limit --peer east --topics limit-debits,limit-credits --max 5s --yes");
        try (Producer<String, String> teller =
                Clients.transactional(source.cluster().bootstrapServers(), "limit", 600_000)) {
            teller.beginTransaction();
            for (TopicPartition partition : List.of(bank.debits, bank.credits)) {
                teller.send(new ProducerRecord<>(partition.topic(), "torn", "")).get();
            }
            bank.awaitRecoveryPoint();
            ofCredits.kill();
            teller.commitTransaction();
        }
        eventually(() -> {
            write(source, bank.clicks, 60, "the journal advances");
            assertThat(sites.output("west plan failover limit"))
                    .containsIgnoringWhitespaces("would pass the RPO limit");
        });
        source.cluster().nodes().forEach(KafkaNode::kill);
        ofCredits.start();
        String closed = sites.run(ExitCode.PARTIAL, "west failover limit --yes");
        assertThat(closed).containsIgnoringWhitespaces("would pass the RPO limit");
        Matcher consent = Pattern.compile("--confirm-loss\\s+(\\d+)").matcher(closed);
        assertThat(consent.find()).as(closed).isTrue();
        sites.run(ExitCode.OK, "west failover limit --yes --confirm-loss " + consent.group(1));
        bank.requireOpenWith("first", "second");
    }
}
