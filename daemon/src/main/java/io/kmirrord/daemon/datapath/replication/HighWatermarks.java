// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.source.ChunkedDescribe;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.EventQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Requests the high watermarks that no append response will bring, in one request for all waiting partitions. A request costs the
 * broker about as much as an append, so only those that something waits for are requested without a call of {@link #poll}. One
 * request at a time. Confined to the shard's queue.
 */
final class HighWatermarks {
    private static final int MAX_PARTITIONS = 500;
    private static final Duration SOON = Duration.ofMillis(100);

    private final EventQueue queue;
    private final BridgeClient bridge;
    private final LimitedTopics limited;
    private final CpuShare share = new CpuShare();

    /** In the order of their turns. */
    private final Set<CopyRunner> waiting = new LinkedHashSet<>();

    private CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);
    private boolean scheduled;

    HighWatermarks(EventQueue queue, BridgeClient bridge, LimitedTopics limited) {
        this.queue = queue;
        this.bridge = bridge;
        this.limited = limited;
    }

    private record Requested(CopyRunner runner, long attempt) {}

    /** Adds a partition that {@linkplain Progress#wantsHighWatermark wants} its high watermark. */
    void add(CopyRunner runner, Progress progress) {
        waiting.add(runner);
        if (!progress.fetching() || limited.contains(runner.target().partition().topicId())) {
            pollSoon();
        }
    }

    void remove(CopyRunner runner) {
        waiting.remove(runner);
    }

    private void pollSoon() {
        if (!scheduled) {
            scheduled = true;
            queue.schedule(this::pollAsScheduled, share.pause(SOON));
        }
    }

    private void pollAsScheduled() {
        scheduled = false;
        if (reported.isDone()) {
            share.run(this::poll);
        } else {
            pollSoon();
        }
    }

    /** Requests the high watermarks of the next waiting partitions, unless a request is in flight. */
    void poll() {
        if (!reported.isDone()) {
            return;
        }
        waiting.removeIf(runner -> {
            Progress progress = runner.progress();
            return progress == null || !progress.wantsHighWatermark();
        });
        if (waiting.size() > MAX_PARTITIONS) {
            pollSoon();
        }
        Map<TopicIdPartition, Requested> requested = new HashMap<>();
        for (CopyRunner runner : waiting.stream().limit(MAX_PARTITIONS).toList()) {
            requested.put(runner.target().partition(), new Requested(runner, runner.attempt()));
            waiting.remove(runner);
            waiting.add(runner);
        }
        if (!requested.isEmpty()) {
            send(requested);
        }
    }

    /** Returns a future that completes when the last request has ended in any way. */
    CompletableFuture<Void> reported() {
        return reported;
    }

    private void send(Map<TopicIdPartition, Requested> requested) {
        reported = new CompletableFuture<>();
        queue.then(ChunkedDescribe.withoutEpochs(bridge, List.copyOf(requested.keySet())), (description, problem) -> {
            try {
                // Without a response, the next poll retries, and WATCH reports a lost connection.
                if (description != null) {
                    report(description, requested);
                }
            } finally {
                reported.complete(null);
            }
        });
    }

    private static void report(Response.Description description, Map<TopicIdPartition, Requested> requested) {
        for (Response.PartitionDescription partition : description.partitions()) {
            Requested who = requested.get(partition.partition());
            // Under a later leader, the high watermark may cover the local writes that follow a failover.
            if (who != null && partition.leaderEpoch() <= who.runner().target().leaderEpoch()) {
                who.runner().handle(new CopyEvent.HighWatermark(who.attempt(), partition.highWatermark()));
            }
        }
    }
}
