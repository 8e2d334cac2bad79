// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.ConnectionCheck;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Routes;
import io.kmirrord.statetopic.kafka.ScopedAdmin;
import io.kmirrord.statetopic.kafka.Threads;
import io.kmirrord.statetopic.kafka.Topics;
import io.kmirrord.statetopic.topic.PreparedTopic;
import io.kmirrord.statetopic.topic.TopicSetup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the topic on the thread that reads it from then on. */
public final class Opening {
    private static final Logger LOG = LoggerFactory.getLogger(Opening.class);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration INITIALIZATION = Duration.ofSeconds(5);
    private static final long PATIENCE_MS = 30_000;

    private final StateTopicConfig config;
    private final boolean create;
    private final Use use;
    private final Answers answers;
    private final CompletableFuture<StateTopic> opened = new CompletableFuture<>();

    /** The purpose for which the topic is opened; see the methods of {@link io.kmirrord.statetopic.client.StateClients}. */
    public enum Use {
        LASTING,
        /** Skips superseded heartbeats and partition states, as do the following uses. */
        CURRENT,
        BRIEF,
        /** Short-lived, and skips the partitions that have no leader. */
        READABLE
    }

    private Opening(StateTopicConfig config, boolean create, Use use) {
        this.config = config;
        this.create = create;
        this.use = use;
        this.answers = new Answers(config, Deadline.in(config.timeout()));
    }

    /** See {@link io.kmirrord.statetopic.client.StateClients#open}. */
    public static CompletableFuture<StateTopic> start(StateTopicConfig config, boolean create, Use use) {
        Opening opening = new Opening(config, create, use);
        Threads.start("kmirrord-state-view", opening::run);
        return opening.opened;
    }

    private void run() {
        try (ScopedAdmin admin = ScopedAdmin.open(config)) {
            TopicSetup setup = new TopicSetup(admin.client(), config, answers.deadline());
            try {
                serve(admin.client(), setup.prepare(create));
            } catch (StateTopicException e) {
                throw setup.explain(e);
            }
        } catch (RuntimeException e) {
            LOG.debug("Opening failed", e);
            opened.completeExceptionally(explained(Problems.of(e, "opening topic " + config.stateTopic(), config)));
        }
    }

    /** Kafka's clients cannot report that a listener does not respond because it uses another security protocol. */
    private StateTopicException explained(StateTopicException failure) {
        // The probe would bypass an address map.
        if (failure.reason() == Reason.UNREACHABLE
                && Routes.in(config.clientProperties()).isEmpty()) {
            try {
                LOG.debug("No address answers: {}", ConnectionCheck.explain(config));
            } catch (StateTopicException found) {
                return found;
            }
        }
        return failure;
    }

