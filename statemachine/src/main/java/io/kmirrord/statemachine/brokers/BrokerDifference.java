// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.brokers;

import io.kmirrord.statemachine.assessment.ReadinessItem.Place;
import io.kmirrord.statemachine.assessment.ReadinessItem.Step;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.settings.Printable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A setting of the destination that could make an application of the source fail. Immutable. The texts come from the clusters unescaped.
 *
 * @param key the config or feature, without a listener prefix; an operator dismisses the difference by this name
 * @param property the name to set, with a listener prefix where one applies
 * @param wanted the value, feature level or security protocol to set; empty if Kafka hides it, or the property must have none
 * @param present the destination's value
 * @param brokers the destination's brokers that differ, ascending; empty for a feature
 */
public record BrokerDifference(
        String key, Change change, String property, String wanted, String present, List<Integer> brokers) {
    private static final int LONGEST_VALUE = 2_000;
    private static final Set<String> BYPASS_ACLS = Set.of("allow.everyone.if.no.acl.found", "super.users");

    /** The action that resolves a difference. */
    public enum Change {
        /** Set the value in {@code server.properties}, and restart. */
        FILE,
        /** As {@link #FILE}, with the value from the source's file, which Kafka hides. */
        HIDDEN,
        /** Add a listener, and restart. */
        LISTENER,
        /** As {@link #FILE}; each new SASL mechanism also needs a JAAS configuration. */
        MECHANISM,
        /** Change the dynamic config of all brokers, which overrides the file. */
        CLUSTER_CONFIG,
        /** Change the dynamic config of each broker, which overrides the file. */
        BROKER_CONFIG,
        FEATURE,
        /** The destination's Kafka version lacks the config or the feature level. */
        UPGRADE
    }

    public BrokerDifference {
        brokers = List.copyOf(brokers);
    }

    /** Returns the remedy, as commands for the destination or as advice. Each text is one printable line. */
    public List<Step> steps() {
        String name = Printable.shortLine(property);
        String where = (brokers.size() == 1 ? "broker " : "brokers ")
                + brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
        if (wanted.length() > LONGEST_VALUE) {
            return advice("set " + name + " to the source's value on " + where);
        }
        String value = Printable.line(wanted.replace("\\", "\\\\"));
        return switch (change) {
            case FILE ->
                advice((wanted.isEmpty() ? "remove " + name + " from" : "set " + name + "=" + value + " in")
                        + " server.properties of " + where + " (now "
                        + (present.isEmpty() ? "empty" : Printable.shortLine(present)) + "), and restart");
            case HIDDEN ->
                advice("set " + name + " in server.properties of " + where
                        + " as on the source (Kafka hides the value), and restart"
                        + (BYPASS_ACLS.contains(key)
                                ? "; safer: give the applications that rely on it their own ACLs, and dismiss the key"
                                : ""));
            case LISTENER -> advice("add a listener with the security protocol " + value + " to " + where);
            case MECHANISM ->
                advice("set " + name + "=" + value + " in server.properties of " + where
                        + ", add a JAAS configuration for each new mechanism, and restart");
            case CLUSTER_CONFIG -> List.of(alter("--entity-default"));
            case BROKER_CONFIG ->
                brokers.stream().map(broker -> alter("--entity-name " + broker)).toList();
            case FEATURE ->
                List.of(new Step(Place.DESTINATION, "kafka-features.sh upgrade --feature " + name + "=" + value));
            case UPGRADE -> advice("upgrade the destination to a Kafka version that supports " + name + "=" + value);
        };
    }

    private Step alter(String entity) {
        String config = property + "=" + (wanted.isEmpty() || wanted.contains(",") ? "[" + wanted + "]" : wanted);
        return new Step(
                Place.DESTINATION,
                Printable.line("kafka-configs.sh --alter --entity-type brokers " + entity + " --add-config "
                        + Commands.word(config)));
    }

    private static List<Step> advice(String text) {
        return List.of(new Step(Place.ADVICE, text));
    }
}
