// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A promotion succeeds only if nothing is left behind. Only a request runs discovery here. */
@Tag("failover")
class PromoteIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static Site site;

    @BeforeAll
    static void start() {
        Map.Entry<KafkaCluster, Site> both = CLUSTERS.both(
                () -> CLUSTERS.start("source", Sites.oneBroker()),
                () -> CLUSTERS.manage(Site.start(
                        CLUSTERS,
                        "destination",
                        KafkaCluster.builder().brokers(1),
                        Map.of("discovery.interval.ms", "3600000"))),
                Map::entry);
        source = both.getKey();
        site = both.getValue();
    }

    /** Mirrors the topics whose names begin with that of the mirror. The first has records in one of two partitions. */
    private static MirrorFixture mirror(String name) {
        Records.create(source, name, 2, 1);
        Records.write(source, name, 1, 10);
        MirrorFixture fixture = MirrorFixture.between(CLUSTERS, name, source, site, Map.of());
        fixture.startTopics(List.of(name + ".*"));
        fixture.awaitMirrored(List.of(name));
        return fixture;
    }

    private static Console run(int exitCode, String line) {
        Console run = Console.at(site.cluster(), line.split(" ", -1));
        System.out.println("$ mirrorctl " + line + "\n" + run.err() + run.out());
        assertThat(run.exitCode()).as(run.err() + run.out()).isEqualTo(exitCode);
        return run;
    }

    private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(source.client());
        all.putAll(settings);
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static long lmo(MirrorFixture fixture, String topic) {
        return fixture.mirrors().states(fixture.mirror(), topic).values().stream()
                .mapToLong(state -> Objects.requireNonNull(state.position()).lmo())
                .sum();
    }

    @Test
    void aProducerThatWritesEveryThreeSecondsIsNamedWithTheDefaultQuietPeriod() {
        MirrorFixture fixture = mirror("slow");
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (KafkaProducer<byte[], byte[]> producer = producer(Map.of())) {
            ScheduledFuture<?> writing = timer.scheduleAtFixedRate(
                    () -> producer.send(new ProducerRecord<>("slow", 0, null, new byte[1]))
                            .isDone(),
                    0,
                    3,
                    TimeUnit.SECONDS);
            assertThat(run(8, "promote slow --timeout 8s").err()).contains("KM6001", "slow-0 (producer id");
            writing.cancel(false);
        } finally {
            timer.shutdownNow();
        }
        assertThat(fixture.mirrors().states("slow", "slow").values())
                .allMatch(state -> state.state() == StateName.MIRRORING);
    }

    @Test
    void aTopicThatAConsumerKeepsCreatingIsNamedAndReplacedWhileTheConsumerRuns() throws Exception {
        MirrorFixture fixture = mirror("auto");
        Records.create(site.cluster(), "auto-written", 1, 1);
        Records.write(site.cluster(), "auto-written", 1, 1);
        AtomicInteger received = new AtomicInteger();
        AtomicBoolean assigned = new AtomicBoolean();
        AtomicBoolean running = new AtomicBoolean(true);
        CompletableFuture<Void> consuming = CompletableFuture.runAsync(
                () -> {
                    try (Places here = new Places(site.cluster());
                            KafkaConsumer<byte[], byte[]> consumer =
                                    here.consumer("auto-reader", "auto.offset.reset", "earliest")) {
                        consumer.subscribe(List.of("auto-new"));
                        while (running.get()) {
                            received.addAndGet(
                                    consumer.poll(Duration.ofMillis(100)).count());
                            assigned.set(!consumer.assignment().isEmpty());
                        }
                    }
                },
                task -> new Thread(task, "auto-reader").start());
        try {
            assertThat(Poll.until(Duration.ofSeconds(90), assigned::get)).isTrue();
            for (String topic : List.of("auto-new", "auto-written")) {
                Records.create(source, topic, 1, 1);
                Records.write(source, topic, 1, 333);
            }
            assertThat(run(8, "promote auto").err())
                    .contains("topic 'auto-new' exists on the destination", "--replace-empty", "333 offsets");

            run(3, "start auto --topics auto-written --replace-empty");
            assertThat(Objects.requireNonNull(site.offsets()
                                    .of(List.of("auto-written"))
                                    .get(new TopicPartition("auto-written", 0)))
                            .highWatermark())
                    .isOne();

            run(0, "start auto --topics auto-new --replace-empty --timeout 120s");
            fixture.awaitMirrored(List.of("auto-new"));
            assertThat(Poll.until(Duration.ofSeconds(90), () -> received.get() == 333))
                    .as("received: %s", received)
                    .isTrue();
            run(0, "config auto --add-exclude auto-written");
            run(0, "promote auto --quiet-period 1s");
        } finally {
            running.set(false);
            consuming.get();
        }
    }

    @Test
    void aMirrorTopicThatWasDeletedAndCreatedByAClientIsReplacedAfterAStop() throws Exception {
        MirrorFixture fixture = mirror("deleted");
        try (Admin admin = site.cluster().admin()) {
            admin.deleteTopics(List.of("deleted")).all().get();
        }
        Records.create(site.cluster(), "deleted", 1, 1);
        assertThat(run(8, "promote deleted").err()).contains("another topic now has its name", "--replace-empty");
        run(0, "stop deleted --no-wait");
        run(0, "start deleted --topics deleted --replace-empty --timeout 120s");
        fixture.awaitMirrored(List.of("deleted"));
    }

    @Test
    void thePlanNamesADeletedSourceTopicAndLaterWritesToAStoppedTopic() throws Exception {
        MirrorFixture fixture = mirror("left");
        for (String topic : List.of("left-gone", "left-early")) {
            Records.create(source, topic, 1, 1);
        }
        run(0, "sync left");
        fixture.awaitMirrored(List.of("left-gone", "left-early"));
        run(0, "promote left --topics left-early --quiet-period 1s");
        assertThat(run(0, "plan promote left").out()).doesNotContain("blocked");

        Records.write(source, "left-early", 1, 3);
        String behind = "left-early-0 is 3 offsets behind the source, and its topic was stopped earlier";
        assertThat(run(0, "plan promote left").out()).contains("promote left is blocked", "blocked: " + behind);
        assertThat(run(8, "promote left").err()).contains(behind);
        run(0, "config left --add-exclude left-early");

        try (Admin admin = source.admin()) {
            admin.deleteTopics(List.of("left-gone")).all().get();
        }
        assertThat(run(8, "promote left").err()).contains("'left-gone'");
        assertThat(run(0, "plan promote left -o json").json().path("obstacles"))
                .singleElement()
                .asString()
                .contains("left-gone");
        assertThat(run(0, "plan failover left -o json").json().has("obstacles")).isFalse();

        assertThat(run(0, "plan promote left --topics left").out()).doesNotContain("blocked");
        run(0, "promote left --topics left --quiet-period 1s");
        Records.write(site.cluster(), "left", 1, 1);
    }

    @Test
    void historyThatTheOperatorSkippedIsNotLeftBehind() {
        Records.create(source, "latest", 1, 1);
        Records.write(source, "latest", 1, 200);
        MirrorFixture.between(CLUSTERS, "latest", source, site, Map.of());
        run(0, "start latest --topics latest --from latest --timeout 120s");
        run(0, "promote latest --quiet-period 1s --timeout 30s");
    }

    /** The replacement relies on this behaviour of Kafka. */
    @Test
    void aTopicWithAMessageLimitOfZeroRejectsEveryWrite() {
        Records.create(site.cluster(), new NewTopic("blocked", 1, (short) 1).configs(Map.of("max.message.bytes", "0")));
        assertThatThrownBy(() -> Records.write(site.cluster(), "blocked", 1, 1))
                .hasRootCauseInstanceOf(RecordTooLargeException.class);
    }

    /** Only the desired states exist: the size of the command's records does not depend on more. */
    @Test
    void aMirrorWhoseTopicNamesExceedARecordIsStopped() {
        MirrorFixture fixture = mirror("large");
        fixture.mirrors()
                .write(IntStream.range(0, 4_000)
                        .mapToObj(number -> new StateRecord(
                                new RecordKey.MirrorTopic(
                                        "large", "t".repeat(240) + number, System.currentTimeMillis(), 0, "op"),
                                StateValues.topic(new UUID(7, number), Desired.PAUSED, false, false, 0)))
                        .toList());
        Console stopped = Console.at(site.cluster(), "failover", "large", "--yes", "--no-wait");
        assertThat(stopped.exitCode()).as(stopped.err()).isZero();
        assertThat(Poll.until(
                        Duration.ofSeconds(90),
                        () -> fixture.mirrors().states("large", "large").values().stream()
                                .allMatch(state -> state.state() == StateName.STOPPED)))
                .isTrue();
        assertThat(run(0, "history large").out()).contains("that were not recorded");
    }

    @Test
    void anOpenTransactionIsWaitedFor() {
        MirrorFixture fixture = mirror("txn");
        try (KafkaProducer<byte[], byte[]> producer =
                producer(Map.of("transactional.id", "txn", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            IntStream.range(0, 100)
                    .forEach(number -> producer.send(new ProducerRecord<>("txn", 0, null, new byte[1]))
                            .isDone());
            producer.flush();
            fixture.awaitMirrored(List.of("txn"));
            assertThat(run(8, "promote txn --timeout 8s --quiet-period 1s").err())
                    .contains("txn-0 has an open transaction on the source, from offset 10");
            producer.commitTransaction();
        }
        run(0, "promote txn --quiet-period 1s");
        assertThat(lmo(fixture, "txn"))
                .as("10 records, 100 in the transaction, and its marker")
                .isEqualTo(111);
    }

    @Test
    void anUndiscoveredTopicAndItsGroupMoveAndLaterWritesAreNamed() {
        MirrorFixture fixture = mirror("new");
        run(0, "sync new");
        TopicPartition late = new TopicPartition("new-late", 0);
        Records.create(source, late.topic(), 1, 1);
        Records.write(source, late.topic(), 1, 500);
        try (Places there = new Places(source);
                Places here = new Places(site.cluster())) {
            there.commit("new-group", late, 400);
            run(0, "promote new --quiet-period 1s --timeout 120s");
            assertThat(lmo(fixture, late.topic())).isEqualTo(500);
            assertThat(here.offset("new-group", late)).isEqualTo(400);

            Records.write(source, late.topic(), 1, 5);
            there.commit("new-group", late, 450);
            assertThat(run(7, "promote new").out())
                    .contains("new-late-0 is 5 offsets behind", "group new-group has offset 450");
            run(0, "start new --timeout 120s");
            run(0, "promote new --quiet-period 1s");
            assertThat(lmo(fixture, late.topic())).isEqualTo(505);
            assertThat(here.offset("new-group", late)).isEqualTo(450);
        }
    }
}
