// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Serves ENSURE_EPOCH. It rewrites a partition's record with a higher leader epoch and the next partition epoch, because brokers skip a
 * record whose partition epoch has not increased. It runs one rate-limited event at a time (hazards.md#metadata-overload). Calls that
 * arrive in the meantime share the next event, so that thousands of partitions that stop together do not each wait for a commit.
 * Thread-safe.
 */
final class EnsureEpochOp {
    private static final Set<Phase> ACCEPTED = EnumSet.of(Phase.PREPARING, Phase.MIRRORING, Phase.STOPPING);

    private final ControllerEvents events;
    private final ControllerMembers members;
    private final Pacer pacer;
    private final EpochCalls waiting = new EpochCalls();
    private final Object oneAtATime = new Object();

    EnsureEpochOp(ControllerEvents events, Pacer pacer) {
        this.events = events;
        this.members = events.members();
        this.pacer = pacer;
    }

    Response.Written ensure(Request.EnsureEpoch request) throws BridgeException {
        if (request.minEpochs().isEmpty()) {
            throw new BridgeException(ErrorCode.INVALID_REQUEST, "no partition is specified; accepted: one or more");
        }
        for (int epoch : request.minEpochs().values()) {
            EpochRules.checkValue(epoch);
        }
        long offset = -1;
        for (EpochCalls.Call call : waiting.add(request)) {
            synchronized (oneAtATime) {
                // Another thread may have written this call together with its own.
                while (!call.isDone()) {
                    write(waiting.next());
                }
            }
            offset = call.offset();
        }
        return new Response.Written(offset);
    }

    private void write(List<EpochCalls.Call> calls) {
        LockSupport.parkNanos(pacer.reserve(0, System.nanoTime()));
        AtomicInteger written = new AtomicInteger();
        try {
            long offset = events.write("EnsureEpoch", (controller, version) -> {
                List<ApiMessageAndVersion> records = new ArrayList<>();
                for (EpochCalls.Call call : calls) {
                    records.addAll(decide(controller, version, call));
                }
                written.set(records.size());
                return records;
            });
            calls.forEach(call -> call.committed(offset));
        } catch (Throwable e) {
            BridgeException refusal = Failures.toRefusal("EnsureEpoch", e);
            calls.forEach(call -> call.refuse(refusal));
        }
        // Counts the written records, not the requested ones, because most retried requests are already done.
        pacer.reserve(written.get(), System.nanoTime());
    }

    /** Returns the records of a call, or none if it is rejected, which does not affect the other calls. */
    private List<ApiMessageAndVersion> decide(
            QuorumController controller, MetadataVersion version, EpochCalls.Call call) {
        try {
            return decide(controller, version, call.request(), call.minEpochs());
        } catch (Throwable e) {
            call.refuse(Failures.toRefusal("EnsureEpoch", e));
            return List.of();
        }
    }

    /** Returns the records that raise the epochs. On the controller's event thread. */
    List<ApiMessageAndVersion> decide(
            QuorumController controller,
            MetadataVersion version,
            Request.EnsureEpoch request,
            Map<Integer, Integer> minEpochs)
            throws BridgeException {
        Uuid id = TopicRules.uuid(request.topicId());
        ControllerMembers.TopicState topic = members.topic(controller, id);
        if (topic == null) {
            throw TopicRules.unknownTopic(request.topicId());
        }
        Fence fence = FenceRecords.read(members, controller, request.topicId());
        ImageWriterOptions options = new ImageWriterOptions.Builder(version)
                .setEligibleLeaderReplicasEnabled(members.elrEnabled(controller))
                .build();
        List<ApiMessageAndVersion> records = new ArrayList<>();
        int highest = -1;
        for (Map.Entry<Integer, Integer> wanted : minEpochs.entrySet()) {
            int partition = wanted.getKey();
            TopicRules.checkPhase(fence, request.ref(), topic.name(), partition, ACCEPTED);
            PartitionRegistration present = members.partition(controller, id, partition);
            if (present == null) {
                throw new BridgeException(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic '" + topic.name() + "' has no partition " + partition + "; it has "
                                + topic.partitions());
            }
            if (present.leaderEpoch >= wanted.getValue()) {
                continue;
            }
            EpochRules.checkRaise(partition, present.leaderEpoch, wanted.getValue());
            ApiMessageAndVersion record = present.toRecord(id, partition, options);
            ((PartitionRecord) record.message())
                    .setLeaderEpoch(wanted.getValue())
                    .setPartitionEpoch(present.partitionEpoch + 1);
            records.add(record);
            highest = Math.max(highest, wanted.getValue());
        }
        UsedEpochs.record(members, controller, request.topicId(), highest, records);
        return records;
    }
}
