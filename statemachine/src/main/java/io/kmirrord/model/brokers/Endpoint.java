// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One way for clients to connect to a broker. Immutable.
 *
 * @param listener in lower case, as in the keys that override a config for it
 * @param protocol the security protocol, such as SASL_SSL
 * @param mechanism the SASL mechanism; empty without SASL
 */
record Endpoint(String listener, String protocol, String mechanism) {
    static final String LISTENERS = "listeners";
    static final String PROTOCOLS = "listener.security.protocol.map";
    static final String MECHANISMS = "sasl.enabled.mechanisms";
    static final String CLIENT_AUTH = "ssl.client.auth";
    static final String OVERRIDE = "listener.name.";

    /** Returns the endpoints of a broker, without those of controllers. */
    static List<Endpoint> of(Map<String, BrokerConfig> broker) {
        Map<String, String> protocols = new HashMap<>();
        for (String entry : list(broker, PROTOCOLS)) {
            String[] parts = entry.split(":", 2);
            protocols.put(name(entry), parts[parts.length - 1].strip().toUpperCase(Locale.ROOT));
        }
        List<String> ofControllers = Stream.of("controller.listener.names", "control.plane.listener.name")
                .flatMap(key -> list(broker, key).stream())
                .map(Endpoint::name)
                .toList();
        List<Endpoint> endpoints = new ArrayList<>();
        for (String address : list(broker, LISTENERS)) {
            String name = name(address);
            if (!ofControllers.contains(name)) {
                Endpoint plain = new Endpoint(name, protocols.getOrDefault(name, name.toUpperCase(Locale.ROOT)), "");
                List<String> mechanisms =
                        plain.hasSasl() ? list(broker, plain.property(broker, MECHANISMS)) : List.of("");
                mechanisms.forEach(mechanism -> endpoints.add(plain.with(mechanism)));
            }
        }
        return endpoints;
    }

    private static String name(String entry) {
        return entry.split(":", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    private static List<String> list(Map<String, BrokerConfig> broker, String key) {
        BrokerConfig config = broker.get(key);
        return config == null ? List.of() : Direction.elements(config.value());
    }

    Endpoint with(String otherMechanism) {
        return new Endpoint(listener, protocol, otherMechanism);
    }

    boolean hasSasl() {
        return protocol.startsWith("SASL_");
    }

    boolean hasTls() {
        return protocol.endsWith("SSL");
    }

    /** Orders endpoints by how much they demand of a client: nothing, TLS or SASL, both, or a certificate. */
    int strength(Map<String, BrokerConfig> broker) {
        BrokerConfig clientAuth = broker.get(property(broker, CLIENT_AUTH));
        if (hasTls() && clientAuth != null && clientAuth.value().strip().equalsIgnoreCase("required")) {
            return 3;
        }
        return (hasTls() ? 1 : 0) + (hasSasl() ? 1 : 0);
    }

    /** Returns the prefix of this listener's overrides. */
    String prefix() {
        return OVERRIDE + listener + ".";
    }

    /** Returns the property that determines a config for this endpoint: the most specific override, or else the key itself. */
    String property(Map<String, BrokerConfig> broker, String key) {
        String ofMechanism = prefix() + mechanism.toLowerCase(Locale.ROOT) + "." + key;
        if (broker.containsKey(ofMechanism)) {
            return ofMechanism;
        }
        // Kafka ignores the broker-wide ssl.client.auth on SASL_SSL listeners.
        return broker.containsKey(prefix() + key) || (hasSasl() && key.equals(CLIENT_AUTH)) ? prefix() + key : key;
    }
}
