// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An address map for Kafka's clients, which {@link RoutedClients} takes from their properties. Thread-safe.
 */
public final class Routes {
    /** Its value is an object, so no properties file can set it. */
    private static final String PROPERTY = "kmirrord.routes";

    private final Map<InetSocketAddress, InetSocketAddress> reachable;
    private final Map<InetSocketAddress, Integer> attempts = new ConcurrentHashMap<>();

    private Routes(Map<InetSocketAddress, InetSocketAddress> reachable) {
        this.reachable = Map.copyOf(reachable);
    }

    /**
     * Returns the client properties that apply a map; none for an empty one.
     *
     * @param reachable by advertised address; all are unresolved
     */
    public static Map<String, Object> properties(Map<InetSocketAddress, InetSocketAddress> reachable) {
        return reachable.isEmpty() ? Map.of() : Map.of(PROPERTY, new Routes(reachable));
    }

    /** Returns the map in client properties. */
    public static Optional<Routes> in(Map<String, Object> properties) {
        return properties.get(PROPERTY) instanceof Routes routes ? Optional.of(routes) : Optional.empty();
    }

    /**
     * Returns where to connect, under the advertised name, which TLS and Kerberos verify. Successive calls take a host's addresses
     * of the preferred family in turn. Blocks for the lookup.
     */
    InetSocketAddress resolve(String host, int port) throws UnknownHostException {
        InetSocketAddress advertised = InetSocketAddress.createUnresolved(host, port);
        InetSocketAddress target = reachable.getOrDefault(advertised, advertised);
        InetAddress[] all = InetAddress.getAllByName(target.getHostString());
        List<InetAddress> preferred =
                Stream.of(all).filter(all[0].getClass()::isInstance).toList();
        InetAddress next =
                preferred.get(Math.floorMod(attempts.merge(advertised, 1, Integer::sum) - 1, preferred.size()));
        return new InetSocketAddress(InetAddress.getByAddress(host, next.getAddress()), target.getPort());
    }
}
