// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.source.ChunkedDescribe;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.DaemonRequest.WriteCheck;
import io.kmirrord.model.view.RecordValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Serves this node's {@link WriteCheck}s. It does not retry, because mirrorctl sends the next check to whichever broker leads by then.
 *
 * @param nowMs wall clock
 */
public record WriteChecks(BridgeClient bridge, LongSupplier nowMs) {
    /** Starts the thread, which ends with the dispatcher. Does not block. */
    public void start(NodeRequests requests) {
        requests.serve(
                WriteCheck.class,
                new TaskThread("kmirrord-writable", "check of stopped partitions"),
                "mirror {}: failed to report whether the stopped partitions are writable: {}",
                (view, key, request) -> () -> Optional.of(check(key.mirror(), request)));
    }

    private RecordValue.Outcome check(String mirror, WriteCheck request) {
        Map<TopicIdPartition, Long> ends = new HashMap<>();
        request.mirroredEnds()
                .forEach((topicId, partitions) -> partitions.forEach(
                        (partition, end) -> ends.put(new TopicIdPartition(topicId, partition), end)));
        try {
            BrokerState broker = new BrokerState(
                    Calls.await(() -> ChunkedDescribe.withoutEpochs(bridge, List.copyOf(ends.keySet()))),
                    Calls.await(() -> bridge.send(new Request.DescribeHolds(List.of()), Response.Holds.class))
                            .holds(),
                    Calls.await(() -> bridge.send(new Request.DescribeRpoLimits(), Response.RpoLimits.class))
                            .topics());
            return new RecordValue.Outcome(
                    true,
                    "checked " + Plural.of(ends.size(), "partition"),
                    request.nodeId(),
                    nowMs.getAsLong(),
                    broker.closed(mirror, ends).details());
        } catch (NoAnswerException e) {
            return new RecordValue.Outcome(
                    false, String.valueOf(e.getMessage()), request.nodeId(), nowMs.getAsLong(), Map.of());
        }
    }
}
