// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a daemon's writes while its transaction coordinator is unreachable. */
final class DaemonDeliveryTest {
    private static final String TOPIC = "__mirror_state";

    private final Deque<MockProducer<byte[], byte[]>> transactional = new ArrayDeque<>();
    private MockProducer<byte[], byte[]> plain = producer(false);
    private boolean takenOver;
    private Ownership.Identity identity = new Ownership.Identity(17, 0);
    private int lookups;
    private Set<TopicPartition> hidden = Set.of();
    private final Set<TopicPartition> aborted = ConcurrentHashMap.newKeySet();
    private int unansweredFinds;
    private boolean findFails;
    private long nowNs;
    private boolean unresolved;
    private final DaemonDelivery delivery = delivery();

    private DaemonDelivery delivery() {
        StateTopicConfig config = StateTopicConfig.of("broker:9092");
        Ownership ownership = new Ownership() {
            @Override
            public boolean takenOver() {
                return takenOver;
            }

            @Override
            public Optional<Identity> identity() {
                lookups++;
                return Optional.of(identity);
            }
        };
        OpenTransactions open = new OpenTransactions() {
            @Override
            public Map<TopicPartition, Boolean> find(Set<TopicPartition> partitions, long producerId) {
                if (findFails) {
                    throw new KafkaException(
                            "Failed to create new KafkaAdminClient",
                            new ConfigException("No resolvable bootstrap urls"));
                }
                return unansweredFinds-- > 0 || producerId != identity.producerId()
                        ? Map.of()
                        : partitions.stream().collect(Collectors.toMap(partition -> partition, hidden::contains));
            }

            @Override
            public void abort(Set<TopicPartition> partitions, long producerId) {
                aborted.addAll(producerId == identity.producerId() ? partitions : Set.of());
            }
        };
        TransactionalDelivery transactions = new TransactionalDelivery(
                () -> Objects.requireNonNull(transactional.poll(), "no other producer is expected"),
                ownership,
                open,
                config,
                () -> nowNs);
        return new DaemonDelivery(transactions, this::withoutTransactions, ownership, config, () -> nowNs);
    }

    private MockProducer<byte[], byte[]> withoutTransactions() {
        if (unresolved) {
            throw new KafkaException(
                    "Failed to construct kafka producer", new ConfigException("No resolvable bootstrap urls"));
        }
        return plain;
    }

