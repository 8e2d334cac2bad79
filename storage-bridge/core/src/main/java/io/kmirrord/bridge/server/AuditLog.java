// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.hold.MovedList;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one line to the broker's log (logger {@value #LOGGER}) per operation that changes something, and per user, partition and minute in
 * which records are read. LIMIT_CLEANER has one per user, topic and minute. APPEND has none, because the BEGIN that permits it is logged.
 * Thread-safe.
 */
final class AuditLog {
    static final String LOGGER = "io.kmirrord.bridge.audit";
    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
    private static final long READS_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_READS = 10_000;

    private final Consumer<String> sink;
    /** When a line about reads was last written; the oldest are forgotten, and their next read gets a line again. */
    private final Map<Reading, Long> reads = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Reading, Long> eldest) {
            return size() > MAX_READS;
        }
    };

    private record Reading(String user, UUID topicId, int partition) {}

    AuditLog(Consumer<String> sink) {
        this.sink = sink;
    }

    /** Returns an audit log that writes to the broker's log. */
    static AuditLog inBrokerLog() {
        return new AuditLog(LOG::info);
    }

    static boolean covers(Request request) {
        return !(request instanceof Request.Hello
                || request instanceof Request.Watch
                || request instanceof Request.Describe
                || request instanceof Request.DescribeHolds
                || request instanceof Request.DescribeMove
                || request instanceof Request.DescribeBridge
                || request instanceof Request.DescribeAllowedTopics
                || request instanceof Request.DescribeFrameLimit
                || request instanceof Request.DescribeStop
                || request instanceof Request.DescribeRpoLimits
                || (request instanceof Request.PutRpoTimes times
                        && times.topics().isEmpty())
                || request instanceof Request.DescribeCleanerLimits
                || request instanceof Request.Append
                || request instanceof Request.Await
                || request instanceof Request.EndOffsetForEpoch
                || request instanceof Request.CheckControllers
                || request instanceof Request.DescribeLight
                || request instanceof Request.CheckTruncations
                || request instanceof Request.ValidateTopic
                || request instanceof Request.ProduceTimes);
    }

    /** Returns whether a request gets a line now. */
    boolean isDue(String user, Request request, long nowNs) {
        Reading reading;
        if (request instanceof Request.Read read) {
            reading = new Reading(
                    user, read.partition().topicId(), read.partition().partition());
        } else if (request instanceof Request.LimitCleaner limit) {
            // Repeated for every topic as long as the mirror runs.
            reading = new Reading(user, limit.topicId(), -1);
        } else {
            return covers(request);
        }
        synchronized (reads) {
            Long last = reads.get(reading);
            if (last != null && nowNs - last < READS_NS) {
                return false;
            }
            reads.remove(reading); // to come last in the order
            reads.put(reading, nowNs);
            // Ends at the new entry, at the latest.
            for (Iterator<Long> oldest = reads.values().iterator(); nowNs - oldest.next() >= READS_NS; ) {
                oldest.remove();
            }
            return true;
        }
    }

    /** Returns the id of the topic that a request is about; null if the request has the topic's name, or no topic. */
    static @Nullable UUID topicOf(Request request) {
        TopicIdPartition partition = request instanceof Request.Read read ? read.partition() : request.orderedBy();
        if (partition != null) {
            return partition.topicId();
        } else if (request instanceof Request.PutFence put) {
            return put.topicId();
        } else if (request instanceof Request.AdvanceFence advance) {
            return advance.topicId();
        } else if (request instanceof Request.LimitCleaner limit) {
            return limit.topicId();
        } else if (request instanceof Request.ReleaseCleaner release) {
            return release.topicId();
        } else if (request instanceof Request.HoldCompaction hold) {
            return hold.topicId();
        }
        return request instanceof Request.EnsureEpoch ensure ? ensure.topicId() : null;
    }

    void write(String user, String client, String topic, Request request, String outcome, long tookMs) {
        sink.accept(line(user, client, topic, request, outcome, tookMs));
    }

    /** Returns the line. Control characters in the client's input are replaced, so that the client cannot forge a line. */
    static String line(String user, String client, String topic, Request request, String outcome, long tookMs) {
        return "op=" + Frames.nameOf(request)
                + " user=" + LogText.clean(user)
                + " client=\"" + LogText.clean(client).replace('"', '\'') + "\""
                + " topic=" + LogText.clean(topic)
                + decisive(request)
                + " request=" + LogText.clean(request.toString())
                + " outcome=\"" + LogText.clean(outcome).replace('"', '\'') + "\""
                + " took_ms=" + tookMs;
    }

    /** Returns the fields that follow a long list in a request, and would be lost when its text is shortened. */
    private static String decisive(Request request) {
        if (request instanceof Request.PutHold put) {
            return " step=" + put.hold().step()
                    + " force=" + put.force()
                    + " hold=" + LogText.clean(put.hold().toText())
                    + " moved=" + LogText.clean(MovedList.toText(put.moved()), MovedList.MAX_TEXT)
                    + " topics=" + put.topicIds().size();
        } else if (request instanceof Request.AdvanceFence advance) {
            return " decide_stop=" + advance.decideStop();
        }
        return "";
    }
}
