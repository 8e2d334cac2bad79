// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import io.kmirrord.model.brokers.BrokerDifference.Change;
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
    /** The mechanisms that can be compared with each other, the weakest first. */
    private static final List<String> PASSWORD_MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    private final Map<String, BrokerConfig> configs;
    private final List<Endpoint> endpoints;
    private final List<BrokerDifference> listeners = new ArrayList<>();
    private final Map<String, BrokerDifference> byProperty = new LinkedHashMap<>();
    /** The source's security protocols that this broker lacks, and must not get. */
    private final Set<String> weakerProtocols = new HashSet<>();

    private final Set<String> notChecked = new HashSet<>();

    DestinationBroker(Map<String, BrokerConfig> configs) {
        this.configs = configs;
        this.endpoints = Endpoint.of(configs);
    }

    /** Returns the differences, without broker ids. */
    List<BrokerDifference> differences() {
        return Stream.concat(listeners.stream(), byProperty.values().stream().filter(this::isWithinBound))
                .toList();
    }

    /** A value above a protected maximum would keep the broker from starting. The maximum's own difference remains. */
    private boolean isWithinBound(BrokerDifference difference) {
        return difference.change() == Change.APPLICATIONS
                || BrokerKeys.boundOf(difference.key())
                        .map(byProperty::get)
                        .filter(bound -> bound.change() == Change.APPLICATIONS)
                        .map(bound -> Direction.AT_LEAST.accepts(difference.wanted(), bound.present()))
                        .orElse(true);
    }

    Set<String> notChecked() {
        return notChecked;
    }

    /** Asks for a new listener only if it demands more of its clients than all present ones, so that it is no way around them. */
    void requireListener(String protocol, int strength) {
        if (endpoints.stream().anyMatch(endpoint -> endpoint.protocol().equals(protocol))) {
            return;
        }
        String sufficient = endpoints.stream()
                .filter(endpoint -> endpoint.strength(configs) >= strength)
                .map(Endpoint::protocol)
                .distinct()
                .collect(Collectors.joining(" or "));
        if (!sufficient.isEmpty()) {
            weakerProtocols.add(protocol);
        }
        listeners.add(new BrokerDifference(
                Endpoint.LISTENERS,
                sufficient.isEmpty() ? Change.LISTENER : Change.APPLICATIONS,
                Endpoint.LISTENERS,
                sufficient.isEmpty()
                        ? protocol
                        : "settings and credentials for " + sufficient + " if they use " + protocol,
                endpoints.stream().map(Endpoint::protocol).distinct().collect(Collectors.joining(",")),
                protocol,
                List.of()));
    }

    void require(Requirement required) {
        String key = required.key().name();
        Endpoint source = required.endpoint();
        if (source == null) {
            if (!meets(required, key)) {
                add(required, key);
            }
            return;
        }
        if (weakerProtocols.contains(source.protocol())) {
            return;
        }
        List<Endpoint> counterparts = Requirement.counterparts(source, endpoints);
        if (counterparts.stream().noneMatch(endpoint -> meets(required, endpoint.property(configs, key)))) {
            Endpoint closest = counterparts.get(0);
            if (key.equals(Endpoint.MECHANISMS)) {
                addMechanism(required.key(), closest);
            } else {
                add(required, closest.property(configs, key));
            }
        }
    }

    /**
     * Asks for a mechanism only if it is stronger than the listener's present ones. A broker does not start if a listener has a mechanism
     * without a JAAS configuration, so only one listener gets it.
     */
    private void addMechanism(ComparedKey key, Endpoint closest) {
        String property = closest.prefix() + Endpoint.MECHANISMS;
        List<String> enabled = endpoints.stream()
                .filter(endpoint -> endpoint.protocol().equals(closest.protocol())
                        && endpoint.listener().equals(closest.listener()))
                .map(Endpoint::mechanism)
                .toList();
        String present = String.join(",", enabled);
        BrokerDifference earlier = byProperty.get(property);
        String lacking = Direction.INCLUDES.widened(closest.mechanism(), earlier == null ? "" : earlier.source());
        boolean stronger = Direction.elements(lacking).stream()
                .allMatch(mechanism -> PASSWORD_MECHANISMS
                        .subList(0, Math.max(0, PASSWORD_MECHANISMS.indexOf(mechanism)))
                        .containsAll(enabled));
        byProperty.put(
                property,
                new BrokerDifference(
                        key.name(),
                        stronger ? Change.MECHANISM : Change.APPLICATIONS,
                        property,
                        stronger ? Direction.INCLUDES.widened(lacking, present) : key.need(),
                        present,
                        lacking,
                        List.of()));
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

    /** @param property the one that has the present value */
    private void add(Requirement required, String property) {
        ComparedKey key = required.key();
        BrokerConfig source = Objects.requireNonNull(required.source());
        BrokerConfig present = Requirement.config(configs, key, property);
        String value = present == null ? "" : shown(present);
        boolean kept = key.protects(present) || source.hidden() || (present != null && present.hidden());
        // The source's brokers and listeners can differ, and one new value should satisfy them all.
        BrokerDifference earlier = byProperty.get(property);
        String demanded = earlier == null || source.hidden()
                ? shown(source)
                : key.direction().widened(source.value(), earlier.source());
        Change change;
        String wanted;
        if (kept) {
            change = Change.APPLICATIONS;
            wanted = need(key, value);
        } else if (present == null) {
            change = Change.UPGRADE;
            wanted = demanded;
        } else {
            change = switch (present.origin()) {
                case DEFAULT, FILE -> Change.FILE;
                case CLUSTER -> Change.CLUSTER_CONFIG;
                case BROKER -> Change.BROKER_CONFIG;
            };
            // With each other's values, the two clusters would differ again.
            wanted = Objects.requireNonNullElseGet(
                    key.harmless(), () -> key.direction().widened(demanded, value));
        }
        byProperty.put(
                property, new BrokerDifference(key.name(), change, property, wanted, value, demanded, List.of()));
    }

    private static String shown(BrokerConfig config) {
        return config.hidden() ? BrokerDifference.HIDDEN : config.value();
    }

    private static String need(ComparedKey key, String present) {
        if (key.name().equals(Endpoint.CLIENT_AUTH) && present.strip().equalsIgnoreCase("none")) {
            return "a listener that requests their certificates, if those are their only credentials";
        }
        return key.need().isEmpty() ? ComparedKeys.ANY_NEED : key.need();
    }
}