    private static MockProducer<byte[], byte[]> producer(boolean completes) {
        return new MockProducer<>(completes, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Initializes the writer, and makes its coordinator unreachable. */
    private void loseCoordinator() {
        MockProducer<byte[], byte[]> producer = producer(true);
        transactional.add(producer);
        assertThat(delivery.attempt(List.of())).isInstanceOf(Attempt.Done.class);
        producer.commitTransactionException = new TimeoutException("no coordinator");
    }

    /** Commits a record to partition 0, and makes the coordinator unreachable. */
    private void acknowledgeAndLoseCoordinator() {
        MockProducer<byte[], byte[]> dying = producer(true);
        transactional.add(dying);
        assertThat(delivery.attempt(List.of(write(0, "acknowledged")))).isInstanceOf(Attempt.Done.class);
        dying.commitTransactionException = new TimeoutException("no coordinator");
    }

    private static PendingWrite write(int partition, String key) {
        byte[] bytes = key.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        return new PendingWrite(
                List.of(new ProducerRecord<>(TOPIC, partition, bytes, bytes)), new CompletableFuture<>());
    }

    private static List<String> keys(MockProducer<byte[], byte[]> producer) {
        return producer.history().stream()
                .map(record -> new String(record.key(), java.nio.charset.StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void aLostCoordinatorDelaysNoWriteAndALeaderlessPartitionOnlyItsOwn() {
        loseCoordinator();
        PendingWrite led = write(1, "led");
        PendingWrite leaderless = write(2, "leaderless");
        assertThat(delivery.attempt(List.of(led, leaderless))).isInstanceOf(Attempt.HandedOver.class);
        plain.completeNext();
        assertThat(led.done()).isCompleted();
        assertThat(leaderless.done()).isNotDone();

        nowNs += Duration.ofHours(1).toNanos();
        assertThat(delivery.attempt(List.of(write(2, "later"))))
                .as("a transaction could overtake the write that waits")
                .isInstanceOf(Attempt.HandedOver.class);
        assertThat(keys(plain)).containsExactly("led", "leaderless", "later");
    }

    @Test
    void transactionsResumeWhenTheirCoordinatorReturns() {
        loseCoordinator();
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.HandedOver.class);
        plain.completeNext();
        nowNs += Duration.ofMinutes(1).toNanos();
        MockProducer<byte[], byte[]> back = producer(true);
        transactional.add(back);
        assertThat(delivery.attempt(List.of(write(1, "b")))).isInstanceOf(Attempt.Done.class);
        assertThat(keys(back)).containsExactly("b");
        assertThat(keys(plain)).containsExactly("a");
        assertThat(plain.closed()).isTrue();
    }

    @Test
    void aWriterThatWasTakenOverDoesNotContinueWithoutTransactions() {
        loseCoordinator();
        takenOver = true;
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Fenced.class);
        assertThat(keys(plain)).isEmpty();
    }

    /** Fences a producer in its next transaction, before the coordinator reports a newer writer. */
    private void fenceWith(RuntimeException error) {
        MockProducer<byte[], byte[]> producer = producer(true);
        transactional.add(producer);
        assertThat(delivery.attempt(List.of())).isInstanceOf(Attempt.Done.class);
        producer.commitTransactionException = error;
        producer.abortTransactionException = new ProducerFencedException("fenced");
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Again.class);
        transactional.add(producer(true));
    }

    @Test
    void aWriterDoesNotFenceASuccessorThatIsStillInitializing() {
        fenceWith(new ProducerFencedException("fenced"));

        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Again.class);
        takenOver = true;

        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Fenced.class);
        assertThat(transactional).as("the unused replacement").hasSize(1);
    }

    @Test
    void aWriterContinuesIfNoSuccessorCompletesItsInitialization() {
        fenceWith(new KafkaException("Unhandled error in EndTxnResponse"));
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Again.class);

