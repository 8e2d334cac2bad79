// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.brokers;

import io.kmirrord.statemachine.brokers.BrokerDifference.Change;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the requirements that one broker of the destination does not meet. For one thread. */
final class DestinationBroker {
    private final Map<String, BrokerConfig> configs;
    private final List<Endpoint> endpoints;
    private final List<BrokerDifference> listeners = new ArrayList<>();
    private final Map<String, BrokerDifference> byProperty = new LinkedHashMap<>();
    private final Set<String> notChecked = new HashSet<>();

    DestinationBroker(Map<String, BrokerConfig> configs) {
        this.configs = configs;
        this.endpoints = Endpoint.of(configs);
    }

    /** Returns the differences, without broker ids. */
    List<BrokerDifference> differences() {
        return Stream.concat(listeners.stream(), byProperty.values().stream()).toList();
    }

    Set<String> notChecked() {
        return notChecked;
    }

    void requireListener(String protocol) {
        if (endpoints.stream().noneMatch(endpoint -> endpoint.protocol().equals(protocol))) {
            listeners.add(new BrokerDifference(
                    Endpoint.LISTENERS, Change.LISTENER, Endpoint.LISTENERS, protocol, "", List.of()));
        }
    }

    void require(Requirement required) {
        String key = required.key().name();
        Endpoint source = required.endpoint();
        if (source == null) {
            if (!meets(required, key)) {
                add(required, key, key);
            }
            return;
        }
        List<Endpoint> counterparts = Requirement.counterparts(source, endpoints);
        if (counterparts.stream().noneMatch(endpoint -> meets(required, endpoint.property(configs, key)))) {
            Endpoint closest = counterparts.get(0);
            String effective = closest.property(configs, key);
            // What the source sets for one listener must not change the destination's other listeners.
            String overriding = required.property().replace(source.prefix(), closest.prefix());
            if (key.equals(Endpoint.MECHANISMS)) {
                addMechanism(closest);
            } else {
                add(required, effective, overriding.length() > effective.length() ? overriding : effective);
            }
        }
    }

    /** A broker does not start if a listener has a mechanism without a JAAS configuration, so only one listener gets it. */
    private void addMechanism(Endpoint closest) {
        String property = closest.prefix() + Endpoint.MECHANISMS;
        String present = endpoints.stream()
                .filter(endpoint -> endpoint.hasSasl() && endpoint.listener().equals(closest.listener()))
                .map(Endpoint::mechanism)
                .collect(Collectors.joining(","));
        BrokerDifference earlier = byProperty.get(property);
        String wanted = Direction.INCLUDES.widened(closest.mechanism(), earlier == null ? present : earlier.wanted());
        byProperty.put(
                property,
                new BrokerDifference(Endpoint.MECHANISMS, Change.MECHANISM, property, wanted, present, List.of()));
    }

    /** A requirement that cannot be judged counts as met, and is recorded as not checked. */
    private boolean meets(Requirement required, String property) {
        BrokerConfig source = required.source();
        BrokerConfig present = Requirement.config(configs, required.key(), property);
        boolean setOnSource = source != null && source.isSet();
        boolean setOnDestination = present != null && present.isSet();
        if (!setOnSource && (!setOnDestination || (present != null && present.hidden()))) {
            return true;
        }
        if (source != null && source.hidden() && !setOnDestination) {
            return false;
        }
        if (source != null && present != null && !source.hidden() && !present.hidden()) {
            return required.key().accepts(source.value(), present.value());
        }
        // The destination's Kafka version lacks the config. No upgrade adds one that is specific to the source's
        // vendor.
        if (present == null && BrokerKeys.ofConfig(required.key().name()).isPresent()) {
            return false;
        }
        notChecked.add(required.key().name());
        return true;
    }

    /**
     * @param effective the property that has the present value
     * @param property the one to set
     */
    private void add(Requirement required, String effective, String property) {
        ComparedKey key = required.key();
        BrokerConfig source = Objects.requireNonNull(required.source());
        BrokerConfig present = Requirement.config(configs, key, effective);
        String value = present == null ? "" : present.value();
        Change change;
        if (source.hidden()) {
            change = Change.HIDDEN;
        } else if (present == null) {
            change = Change.UPGRADE;
        } else {
            change = switch (property.equals(effective) ? present.origin() : BrokerConfig.Origin.FILE) {
                case DEFAULT, FILE -> Change.FILE;
                case CLUSTER -> Change.CLUSTER_CONFIG;
                case BROKER -> Change.BROKER_CONFIG;
            };
        }
        // The source's brokers and listeners can differ, and one new value should satisfy them all.
        BrokerDifference earlier = byProperty.get(property);
        String wanted = present == null || source.hidden()
                ? source.value()
                : key.direction().widened(source.value(), earlier == null ? value : earlier.wanted());
        byProperty.put(property, new BrokerDifference(key.name(), change, property, wanted, value, List.of()));
    }
}
