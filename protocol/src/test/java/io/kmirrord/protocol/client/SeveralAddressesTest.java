// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.net.NettyResources;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;

final class SeveralAddressesTest {
    /** The broker's first connection stands for a load balancer without a backend. */
    @Test
    void addressesThatRejectOrCloseTheConnectionAreSkippedInOneAttempt() throws Exception {
        InetAddress live = InetAddress.getLoopbackAddress();
        List<InetAddress> addresses = List.of(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), live, live);
        AtomicBoolean closed = new AtomicBoolean();
        try (FakeBroker broker = new FakeBroker();
                NettyResources resources = NettyResources.start(1, 1 << 20)) {
            broker.script(request -> {
                if (closed.compareAndSet(false, true)) {
                    request.disconnect();
                } else {
                    broker.ordinary(request);
                }
            });
            WireConfig usual =
                    WireConfig.of(List.of(new Endpoint("west", broker.address().port())), "test", new Random(1));
            // A second attempt would come after the timeout of the test.
            WireConfig config = new WireConfig(
                    usual.bootstrap(),
                    usual.clientId(),
                    usual.addressMap(),
                    usual.connectTimeout(),
                    usual.requestTimeout(),
                    usual.apiTimeout(),
                    new Backoff(Duration.ofMinutes(5), Duration.ofMinutes(5)),
                    usual.idleTimeout(),
                    usual.maxFrameBytes(),
                    usual.security(),
                    host -> addresses,
                    usual.random(),
                    usual.clusterId());
            try (WireClient client = NettyWireClient.create(config, resources)) {
                client.metadata(TopicSelection.none()).get(20, TimeUnit.SECONDS);
            }
            assertThat(broker.received(ApiMessageType.METADATA)).isNotEmpty();
        }
    }
}
