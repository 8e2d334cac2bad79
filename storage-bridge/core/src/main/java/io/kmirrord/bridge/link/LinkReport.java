// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.link;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Outcome of the link check. Immutable.
 *
 * @param brokerVersion as the broker's jars name it
 * @param adapter the adapter that fits the version, null if none does
 * @param checked number of classes and members looked up
 * @param problems every missing member of {@link Feature#CORE}, or why there is no adapter; empty when linked
 * @param unavailable the missing members of each other feature that has any
 */
public record LinkReport(
        String brokerVersion,
        @Nullable Adapter adapter,
        int checked,
        List<String> problems,
        Map<Feature, List<String>> unavailable) {
    public LinkReport {
        problems = List.copyOf(problems);
        unavailable = Map.copyOf(unavailable);
    }

    public boolean linked() {
        return adapter != null && problems.isEmpty();
    }

    /** Returns the adapter if {@link Adapter#PROPERTY} chose it and the broker's version would not have. */
    public Optional<Adapter> override() {
        Optional<Adapter> chosen = Optional.ofNullable(adapter);
        return chosen.equals(Adapter.ofVersion(brokerVersion)) ? Optional.empty() : chosen;
    }

    /** Returns the operator's warning about an {@link #override}. */
    public Optional<String> overrideWarning() {
        return override()
                .map(chosen -> "broker " + brokerVersion + " is treated as Apache Kafka " + chosen.line()
                        + " because of -D" + Adapter.PROPERTY
                        + ". This combination is untested: the link check compares"
                        + " signatures, not behavior");
    }
}