        nowNs += Duration.ofSeconds(10).toNanos();

        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Done.class);
    }

    /** A broker that dies between a write and its response also leaves the transaction open, which would hide all later states. */
    @Test
    void aTransactionWhoseRecordsWereNeverAcknowledgedIsAborted() {
        loseCoordinator();
        assertThat(delivery.attempt(List.of(write(5, "a")))).isInstanceOf(Attempt.HandedOver.class);
        assertThat(aborted).containsExactly(new TopicPartition(TOPIC, 5));
    }

    /** The daemon may die at any moment, so acknowledged records must be in the topic at all times. */
    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void hiddenAcknowledgedRecordsAreRewrittenBeforeTheirTransactionIsAborted(int unanswered, int nextPartition) {
        unansweredFinds = unanswered;
        PendingWrite write = write(nextPartition, "next");
        acknowledgeAndLoseCoordinator();
        hidden = Set.of(new TopicPartition(TOPIC, 0));
        CompletableFuture<Attempt> next = CompletableFuture.supplyAsync(() -> delivery.attempt(List.of(write)));
        assertThat(Poll.until(Duration.ofSeconds(10), () -> keys(plain).contains("acknowledged")))
                .isTrue();
        assertThat(aborted).as("before the topic has it again").isEmpty();
        assertThat(plain.completeNext()).isTrue();
        assertThat(next).succeedsWithin(Duration.ofSeconds(10)).isInstanceOf(Attempt.HandedOver.class);
        assertThat(aborted).containsAll(hidden);
        assertThat(keys(plain)).containsExactly("acknowledged", "next");
    }

    @Test
    void nothingIsAbortedWhereAnAcknowledgedTransactionMayBeOpen() {
        acknowledgeAndLoseCoordinator();
        unansweredFinds = 2;
        assertThat(delivery.attempt(List.of(write(0, "a"), write(1, "b")))).isInstanceOf(Attempt.HandedOver.class);
        assertThat(aborted).containsExactly(new TopicPartition(TOPIC, 1));
    }

    @Test
    void aFailedSearchForOpenTransactionsIsRepeatedBeforeAnyAbort() {
        acknowledgeAndLoseCoordinator();
        findFails = true;
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Again.class);
        findFails = false;
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.HandedOver.class);
        assertThat(aborted).containsExactly(new TopicPartition(TOPIC, 1));
    }

    @Test
    void aTransactionThatOthersMayHaveAbortedIsWrittenAgain() {
        transactional.add(
                new MockProducer<byte[], byte[]>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                    @Override
                    public void commitTransaction() {
                        nowNs += Duration.ofSeconds(15).toNanos();
                        super.commitTransaction();
                    }
                });
        assertThat(delivery.attempt(List.of(write(0, "slow")))).isInstanceOf(Attempt.HandedOver.class);
        assertThat(keys(plain)).containsExactly("slow");
    }

    /** Names may not resolve in an outage: the writer retries, and loses no acknowledged record. */
    @Test
    void aFailureToCreateAClientDoesNotStopTheWriter() {
        loseCoordinator();
        unresolved = true;
        PendingWrite write = write(1, "a");
        assertThat(delivery.attempt(List.of(write))).isInstanceOf(Attempt.Again.class);
        unresolved = false;
        transactional.add(producer(true));
        assertThat(delivery.attempt(List.of(write))).isInstanceOf(Attempt.Done.class);
    }

    @Test
    void aNewWriterFirstTriesToFenceItsPredecessor() {
        MockProducer<byte[], byte[]> producer = producer(true);
        producer.initTransactionException = new TimeoutException("no coordinator");
        transactional.add(producer);
        takenOver = true;
        assertThat(delivery.attempt(List.of())).isInstanceOf(Attempt.Again.class);
        assertThat(delivery.attempt(List.of())).isInstanceOf(Attempt.Again.class);
        assertThat(delivery.attempt(List.of(write(1, "a"))))
                .as("the coordinator's state is that of its predecessor")
                .isInstanceOf(Attempt.HandedOver.class);
    }

    @Test
    void anExpiredTransactionalIdIsRenewedWithoutWaitingForASuccessor() {
        fenceWith(new KafkaException("in an error state", new InvalidPidMappingException("expired")));
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Done.class);
    }

    @Test
    void anExpiredTransactionalIdIsLeftToTheSuccessorThatHasIt() {
        fenceWith(new InvalidPidMappingException("expired"));
        takenOver = true;
        assertThat(delivery.attempt(List.of(write(1, "a")))).isInstanceOf(Attempt.Fenced.class);
    }

    @Test
    void aTransactionIsAbortedUnderTheProducerIdThatReplacedAnExhaustedOne() {
        MockProducer<byte[], byte[]> producer = producer(true);
        transactional.add(producer);
        for (int epoch = 0; epoch < Short.MAX_VALUE; epoch++) {
            identity = new Ownership.Identity(17, epoch);
            assertThat(delivery.attempt(List.of(write(0, "a")))).isInstanceOf(Attempt.Done.class);
        }
        identity = new Ownership.Identity(18, 0);
        producer.commitTransactionException = new TimeoutException("no coordinator");

        assertThat(delivery.attempt(List.of(write(5, "b")))).isInstanceOf(Attempt.HandedOver.class);
        assertThat(aborted).containsExactly(new TopicPartition(TOPIC, 5));
        assertThat(lookups).isLessThan(20);
    }

    @Test
    void aProducerThatCouldNotAuthenticateIsReplaced() {
        loseCoordinator();
        MockProducer<byte[], byte[]> withoutId = plain;
        withoutId.partitionsForException = new SaslAuthenticationException("token expired");
        assertThat(delivery.attempt(List.of(write(0, "rejected")))).isInstanceOf(Attempt.Refused.class);
        withoutId.partitionsForException = null;
        plain = producer(true);
        PendingWrite later = write(0, "later");
        delivery.attempt(List.of(later));
        assertThat(later.done()).isCompleted();
        assertThat(keys(plain)).containsExactly("later");
        assertThat(withoutId.closed()).isTrue();
    }
}
