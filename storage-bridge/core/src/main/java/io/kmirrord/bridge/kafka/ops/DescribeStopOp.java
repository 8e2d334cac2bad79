// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Serves DESCRIBE_STOP (decision 0015). It changes nothing, and reveals no record of an open partition. Thread-safe. */
final class DescribeStopOp {
    /** Applications also write "unlimited" as a large number, such as {@link Long#MAX_VALUE}. */
    private static final long UNLIMITED_MS = TimeUnit.DAYS.toMillis(5 * 365);

    private final BrokerNode node;
    private final Replicas replicas;

    DescribeStopOp(BrokerNode node, Replicas replicas) {
        this.node = node;
        this.replicas = replicas;
    }

    Response.StopFacts describe(Request.DescribeStop request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        if (replica.fence() == null) {
            replica.checkMirrored();
        }
        TopicImage topic = node.fences()
                .topics()
                .getTopic(TopicRules.uuid(request.partition().topicId()));
        int partitions = topic == null ? 0 : topic.partitions().size();
        synchronized (replica.slot()) {
            Lock lock = replica.readLock();
            lock.lock();
            try {
                replica.checkLeads(request.leaderEpoch());
                UnifiedLog log = replica.log();
                long end = log.logEndOffset();
                boolean replicated = !replica.partition().isUnderMinIsr()
                        && replica.lagging().awaited().isEmpty()
                        && allEndAt(replica.followers(), end);
                return new Response.StopFacts(
                        log.logStartOffset(),
                        end,
                        isStateLog(
                                partitions, log.config().compact, log.config().retentionMs, log.config().retentionSize),
                        replicated,
                        isControlAt(replica, log, request.lmo()),
                        MarkSearch.from(replica, log, request.lmo()));
            } catch (IOException e) {
                throw Failures.toRefusal(request, e);
            } finally {
                lock.unlock();
            }
        }
    }

    static boolean isStateLog(int partitions, boolean compacted, long retentionMs, long retentionBytes) {
        return partitions == 1
                && (compacted || (retentionBytes < 0 && (retentionMs < 0 || retentionMs >= UNLIMITED_MS)));
    }

    /** The high watermark does not prove this: a former leader stays in the ISR before it has truncated its longer log. */
    static boolean allEndAt(List<CutBarrier.Seen> followers, long end) {
        return followers.stream().allMatch(follower -> !follower.inSync() || follower.fetchOffset() == end);
    }

    private static boolean isControlAt(Replica replica, UnifiedLog log, long offset)
            throws BridgeException, IOException {
        if (offset < log.logStartOffset() || offset >= log.logEndOffset()) {
            return false;
        }
        TierGuard.checkLocal(replica, log, offset);
        ByteBuffer batch = replica.line().read(log, offset, 1);
        return batch.remaining() >= BatchScan.HEADER_BYTES
                && batch.getLong(batch.position()) == offset
                && (batch.getShort(batch.position() + ControlBatch.ATTRIBUTES_OFFSET) & ControlBatch.ATTRIBUTE_CONTROL)
                        != 0;
    }
}
