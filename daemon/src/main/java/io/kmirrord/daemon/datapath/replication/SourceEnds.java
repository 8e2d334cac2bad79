// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.WireClient;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Requests the source's end offsets while fetches are slow, as on a busy link or under a quota, when it matters most to know the loss of a
 * failover. One request at a time, for all waiting partitions. Confined to the shard's queue.
 */
final class SourceEnds {
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final EventQueue queue;
    private final WireClient source;
    private boolean asking;

    SourceEnds(EventQueue queue, WireClient source) {
        this.queue = queue;
        this.source = source;
    }

    private record Requested(CopyRunner runner, long attempt) {}

    /** @param quiet how long a partition without new records may be silent */
    void poll(Collection<CopyRunner> runners, long nowNanos, Duration quiet) {
        if (asking) {
            return;
        }
        long patienceNanos = quiet.plus(PATIENCE).toNanos();
        Map<TopicPartition, Requested> requested = new HashMap<>();
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (CopyRunner runner : runners) {
            if (runner.progress() != null && nowNanos - runner.answeredNanos() > patienceNanos) {
                TopicPartition partition = new TopicPartition(
                        runner.target().topic(), runner.target().partition().partition());
                requested.put(partition, new Requested(runner, runner.attempt()));
                ends.put(partition, OffsetSpec.latest());
            }
        }
        if (requested.isEmpty()) {
            return;
        }
        asking = true;
        queue.then(source.listOffsets(ends), (answers, problem) -> {
            asking = false;
            // Without a response, the next poll retries. The fetches detect an unreachable source.
            if (answers != null) {
                requested.forEach((partition, who) -> report(who, answers.get(partition)));
            }
        });
    }

    private static void report(Requested who, @Nullable ListedOffset end) {
        Progress progress = who.runner().progress();
        if (end != null && end.error() == Errors.NONE && progress != null) {
            // A fetch may have reported a later end since. An old end must not make the partition count as caught up.
            long highWatermark = Math.max(end.offset(), progress.sourceHighWatermark());
            who.runner().handle(new CopyEvent.Fetched(who.attempt(), null, highWatermark, progress.sourceLogStart()));
        }
    }
}
