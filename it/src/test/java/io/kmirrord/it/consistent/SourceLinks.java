// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The network between the daemons and each broker of a source. Thread-safe. */
record SourceLinks(KafkaCluster source, List<FaultLink> links) implements AutoCloseable {
    static SourceLinks open(KafkaCluster source, Duration roundTrip) {
        List<FaultLink> links = source.brokers().stream()
                .map(broker -> FaultLink.open(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), broker.plan().port())))
                .toList();
        links.forEach(link -> link.change(good -> good.withDelay(roundTrip.dividedBy(2))));
        return new SourceLinks(source, links);
    }

    /** Returns the settings of a mirror that uses these links. */
    Map<String, String> settings() {
        return Map.of(
                "source.bootstrap.servers",
                links.stream().map(SourceLinks::address).collect(Collectors.joining(",")),
                "source.address.map",
                IntStream.range(0, links.size())
                        .mapToObj(at -> source.brokers().get(at).address() + "=" + address(links.get(at)))
                        .collect(Collectors.joining(",")));
    }

    private static String address(FaultLink link) {
        return "127.0.0.1:" + link.address().getPort();
    }

    /** Limits each connection. */
    void slowDown(long bytesPerSecond) {
        links.forEach(link -> link.change(now -> now.withBytesPerSecond(bytesPerSecond)));
    }

    void cutLast() {
        cut(links.get(links.size() - 1));
    }

    /** To the daemons, this is the loss of the source. */
    void cutAll() {
        links.forEach(SourceLinks::cut);
    }

    private static void cut(FaultLink link) {
        link.admit(FaultLink.Admission.RESET);
        link.reset();
    }

    @Override
    public void close() {
        links.forEach(FaultLink::close);
    }
}
