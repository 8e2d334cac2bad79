// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.rpo.Limit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the response to a produce request until the destination has confirmed its partitions with a limit of 0. No thread
 * waits. It is built on the request's thread; any thread may then call {@link #send}.
 */
public final class DelayedResponse {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.gate");
    private static final String UNCONFIRMED =
            "the topic has an RPO limit of 0, and its mirror has not confirmed the batch; retry. If this continues, run `mirrorctl list` on both clusters";

    /** Kafka appends records without a transaction on the thread that received them. */
    private static final ThreadLocal<Set<Object>> ANNOUNCED =
            ThreadLocal.withInitial(() -> Collections.newSetFromMap(new IdentityHashMap<>()));

    private record Awaited(Admission admission, IntSupplier leaderEpoch) {}

    private final RpoGate gate;
    private final Map<TopicIdPartition, Awaited> awaited = new HashMap<>();

    public DelayedResponse(RpoGate gate) {
        this.gate = gate;
    }

    /** Makes the response wait for a partition. {@code leaderEpoch} is read now, and again after the append. */
    public void add(TopicIdPartition partition, Uuid topicId, IntSupplier leaderEpoch) {
        Admission admission = gate.admission(topicId, partition.partition(), leaderEpoch.getAsInt());
        if (admission != null) {
            awaited.put(partition, new Awaited(admission, leaderEpoch));
        }
    }

    public boolean isEmpty() {
        return awaited.isEmpty();
    }

    /** Permits this thread to append the records of the added partitions. Call it last, once {@link #send} is certain to get the response. */
    public void announce(Map<TopicIdPartition, Object> records) {
        Set<Object> announced = ANNOUNCED.get();
        announced.clear();
        awaited.keySet().stream().filter(records::containsKey).map(records::get).forEach(announced::add);
    }

    /** Returns, once, whether the response for records is delayed. It is not if they arrived before the limit, or if a hook failed. */
    public static boolean covers(Object records) {
        return ANNOUNCED.get().remove(records);
    }

    /** Passes Kafka's response on, possibly on another thread. A success that is not confirmed becomes a retriable error. */
    public void send(
            Map<TopicIdPartition, PartitionResponse> responses,
            Consumer<Map<TopicIdPartition, PartitionResponse>> sender) {
        Map<TopicIdPartition, PartitionResponse> checked = new ConcurrentHashMap<>(responses);
        List<CompletableFuture<?>> waits = new ArrayList<>();
        responses.forEach((partition, response) -> {
            Awaited one = awaited.get(partition);
            if (one != null && response.error == Errors.NONE) {
                checked.put(partition, new PartitionResponse(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, UNCONFIRMED));
                // As a stage, so that an exception cannot lose the response for the other partitions.
                waits.add(CompletableFuture.completedFuture(response.baseOffset)
                        .thenCompose(baseOffset -> confirmation(one, baseOffset))
                        .thenAccept(confirmed -> {
                            if (confirmed) {
                                checked.put(partition, response);
                            }
                        }));
            }
        });
        CompletableFuture<Void> unused = CompletableFuture.allOf(waits.toArray(CompletableFuture<?>[]::new))
                .whenComplete((nothing, problem) -> sender.accept(checked))
                .exceptionally(problem -> {
                    LOG.error("failed to acknowledge a write to {}, with an RPO limit of 0", awaited.keySet(), problem);
                    return null;
                });
    }

    private static CompletableFuture<Boolean> confirmation(Awaited one, long baseOffset) {
        if (baseOffset < 0 || one.leaderEpoch().getAsInt() != one.admission().leaderEpoch()) {
            return CompletableFuture.completedFuture(false);
        }
        return one.admission().isReleased()
                ? CompletableFuture.completedFuture(true)
                : one.admission().confirmed().await(baseOffset, Limit.windowMs(0));
    }
}
