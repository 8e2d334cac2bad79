// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value on the source that clients can depend on. Immutable.
 *
 * @param endpoint the source's endpoint to which the value applies; null if it applies to the whole broker
 * @param source null if the source's Kafka version lacks the config
 */
record Requirement(
        ComparedKey key,
        @Nullable Endpoint endpoint,
        @Nullable BrokerConfig source) {
    /** Values that are in effect on a broker that does not report the config. */
    private static final Map<String, String> IMPLIED =
            Map.of(ComparedKeys.DECOMPRESSED_BYTES, "2147483639", Endpoint.CLIENT_AUTH, "none");

    /** Returns the requirements of one source broker. */
    static List<Requirement> of(Map<String, BrokerConfig> broker, Set<GroupFeature> used) {
        List<Endpoint> endpoints = Endpoint.of(broker);
        List<Requirement> found = new ArrayList<>();
        for (ComparedKey key :
                Stream.concat(ComparedKeys.ALL.stream(), unclassified(broker)).toList()) {
            Predicate<Endpoint> selected = key.endpoints();
            if (selected != null) {
                for (Endpoint endpoint : endpoints.stream().filter(selected).toList()) {
                    String property = endpoint.property(broker, key.name());
                    BrokerConfig value = key.name().equals(Endpoint.MECHANISMS)
                            ? explicit(endpoint.mechanism())
                            : config(broker, key, property);
                    found.add(new Requirement(key, endpoint, value));
                }
            } else if (key.group() == null || used.contains(key.group())) {
                found.add(new Requirement(key, null, config(broker, key, key.name())));
            }
        }
        Stream.of(GroupFeature.CONSUMER, GroupFeature.STREAMS)
                .filter(used::contains)
                .map(protocol -> explicit(protocol.name().toLowerCase(Locale.ROOT)))
                .forEach(value -> found.add(new Requirement(ComparedKeys.PROTOCOLS, null, value)));
        return found;
    }

    private static BrokerConfig explicit(String value) {
        return new BrokerConfig(value, false, BrokerConfig.Origin.FILE);
    }

    /** Returns null if the broker's Kafka version lacks the config, and implies no value. */
    static @Nullable BrokerConfig config(Map<String, BrokerConfig> broker, ComparedKey key, String property) {
        String implied = IMPLIED.get(key.name());
        return broker.containsKey(property) || implied == null
                ? broker.get(property)
                : new BrokerConfig(implied, false, BrokerConfig.Origin.DEFAULT);
    }

    /** Nothing is known about these keys, so any difference could harm. */
    private static Stream<ComparedKey> unclassified(Map<String, BrokerConfig> broker) {
        return broker.entrySet().stream()
                .filter(config -> config.getValue().isSet())
                .map(Map.Entry::getKey)
                .flatMap(property -> {
                    String[] listenerAndKey = property.startsWith(Endpoint.OVERRIDE)
                            ? property.substring(Endpoint.OVERRIDE.length()).split("[.]", 2)
                            : new String[0];
                    if (listenerAndKey.length < 2) {
                        return isClassified(property) ? Stream.empty() : Stream.of(unknown(property));
                    }
                    String key = listenerAndKey[1];
                    String withoutMechanism = key.substring(key.indexOf('.') + 1);
                    return isClassified(key) || isClassified(withoutMechanism)
                            ? Stream.empty()
                            : Stream.of(unknown(key)
                                    .onlyOn(endpoint -> endpoint.listener().equals(listenerAndKey[0])));
                });
    }

    /** It can belong to an authorizer or to another security plugin. */
    private static ComparedKey unknown(String key) {
        return ComparedKey.compared(key, Direction.SAME).security(ComparedKeys.ANY_NEED);
    }

    private static boolean isClassified(String key) {
        return BrokerKeys.ofConfig(key).isPresent();
    }

    /**
     * Returns the destination's endpoints that could take over the clients, the most similar first. Listener names can differ between the
     * clusters. If no listener has the protocol, the result is the one that the operator must add.
     */
    static List<Endpoint> counterparts(Endpoint source, List<Endpoint> destination) {
        List<Endpoint> ofProtocol = destination.stream()
                .filter(endpoint -> endpoint.protocol().equals(source.protocol()))
                .sorted(Comparator.comparing(endpoint -> !endpoint.listener().equals(source.listener())))
                .toList();
        List<Endpoint> ofMechanism = ofProtocol.stream()
                .filter(endpoint -> endpoint.mechanism().equals(source.mechanism()))
                .toList();
        if (!ofMechanism.isEmpty()) {
            return ofMechanism;
        }
        return List.of(ofProtocol.isEmpty() ? source : ofProtocol.get(0).with(source.mechanism()));
    }
}
