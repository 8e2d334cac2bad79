// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.ProgressHistory;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressReader;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the topic again for each request, one request at a time. */
public final class KafkaProgressReader implements ProgressReader {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaProgressReader.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long HOUR_MS = 60 * 60_000L;
    private static final long RECENT_MS = 5 * 60_000L;

    private final Map<Long, CompletableFuture<?>> open = new ConcurrentHashMap<>();
    private final AtomicLong requested = new AtomicLong();
    private final ProgressCodec codec = new ProgressCodec();
    private final ExecutorService executor =
            Executors.newSingleThreadExecutor(task -> Threads.daemon("kmirrord-progress-reader", task));
    private final StateTopicConfig config;
    private final Clock clock;

    public KafkaProgressReader(StateTopicConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Map<PartitionId, ProgressHistory>> lastHour(@Nullable String mirror) {
        return submit(mirror, null);
    }

    @Override
    public CompletableFuture<Map<PartitionId, ProgressHistory>> read(@Nullable String mirror, ProgressNeed need) {
        return submit(mirror, need);
    }

    private CompletableFuture<Map<PartitionId, ProgressHistory>> submit(
            @Nullable String mirror, @Nullable ProgressNeed need) {
        CompletableFuture<Map<PartitionId, ProgressHistory>> answer = new CompletableFuture<>();
        long id = requested.incrementAndGet();
        open.put(id, answer);
        try {
            executor.execute(() -> answer(mirror, need, answer));
        } catch (RejectedExecutionException e) {
            LOG.debug("Read requested after the close", e);
            answer.completeExceptionally(closed());
        }
        return answer.whenComplete((read, error) -> open.remove(id));
    }

    private void answer(
            @Nullable String mirror,
            @Nullable ProgressNeed need,
            CompletableFuture<Map<PartitionId, ProgressHistory>> answer) {
        try {
            answer.complete(histories(mirror, need));
        } catch (StateTopicException e) {
            answer.completeExceptionally(e);
        }
    }

    private static StateTopicException closed() {
        return new StateTopicException(Reason.CLOSED, "the reader of the progress topic was closed");
    }

    private Map<PartitionId, ProgressHistory> histories(@Nullable String mirror, @Nullable ProgressNeed need) {
        Deadline deadline = Deadline.in(config.timeout());
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(ClientSettings.progressConsumer(config))) {
            List<TopicPartition> partitions = consumer.partitionsFor(config.progressTopic()).stream()
                    .filter(info -> info.leader() != null)
                    .map(info -> new TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            if (need != null) {
                for (Duration period : need.periods()) {
                    Map<PartitionId, ProgressHistory> histories =
                            readLast(period.toMillis(), consumer, ends, mirror, deadline);
                    if (need.isMetBy(histories)) {
                        return histories;
                    }
                }
            }
            return readLast(HOUR_MS, consumer, ends, mirror, deadline);
        } catch (RuntimeException e) {
            throw Problems.of(
                    e, "reading topic " + config.progressTopic(), "READ on topic " + config.progressTopic(), config);
        }
    }

    private Map<PartitionId, ProgressHistory> readLast(
            long periodMs,
            Consumer<byte[], byte[]> consumer,
            Map<TopicPartition, Long> ends,
            @Nullable String mirror,
            Deadline deadline) {
        long sinceMs = clock.millis() - periodMs;
        Map<PartitionId, ProgressHistory> all =
                Histories.of(codec, histories -> readSince(sinceMs, consumer, ends, deadline, histories));
        all.keySet().removeIf(partition -> mirror != null && !mirror.equals(partition.mirror()));
        return all;
    }

    private void readSince(
            long sinceMs,
            Consumer<byte[], byte[]> consumer,
            Map<TopicPartition, Long> ends,
            Deadline deadline,
            Histories histories) {
        var begins = consumer.offsetsForTimes(
                ends.keySet().stream().collect(Collectors.toMap(Function.identity(), partition -> sinceMs)));
        ends.forEach((partition, end) -> {
            var begin = begins.get(partition);
            consumer.seek(partition, begin == null ? end : begin.offset());
        });

        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            if (deadline.passed() || Thread.currentThread().isInterrupted()) {
                throw new StateTopicException(
                        Reason.TIMEOUT,
                        "topic " + config.progressTopic() + " was not read within " + config.timeout()
                                + ". Check the leaders of its partitions, or retry with a longer timeout");
            }
            consumer.poll(POLL)
                    .forEach(record -> histories.add(record, record.timestamp() >= clock.millis() - RECENT_MS));
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
        open.values().forEach(answer -> answer.completeExceptionally(closed()));
    }
}