    private void serve(Admin admin, PreparedTopic topic) {
        TopicMonitor monitor = new TopicMonitor(admin, config, CHECK_TIMEOUT);
        Set<Integer> partitions = partitions(monitor);
        Map<Integer, Long> starts = offsets(monitor, partitions, OffsetSpec.earliest());
        Map<String, Object> settings = switch (use) {
            case LASTING -> ClientSettings.lastingConsumer(config);
            case CURRENT -> ClientSettings.consumer(config);
            case BRIEF, READABLE -> ClientSettings.briefConsumer(config);
        };
        RecordIntake intake = new RecordIntake();
        HealthRules judge = new HealthRules(config.stateTopic(), topic.id(), starts, PATIENCE_MS);
        try (LogReader reader = new LogReader(RoutedClients.consumer(settings))) {
            reader.begin(config.stateTopic(), starts);
            Optional<HangingTransactions> transactions = config.isOfDaemon()
                    ? Optional.of(new HangingTransactions(monitor.checks(), config.stateTopic()))
                    : Optional.empty();
            ViewThread thread = new ViewThread(reader, monitor, judge, intake, use != Use.LASTING, transactions);
            KafkaStateTopic client = new KafkaStateTopic(
                    topic, config.timeout(), thread, monitor, intake, partitions, Thread.currentThread());
            readAll(client, thread);
            if (partitions.contains(StatePartitions.of(FormatCheck.RECORD.key()))) {
                checkFormat(client, thread, intake, monitor, partitions);
            }
            checkIdentity(topic, intake);
            LOG.info("Opened topic {} (id {}): {} records", config.stateTopic(), topic.id(), intake.read());
            opened.complete(client);
            while (!client.isClosed()) {
                try {
                    thread.turn();
                } catch (RuntimeException | Error e) {
                    if (Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                    // Without this thread the daemon would miss all further stop requests.
                    LOG.error("Failed to read topic {}; retrying in one second", config.stateTopic(), e);
                    LockSupport.parkNanos(AGAIN.toNanos());
                }
            }
            thread.end(KafkaStateTopic.closedException());
        }
    }

    private Set<Integer> partitions(TopicMonitor monitor) {
        Set<Integer> all = IntStream.range(0, StatePartitions.COUNT).boxed().collect(Collectors.toSet());
        if (use == Use.READABLE) {
            all.retainAll(answers.get(
                            monitor.leaders(),
                            "looking up the leaders of topic " + config.stateTopic(),
                            Permission.READ_STATE.on(config.stateTopic()))
                    .keySet());
        }
        return all;
    }

    private Map<Integer, Long> offsets(TopicMonitor monitor, Set<Integer> partitions, OffsetSpec spec) {
        Map<Integer, Long> offsets = new TreeMap<>();
        monitor.listOffsets(partitions, spec)
                .forEach((partition, answer) -> offsets.put(
                        partition,
                        answers.get(
                                answer,
                                "reading offsets of partition " + partition + " of " + config.stateTopic(),
                                Permission.READ_STATE.on(config.stateTopic()))));
        return offsets;
    }

    private void readAll(StateTopic client, ViewThread thread) {
        CompletableFuture<Boolean> read = client.readToEnd(view -> true);
        while (!read.isDone()) {
            thread.turn();
            thread.refusal().ifPresent(refusal -> {
                String topic = config.stateTopic();
                throw Problems.of(refusal, "reading topic " + topic, Permission.READ_STATE.on(topic), config);
            });
        }
        answers.get(read, "reading topic " + config.stateTopic(), Permission.READ_STATE.on(config.stateTopic()));
    }

    private void checkFormat(
            StateTopic client, ViewThread thread, RecordIntake intake, TopicMonitor monitor, Set<Integer> partitions) {
        boolean untouched = false;
        if (magic(intake).isEmpty() && !intake.holdsRecords()) {
            // Requested before the next read: a record that another daemon writes after this request may or may not be
            // read, and proves nothing.
            untouched = offsets(monitor, partitions, OffsetSpec.latest()).values().stream()
                    .allMatch(end -> end == 0);
            readAll(client, thread);
        }
        if (untouched && !create && use == Use.LASTING && config.isOfDaemon()) {
            // The command that has created the topic is about to write the format record, and then waits for the
            // daemons.
            Deadline initialized = Deadline.in(INITIALIZATION);
            while (intake.read() == 0 && !initialized.passed()) {
                thread.turn();
            }
        }
        FormatCheck.Verdict verdict = FormatCheck.judge(magic(intake), intake.holdsRecords(), untouched, create);
        if (verdict == FormatCheck.Verdict.NEW) {
            writeFormat();
            readAll(client, thread);
            verdict = FormatCheck.judge(magic(intake), intake.holdsRecords(), false, create);
        }
        if (verdict != FormatCheck.Verdict.OURS) {
            throw new StateTopicException(
                    verdict == FormatCheck.Verdict.NOT_SET_UP ? Reason.EMPTY : Reason.FOREIGN_FORMAT,
                    FormatCheck.text(verdict, config.stateTopic()));
        }
        if (!magic(intake).equals(Optional.ofNullable(FormatCheck.RECORD.value()))) {
            LOG.warn(
                    "Topic {} contains kmirrord records, but its format record was overwritten with {}. Check"
                            + " which principals can write to the topic",
                    config.stateTopic(),
                    magic(intake).map(Object::toString).orElse("nothing"));
        }
    }

    private void checkIdentity(PreparedTopic topic, RecordIntake intake) {
        config.memory()
                .map(folder -> new TopicMemory(folder, topic.clusterId(), config.stateTopic()))
                .ifPresent(memory -> memory.meet(
                        topic.id(),
                        known -> intake.view()
                                .get(new RecordKey.RestoredFrom(Topics.id(known)))
                                .isPresent()));
    }

    private static Optional<RecordValue> magic(RecordIntake intake) {
        return intake.view().get(FormatCheck.RECORD.key());
    }

    /** Several daemons may do this concurrently: they write the same record. */
    private void writeFormat() {
        StateCodec codec = new StateCodec();
        try (Producer<byte[], byte[]> producer = RoutedClients.producer(ClientSettings.plainProducer(config))) {
            var sent = producer.send(new ProducerRecord<>(
                    config.stateTopic(),
                    StatePartitions.of(FormatCheck.RECORD.key()),
                    codec.encode(FormatCheck.RECORD.key()),
                    codec.encode(FormatCheck.RECORD.value())));
            answers.get(
                    sent,
                    "writing the format to topic " + config.stateTopic(),
                    Permission.WRITE_STATE.on(config.stateTopic()));
        }
    }
}
