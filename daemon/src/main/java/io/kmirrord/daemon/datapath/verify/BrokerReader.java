// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads from one broker as a consumer does, one partition after the other, leader or follower: brokers serve consumers from any replica
 * since Kafka 2.4. For one caller at a time.
 */
final class BrokerReader implements AutoCloseable {
    private final String name;
    private final FetchSession session;

    /** Returns the end of the message for a topic that the broker denies. */
    private final UnaryOperator<String> advice;

    private @Nullable TopicIdPartition present;
    /** The last reported value, because a session omits unchanged partitions. */
    private volatile long logStart = -1;

    private volatile long highWatermark = -1;

    /**
     * Connects with the first read.
     *
     * @param name of the broker, for messages
     * @param session with it, closed with this
     */
    BrokerReader(String name, FetchSession session, UnaryOperator<String> advice) {
        this.advice = advice;
        this.name = name;
        this.session = session;
    }

    /** Returns the reader of a partition; the one before must not be used any more. */
    ReplicaReader of(TopicIdPartition partition) {
        return (offset, maxBytes) -> read(partition, offset, maxBytes);
    }

    private CompletableFuture<LogPart> read(TopicIdPartition partition, long offset, int maxBytes) {
        TopicIdPartition before = present;
        present = partition;
        if (!partition.equals(before)) {
            logStart = -1;
            highWatermark = -1;
        }
        return session.fetchUnthrottled(
                        List.of(new FetchPosition(partition, offset, -1, -1, maxBytes)),
                        before == null ? List.of() : List.of(before))
                .thenApply(result -> part(result, partition));
    }

    private LogPart part(FetchResult result, TopicIdPartition partition) {
        try (result) {
            for (FetchedPartition answer : result.partitions()) {
                if (answer.position().partition().equals(partition)) {
                    return part(answer);
                }
            }
            return nothing("");
        }
    }

    private LogPart part(FetchedPartition answer) {
        Errors error = answer.error();
        if (error == Errors.CORRUPT_MESSAGE || error == Errors.UNKNOWN_SERVER_ERROR) {
            return nothing("damaged: the broker returned " + error);
        }
        if (error != Errors.NONE) {
            throw WireException.found(
                    error,
                    name + " returned " + error
                            + (error == Errors.TOPIC_AUTHORIZATION_FAILED
                                    ? advice.apply(answer.position().partition().topic())
                                    : ""));
        }
        logStart = answer.logStartOffset();
        highWatermark = answer.highWatermark();
        return copy(answer);
    }

    /** Copies a response, so that the memory shared with replication is released immediately. */
    static LogPart copy(FetchedPartition answer) {
        ByteBuf records = answer.records();
        byte[] bytes = new byte[records.readableBytes()];
        if (bytes.length > 0) {
            // The buffer of a response without records has already been released.
            records.getBytes(records.readerIndex(), bytes);
        }
        return new LogPart(ByteBuffer.wrap(bytes), answer.logStartOffset(), answer.highWatermark(), "");
    }

    private LogPart nothing(String damage) {
        return new LogPart(ByteBuffer.allocate(0), logStart, highWatermark, damage);
    }

    @Override
    public void close() {
        session.close();
    }
}
