// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Printable;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A setting of the destination that could make an application of the source fail. Immutable. The texts come from the clusters unescaped.
 *
 * @param key the config or feature, without a listener prefix; an operator dismisses the difference by this name
 * @param property the name to set, with a listener prefix where one applies
 * @param wanted the value, feature level or security protocol to set; for {@link Change#APPLICATIONS}, what they need
 * @param present the destination's value
 * @param source the source's value
 * @param brokers the destination's brokers that differ, ascending; empty for a feature
 */
public record BrokerDifference(
        String key,
        Change change,
        String property,
        String wanted,
        String present,
        String source,
        List<Integer> brokers) {
    /** Stands for a value that Kafka withholds. */
    static final String HIDDEN = "set to a hidden value";

    private static final int LONGEST_VALUE = 2_000;

    /** The action that resolves a difference. */
    public enum Change {
        /** Set the value in {@code server.properties}, and restart. */
        FILE,
        /** Adapt the applications, because the source's value could weaken the destination or lock out its clients. */
        APPLICATIONS,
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

    BrokerDifference on(List<Integer> ids) {
        return new BrokerDifference(key, change, property, wanted, present, source, ids);
    }

    /** Returns both values and the remedy as one printable line, for a reader who has both clusters in view. */
    public String explained(String sourceName) {
        return values(sourceName)
                + (change == Change.APPLICATIONS
                        ? need()
                        : steps().stream().map(Step::text).collect(Collectors.joining("; ", "; ", "")));
    }

    private String values(String sourceName) {
        return Printable.shortLine(property) + " is " + shown(present) + (brokers.isEmpty() ? "" : " on " + where())
                + ", but " + shown(source) + " on " + sourceName;
    }

    private String need() {
        return "; applications need " + Printable.shortLine(wanted);
    }

    private static String shown(String value) {
        return value.isEmpty()
                ? "not set"
                : value.length() > LONGEST_VALUE / 2 ? Printable.shortLine(value) : Printable.line(value);
    }

    private String where() {
        return (brokers.size() == 1 ? "broker " : "brokers ")
                + brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Returns the remedy, as commands for the destination or as advice. Each text is one printable line. */
    public List<Step> steps() {
        String name = Printable.shortLine(property);
        String where = where();
        if (change != Change.APPLICATIONS && wanted.length() > LONGEST_VALUE) {
            return advice("set " + name + " to the source's value on " + where);
        }
        String value = Printable.line(wanted.replace("\\", "\\\\"));
        return switch (change) {
            case FILE ->
                advice("set " + name + "=" + value + " in server.properties of " + where + " (now "
                        + (present.isEmpty() ? "empty" : Printable.shortLine(present)) + "), "
                        + (ComparedKeys.namesClasses(key) ? "install the classes that it names, " : "")
                        + "and restart");
            case APPLICATIONS -> advice(values("the source") + need());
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
