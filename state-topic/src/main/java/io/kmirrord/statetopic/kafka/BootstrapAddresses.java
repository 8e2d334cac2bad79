// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientDnsLookup;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/** Reads {@code bootstrap.servers} as Kafka's clients do, for our own connections. Stateless. */
public final class BootstrapAddresses {
    private BootstrapAddresses() {}

    /**
     * Returns the entries as {@code host:port}, without listener names. If {@code client.dns.lookup} says so, a name is replaced by the
     * canonical names of its addresses, which TLS and Kerberos then verify; that blocks. An entry that is invalid or does not resolve is
     * kept, so that the caller reports it.
     */
    public static List<String> of(Map<String, Object> properties) {
        boolean canonical = ClientDnsLookup.RESOLVE_CANONICAL_BOOTSTRAP_SERVERS_ONLY
                .toString()
                .equalsIgnoreCase(String.valueOf(properties.get(CommonClientConfigs.CLIENT_DNS_LOOKUP_CONFIG))
                        .strip());
        return Stream.of(String.valueOf(properties.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG))
                        .split(",", -1))
                .map(entry -> entry.strip().replaceFirst("^[^:]*://", ""))
                .filter(entry -> !entry.isEmpty())
                .flatMap(entry -> canonical ? canonical(entry) : Stream.of(entry))
                .distinct()
                .toList();
    }

    private static Stream<String> canonical(String entry) {
        try {
            List<InetSocketAddress> addresses = ClientUtils.parseAndValidateAddresses(
                    List.of(entry), ClientDnsLookup.RESOLVE_CANONICAL_BOOTSTRAP_SERVERS_ONLY);
            return addresses.stream().map(address -> Utils.formatAddress(address.getHostString(), address.getPort()));
        } catch (ConfigException e) {
            return Stream.of(entry);
        }
    }
}
