// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.partition.NodeWatch;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.net.NettyResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class DaemonStatusTest {
    @Test
    void unreadableStateTopicRecordsAreReported() {
        try (NettyResources network = NettyResources.start(1, 1 << 20)) {
            DaemonStatus status = new DaemonStatus(
                    1 << 20, new FetchPace(System::nanoTime, (task, delay) -> {}), network, Optional.empty());
            FakeStateTopic topic = new FakeStateTopic();
            assertThat(stateTopic(status)).isEqualTo(new DaemonSnapshot.StateTopicHealth(false, "not opened yet", 0));
            status.running(
                    topic,
                    () -> CompletableFuture.completedFuture(List.of()),
                    () -> CompletableFuture.completedFuture(List.of()),
                    Map::of);
            topic.putUnreadable();
            topic.putUnreadable();
            assertThat(stateTopic(status)).isEqualTo(new DaemonSnapshot.StateTopicHealth(true, "", 2));
        }
    }

    /** Otherwise every new cluster, whose state topic the first mirror creates, would seem to run without the bridge. */
    @Test
    void theBridgeCountsAsConnectedFromItsFirstResponse() {
        try (NettyResources network = NettyResources.start(1, 1 << 20);
                EventQueue queue = new EventQueue("test")) {
            DaemonStatus status = new DaemonStatus(
                    1 << 20, new FetchPace(System::nanoTime, (task, delay) -> {}), network, Optional.empty());
            assertThat(bridge(status))
                    .isEqualTo(
                            new DaemonSnapshot.BridgeHealth(false, false, "the storage bridge has not responded yet"));
            status.greeted(new Response.Hello(1, "1", "4.4.0", "cluster", 1, Set.of(), "4.4", List.of(), true, true));
            assertThat(bridge(status)).isEqualTo(new DaemonSnapshot.BridgeHealth(true, true, ""));
            status.watching(new NodeWatch(queue, changed -> {}));
            assertThat(bridge(status))
                    .isEqualTo(new DaemonSnapshot.BridgeHealth(false, true, "the connection was lost"));
        }
    }

    private static DaemonSnapshot.BridgeHealth bridge(DaemonStatus status) {
        return status.snapshot().toCompletableFuture().join().bridge();
    }

    private static DaemonSnapshot.StateTopicHealth stateTopic(DaemonStatus status) {
        return status.snapshot().toCompletableFuture().join().stateTopic();
    }
}
