// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.Volume;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NodeOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsRequest;

/** Plays steps on the cluster that the topics have moved to. The first difference between twins fails it. Not thread-safe. */
final class History implements AutoCloseable {
    /** A throttled replica fetches one every 11 s, which leaves minutes to stop its broker. */
    private static final int LARGE_BATCHES = 16;

    private final Site site;
    private final Replicas replicas;
    private final Traffic traffic;
    private final Map<TopicPartition, Long> firstLocalOffsets = new HashMap<>();

    History(Site site, List<String> topics) {
        this.site = site;
        this.replicas = new Replicas(site.cluster(), topics);
        this.traffic = new Traffic(site.cluster(), replicas);
    }

    void play(TwinScenario.Stop stop, List<Step> steps) {
        replicas.elect(replicas.leader());
        answer(replicas.admin()
                        .listOffsets(Twins.each(replicas.partitions(), partition -> OffsetSpec.latest()))
                        .all())
                .forEach((partition, end) -> firstLocalOffsets.put(partition, end.offset()));
        traffic.start();
        if (stop == TwinScenario.Stop.UNMARKED) {
            traffic.markMayBeAbsent();
        }
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            System.out.println(Instant.now() + " twin: " + step);
            try {
                play(step.operation(), site.cluster().node(step.broker()));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("After " + steps.subList(0, i + 1) + ": " + e.getMessage(), e);
            }
        }
    }

    private void play(Operation operation, KafkaNode broker) {
        switch (operation) {
            case ADD_PARTITION -> traffic.idleDuring(replicas::addPartition);
            case ELECTIONS -> site.cluster().brokers().forEach(each -> traffic.busyDuring(replicas::electNext));
            case RESTART -> restart(broker, false);
            case KILL_LEADER -> restart(replicas.leader(), true);
            case REASSIGNMENT ->
                traffic.busyDuring(() -> {
                    replicas.remove(broker);
                    replicas.add(broker);
                    replicas.settle();
                    replicas.elect(broker);
                });
            case RESTART_IN_REASSIGNMENT -> traffic.idleDuring(() -> restartInReassignment(broker));
            case LOG_DIR_MOVE ->
                traffic.busyDuring(
                        () -> Stream.of(replicas.leader(), broker).distinct().forEach(replicas::moveToOtherLogDir));
            case COMPACTION -> traffic.idleDuring(this::compact);
            case DELETE_MIRRORED -> deleteAndElect(partition -> firstLocalOffsets.getOrDefault(partition, 0L));
            case DELETE_ALL -> deleteAndElect(partition -> DeleteRecordsRequest.HIGH_WATERMARK);
            case LOW_DISK ->
                traffic.busyDuring(() -> broker.logDirs().forEach(dir -> Volume.fill(dir, -Volume.FLOOR_BYTES / 2)));
            case REMOVE_AGENT -> {
                site.daemons().close();
                site.cluster().brokers().forEach(each -> restart(each.reconfigure(NodeOptions::withoutAgent), false));
            }
        }
    }

    private void restart(KafkaNode broker, boolean kill) {
        traffic.busyDuring(() -> replicas.stop(broker, kill));
        traffic.busyDuring(() -> replicas.elect(broker.start()));
    }

    private void restartInReassignment(KafkaNode broker) {
        List<TopicPartition> throttled = replicas.partitions(false);
        replicas.remove(broker);
        traffic.writeLargeBatches(LARGE_BATCHES);
        replicas.throttle(broker, AlterConfigOp.OpType.SET);
        replicas.add(broker);
        Map<TopicPartition, Optional<Object>> segments = Waits.await("each new replica has records")
                .until(
                        () -> Twins.each(throttled, partition -> ReplicaFiles.firstSegment(broker, partition)),
                        found -> !found.containsValue(Optional.empty()));
        replicas.end(broker, false);
        assertThat(answer(replicas.admin().listPartitionReassignments().reassignments())
                        .keySet())
                .as("the reassignments that the restart interrupts")
                .containsAll(throttled);
        broker.start();
        replicas.throttle(broker, AlterConfigOp.OpType.DELETE);
        replicas.settle();
        Twins.assertAll(
                "the new replica keeps its log through the restart",
                Twins.each(
                        throttled,
                        partition ->
                                ReplicaFiles.firstSegment(broker, partition).equals(segments.get(partition))),
                true);
        replicas.elect(broker);
    }

    private void compact() {
        Map<String, String> eager = Map.of("segment.ms", "1000", "min.cleanable.dirty.ratio", "0");
        traffic.overwriteKeys();
        eager.forEach((key, value) -> replicas.configure(true, AlterConfigOp.OpType.SET, key, value));
        Waits.await("the overwritten records are removed")
                .pollInterval(Duration.ofSeconds(2))
                .until(traffic::uncleaned, Set::isEmpty);
        eager.forEach((key, value) -> replicas.configure(true, AlterConfigOp.OpType.DELETE, key, value));
        replicas.electNext();
    }

    private void deleteAndElect(ToLongFunction<TopicPartition> offset) {
        traffic.idleDuring(() -> {
            deleteRecords(offset);
            replicas.electNext();
        });
        // The present replicas have seen the mark, but new ones will not.
        traffic.markMayBeAbsent();
    }

    private void deleteRecords(ToLongFunction<TopicPartition> offset) {
        for (boolean compacted : List.of(false, true)) {
            Map<TopicPartition, Errors> errors = new HashMap<>();
            replicas.admin()
                    .deleteRecords(Twins.each(
                            replicas.partitions(compacted),
                            partition -> RecordsToDelete.beforeOffset(offset.applyAsLong(partition))))
                    .lowWatermarks()
                    .forEach((partition, result) -> errors.put(partition, errorOf(result)));
            Twins.assertAll(
                    "the error code of DeleteRecords", errors, compacted ? Errors.POLICY_VIOLATION : Errors.NONE);
        }
    }

    private static Errors errorOf(KafkaFuture<?> result) {
        return result.toCompletionStage()
                .handle((value, failure) -> failure == null ? Errors.NONE : Errors.forException(failure))
                .toCompletableFuture()
                .join();
    }

    @Override
    public void close() {
        traffic.close();
        replicas.close();
    }
}
