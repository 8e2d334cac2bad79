// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.threads.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the meaning of the WATCH stream. */
final class NodeWatchTest {
    private static final TopicIdPartition A0 = new TopicIdPartition(new UUID(1, 1), 0);
    private static final TopicIdPartition A1 = new TopicIdPartition(new UUID(1, 1), 1);
    private static final TopicIdPartition B0 = new TopicIdPartition(new UUID(2, 2), 0);

    private final EventQueue queue = new EventQueue("kmirrord-shard-0");
    private final List<LocalLeadership> reported = new ArrayList<>();
    private final NodeWatch watch = new NodeWatch(queue, reported::addAll);

    @AfterEach
    void close() {
        queue.close();
    }

    private static Response.LocalReplica replica(TopicIdPartition partition, String topic, boolean leader, int epoch) {
        return new Response.LocalReplica(partition, topic, leader, epoch, 2);
    }

    private void update(boolean snapshot, Response.LocalReplica... changed) {
        watch.onUpdate(new Response.WatchUpdate(snapshot, 1, -1, List.of(changed), List.of()));
    }

    private List<LocalLeadership> reported() {
        CompletableFuture<List<LocalLeadership>> all = new CompletableFuture<>();
        queue.post(() -> {
            all.complete(List.copyOf(reported));
            reported.clear();
        });
        return all.join();
    }

    @Test
    void reportsLeadershipsOnce() {
        update(true, replica(A0, "a", true, 5), replica(A1, "a", false, 5), replica(B0, "b", true, 5));
        assertThat(reported())
                .containsExactlyInAnyOrder(new LocalLeadership(A0, "a", 5), new LocalLeadership(B0, "b", 5));
        update(false, replica(A0, "a", true, 5));
        assertThat(reported()).isEmpty();
        update(false, replica(A0, "a", true, 6), replica(A1, "a", true, 6));
        assertThat(reported())
                .containsExactlyInAnyOrder(new LocalLeadership(A0, "a", 6), new LocalLeadership(A1, "a", 6));
        update(false, replica(A0, "a", false, 7));
        assertThat(reported()).containsExactly(new LocalLeadership(A0, "a", LocalLeadership.NOT_LED));
    }

    @Test
    void aSnapshotRemovesThePartitionsThatItOmits() {
        update(true, replica(A0, "a", true, 5), replica(A1, "a", true, 5));
        reported();
        update(true, replica(A1, "a", true, 5));
        assertThat(reported()).containsExactly(new LocalLeadership(A0, "a", LocalLeadership.NOT_LED));
    }

    @Test
    void aLostConnectionIsTheLossOfEveryLeadership() {
        update(true, replica(A0, "a", true, 5));
        assertThat(reported()).containsExactly(new LocalLeadership(A0, "a", 5));
        watch.onDisconnected();
        assertThat(reported()).containsExactly(new LocalLeadership(A0, "a", LocalLeadership.NOT_LED));
        update(true, replica(A0, "a", true, 5));
        assertThat(reported()).containsExactly(new LocalLeadership(A0, "a", 5));
    }
}
