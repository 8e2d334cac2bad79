// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressWriter;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.FailureStreak;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes progress records from a short queue on its own thread, because Kafka's producer may block its caller. */
public final class KafkaProgressWriter implements ProgressWriter {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaProgressWriter.class);
    private static final int MAX_CALLS_WAITING = 2;
    private static final Duration GRACE = Duration.ofSeconds(1);

    private record Figures(int nodeId, List<PartitionProgress> partitions) {}

    /** The queue entry that ends the thread. */
    private static final Figures END = new Figures(-1, List.of());

    private final ProgressCodec codec = new ProgressCodec();
    private final BlockingQueue<Figures> queue = new LinkedBlockingQueue<>(MAX_CALLS_WAITING);
    private final FailureStreak failures = new FailureStreak();
    private final StateTopicConfig config;
    private final Thread runner;
    private volatile boolean closed;

    public KafkaProgressWriter(StateTopicConfig config) {
        this.config = config;
        this.runner = Threads.start("kmirrord-progress-writer", this::run);
    }

    @Override
    public void write(int nodeId, List<PartitionProgress> snapshot) {
        if (!snapshot.isEmpty()) {
            enqueue(new Figures(nodeId, List.copyOf(snapshot)));
        }
    }

    /** Drops the oldest waiting snapshot if the queue is full. */
    private synchronized void enqueue(Figures figures) {
        while (!closed && !queue.offer(figures)) {
            queue.poll();
        }
    }

    private void run() {
        try (Producer<byte[], byte[]> producer = RoutedClients.producer(ClientSettings.progressProducer(config))) {
            while (true) {
                Figures figures = queue.take();
                if (figures.equals(END)) {
                    producer.flush();
                    return;
                }
                send(producer, figures);
            }
        } catch (InterruptedException e) {
            LOG.debug("Closed amid a write of progress", e);
        } catch (RuntimeException e) {
            LOG.warn("Progress can no longer be written", e);
        } finally {
            closed = true;
        }
    }

    private void send(Producer<byte[], byte[]> producer, Figures figures) {
        for (ProducerRecord<byte[], byte[]> record :
                SnapshotRecords.of(codec, config.progressTopic(), figures.nodeId(), figures.partitions())) {
            try {
                var _ = producer.send(record, (metadata, error) -> sent(error));
            } catch (KafkaException e) {
                sent(e);
            }
        }
    }

    private void sent(@Nullable Exception error) {
        if (error == null) {
            failures.end();
            return;
        }
        String topic = config.progressTopic();
        StateTopicException problem =
                Problems.of(error, "writing to topic " + topic, Permission.WRITE_PROGRESS.on(topic), config);
        if (failures.isNews(problem)) {
            LOG.warn(
                    "Dropped a progress report; this cause is not logged again until a write succeeds: {}",
                    problem.getMessage());
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            enqueue(END);
            closed = true;
        }
        if (!Threads.join(runner, GRACE)) {
            runner.interrupt();
        }
    }
}
