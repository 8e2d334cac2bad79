// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.testkit.fault.Direction;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.process.Poll;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client behind a firewall that drops the packets of connections it does not know. */
final class FirewallTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Set<Direction> BOTH = Set.of(Direction.values());

    private final FakeBroker broker = new FakeBroker();
    private final FaultLink firewall = FaultLink.open(
            new InetSocketAddress(broker.address().host(), broker.address().port()));
    private final NettyResources resources = NettyResources.start(2, 20_000);
    private final WireConfig config = WireConfig.of(List.of(broker.address()), "test", new Random(1))
            .withAddressMap(AddressMap.parse(
                    broker.address() + "=127.0.0.1:" + firewall.address().getPort()));

    @AfterEach
    void close() {
        resources.close();
        firewall.close();
        broker.close();
    }

    /** Opens the bootstrap connection, and then the broker's. */
    private WireClient connected(WireConfig settings) {
        WireClient client = NettyWireClient.create(settings, resources);
        assertThat(client.metadata(TopicSelection.none())).succeedsWithin(LIMIT);
        assertThat(client.metadata(TopicSelection.none())).succeedsWithin(LIMIT);
        return client;
    }

    @Test
    void forgottenConnectionsCostOneTimeout() {
        try (WireClient client = connected(config.withTimeouts(LIMIT, Duration.ofSeconds(3), LIMIT))) {
            assertThat(firewall.connections()).hasSize(2);
            firewall.forget();
            assertThat(client.metadata(TopicSelection.none())).succeedsWithin(LIMIT);
            assertThat(client.timeouts()).isEqualTo(1);
        }
    }

    @Test
    void anIdleConnectionIsClosedBeforeAFirewallDropsIt() {
        assertThat(config.idleTimeout()).isLessThan(Duration.ofMinutes(3));
        try (WireClient client = connected(config.withIdleTimeout(Duration.ofSeconds(2)))) {
            assertThat(Poll.until(LIMIT, () -> firewall.connections().isEmpty()))
                    .isTrue();
            assertThat(client.metadata(TopicSelection.none())).succeedsWithin(LIMIT);
            assertThat(client.timeouts()).isZero();
        }
    }

    @Test
    void aProbeUsesANewConnectionAndFailsWithoutOne() {
        try (WireClient client = connected(config)) {
            firewall.forget();
            assertThat(client.probe()).succeedsWithin(LIMIT);
            firewall.admit(FaultLink.Admission.RESET);
            assertThatThrownBy(client.probe()::join).hasMessageContaining("no broker responded");
        }
    }

    @Test
    void aProbeIgnoresTheBootstrapAddressOnceBrokersAreKnown() {
        try (FakeBroker other = new FakeBroker()) {
            other.script(broker::ordinary);
            try (WireClient client = connected(WireConfig.of(List.of(other.address()), "test", new Random(1))
                    .withAddressMap(config.addressMap()))) {
                firewall.admit(FaultLink.Admission.RESET);
                assertThatThrownBy(client.probe()::join).hasMessageContaining("no broker responded");
            }
        }
    }

    @Test
    void aProbeDoesNotWaitForASilentBroker() {
        firewall.halfOpen(BOTH);
        try (FakeBroker other = new FakeBroker();
                WireClient client = NettyWireClient.create(
                        WireConfig.of(List.of(broker.address(), other.address()), "test", new Random(1))
                                .withAddressMap(config.addressMap()),
                        resources)) {
            // The order is random, so repeat until the silent one was tried.
            while (firewall.connections().isEmpty()) {
                assertThat(client.probe()).succeedsWithin(LIMIT);
            }
        }
    }
}
