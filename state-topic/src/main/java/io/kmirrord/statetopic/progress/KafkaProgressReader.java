// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressReader;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the topic again for each request, one request at a time. */
public final class KafkaProgressReader implements ProgressReader {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaProgressReader.class);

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
    public CompletableFuture<Map<PartitionId, PartitionProgress>> read(ProgressNeed need, Duration patience) {
        CompletableFuture<Map<PartitionId, PartitionProgress>> answer = new CompletableFuture<>();
        Deadline deadline = Deadline.in(patience);
        long id = requested.incrementAndGet();
        open.put(id, answer);
        try {
            executor.execute(() -> answer(need, deadline, answer));
        } catch (RejectedExecutionException e) {
            LOG.debug("Read requested after the close", e);
            answer.completeExceptionally(closed());
        }
        return answer.whenComplete((read, error) -> open.remove(id));
    }

    private void answer(
            ProgressNeed need, Deadline patience, CompletableFuture<Map<PartitionId, PartitionProgress>> answer) {
        try {
            answer.complete(search(need, patience));
        } catch (StateTopicException e) {
            answer.completeExceptionally(e);
        }
    }

    private Map<PartitionId, PartitionProgress> search(ProgressNeed need, Deadline patience) {
        Deadline timeout = Deadline.in(config.timeout());
        String topic = config.progressTopic();
        try (Consumer<byte[], byte[]> consumer = RoutedClients.consumer(ClientSettings.progressConsumer(config))) {
            return new ProgressSearch(new ConsumerLog(consumer, topic), codec, need, clock.millis())
                    .run(timeout, patience, ProgressSearch.OLDER_BYTES)
                    .orElseThrow(() -> new StateTopicException(
                            Reason.TIMEOUT,
                            "topic " + topic + " was not read within " + config.timeout()
                                    + ". Check the leaders of its partitions, or retry with a longer timeout"));
        } catch (RuntimeException e) {
            throw Problems.of(e, "reading topic " + topic, Permission.READ_PROGRESS.on(topic), config);
        }
    }

    private static StateTopicException closed() {
        return new StateTopicException(Reason.CLOSED, "the reader of the progress topic was closed");
    }

    @Override
    public void close() {
        executor.shutdownNow();
        open.values().forEach(answer -> answer.completeExceptionally(closed()));
    }
}
