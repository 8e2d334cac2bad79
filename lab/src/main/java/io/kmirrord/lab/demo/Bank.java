// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.demo;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.lab.site.OrderProducer;
import io.kmirrord.lab.site.ReversibleSite;
import io.kmirrord.lab.site.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.process.Poll;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * An exactly-once application that turns each transfer into a debit and a credit. Its mirror has no setting for transactions, and its
 * failover has no option. Not thread-safe.
 */
record Bank(ReversibleSite clusters, Console progress, Duration timeout) {
    private static final String NAME = "demo-bank";
    private static final String MIRROR = "bank";
    private static final String TRANSFERS = NAME + "-transfers";
    private static final String DEBITS = NAME + "-debits";
    private static final String CREDITS = NAME + "-credits";
    private static final int COUNT = 40;
    private static final int BATCH = 5;
    private static final Pattern POINT = Pattern.compile("recovery point: (\\S+Z)");

    /**
     * The application's result on the destination. Immutable.
     *
     * @param exact the transfers that have exactly one debit and one credit
     */
    record Ledger(int transfers, long exact) {
        static Ledger of(List<String> transfers, List<String> debits, List<String> credits) {
            return new Ledger(
                    transfers.size(),
                    transfers.stream()
                            .filter(one ->
                                    Collections.frequency(debits, one) == 1 && Collections.frequency(credits, one) == 1)
                            .count());
        }

        String summary() {
            return "The exactly-once application has booked " + exact + " of its " + transfers
                    + " transfers exactly once.";
        }
    }

    /** Starts the application on the source, and its mirror. */
    void start() {
        KafkaCluster source = site().source();
        try (Admin admin = Admin.create(site().application(source))) {
            for (String topic : List.of(TRANSFERS, DEBITS, CREDITS)) {
                NewTopics.create(admin, timeout, new NewTopic(topic, 1, (short)
                        Math.min(3, source.brokers().size())));
            }
        } catch (TimeoutException e) {
            throw new CliException(ExitCode.TIMEOUT, "cannot write to the source: " + e.getMessage(), e);
        }
        progress.note("demo: starting an exactly-once application, which books " + COUNT + " transfers");
        try (OrderProducer producer = new OrderProducer(site().application(source), TRANSFERS, 1, "transfer-")) {
            producer.write(COUNT);
        }
        book(source, BATCH);
        clusters.run(
                progress,
                "--cluster destination create " + MIRROR + " " + clusters.forwardSource() + " --set replication.factor="
                        + Math.min(3, site().destination().brokers().size()));
        run(progress, "start " + MIRROR + " --topics " + NAME + "-.*");
    }

    /** Leaves the destination with debits whose credits it lacks. */
    void lagBehind() {
        awaitRecoveryPoint(Instant.EPOCH);
        book(site().source(), 2 * BATCH);
        Instant booked = Instant.now();
        book(site().source(), 3 * BATCH);
        awaitRecoveryPoint(booked);
        progress.note("demo: pausing the credits, so that " + BATCH + " transactions are replicated only in part");
        run(progress, "pause " + MIRROR + " --topics " + CREDITS);
        book(site().source(), 4 * BATCH);
        await(
                "the debits were not replicated",
                () -> read(site().destination(), DEBITS).size() == 4 * BATCH);
    }

    /** Fails over after the loss of the source, and lets the application finish on the destination. */
    Ledger failOver() {
        KafkaCluster destination = site().destination();
        run(progress, "failover " + MIRROR + " --yes");
        progress.note("demo: restarting the exactly-once application on the destination");
        book(destination, COUNT);
        await(
                "the last transfer was not booked",
                () -> Stream.of(DEBITS, CREDITS)
                        .allMatch(topic -> read(destination, topic)
                                .contains(read(destination, TRANSFERS).getLast())));
        return Ledger.of(read(destination, TRANSFERS), read(destination, DEBITS), read(destination, CREDITS));
    }

    /** Continues at the group's offset, with one transaction for each transfer below an offset. */
    private void book(KafkaCluster cluster, long untilOffset) {
        TopicPartition input = new TopicPartition(TRANSFERS, 0);
        Map<String, Object> producing = new HashMap<>(site().application(cluster));
        producing.put("transactional.id", NAME);
        Map<String, Object> consuming = new HashMap<>(site().application(cluster));
        consuming.putAll(Map.of(
                "group.id", NAME, "enable.auto.commit", false, "auto.offset.reset", "earliest", "max.poll.records", 1));
        try (Producer<String, String> producer =
                        new KafkaProducer<>(producing, new StringSerializer(), new StringSerializer());
                Consumer<String, String> consumer =
                        new KafkaConsumer<>(consuming, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            consumer.assign(List.of(input));
            while (consumer.position(input) < untilOffset) {
                ConsumerRecord<String, String> transfer = StreamSupport.stream(
                                consumer.poll(timeout).spliterator(), false)
                        .findFirst()
                        .orElseThrow(() -> new CliException(
                                ExitCode.TIMEOUT, "cannot read " + TRANSFERS + " on the " + cluster.name()));
                producer.beginTransaction();
                // The commit fails if a send does.
                var _ = producer.send(new ProducerRecord<>(DEBITS, transfer.value()));
                var _ = producer.send(new ProducerRecord<>(CREDITS, transfer.value()));
                producer.sendOffsetsToTransaction(
                        Map.of(input, new OffsetAndMetadata(transfer.offset() + 1)), consumer.groupMetadata());
                producer.commitTransaction();
            }
        }
    }

    private void awaitRecoveryPoint(Instant after) {
        await("mirror " + MIRROR + " had no recovery point", () -> {
            StringWriter plan = new StringWriter();
            PrintWriter out = new PrintWriter(plan, true);
            clusters.run(new Console(out, out), "--cluster destination plan failover " + MIRROR);
            Matcher point = POINT.matcher(plan.toString());
            return point.find()
                    && Instant.parse(point.group(1)).isAfter(after)
                    && !plan.toString().contains("read-only");
        });
    }

    private void await(String failure, BooleanSupplier condition) {
        if (!Poll.until(timeout, condition)) {
            throw new CliException(ExitCode.TIMEOUT, failure + " within " + timeout.toSeconds() + " s");
        }
    }

    private List<String> read(KafkaCluster cluster, String topic) {
        return Story.read(site(), cluster, topic, 1, timeout);
    }

    private void run(Console console, String command) {
        clusters.run(console, "--cluster destination " + command + " --timeout " + timeout.toSeconds() + "s");
    }

    private Site site() {
        return clusters.site();
    }
}
