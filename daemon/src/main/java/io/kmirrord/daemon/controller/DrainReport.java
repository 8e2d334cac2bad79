// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Outcome of a drain. Immutable.
 *
 * @param brokers that were queried: all registered brokers
 * @param undrained the brokers that may still assign ids that are too low, and why; empty if the drain is verified
 */
public record DrainReport(Set<Integer> brokers, Map<Integer, Undrained> undrained) {
    public DrainReport {
        brokers = Set.copyOf(brokers);
        undrained = Map.copyOf(undrained);
    }

    /** Returns whether some brokers are not drained, and all of them were making progress. */
    public boolean needsMoreTime() {
        return !undrained.isEmpty() && undrained.values().stream().allMatch(Undrained::slow);
    }

    /** Returns the text for each broker that is not drained, in the order of their ids. */
    public String text() {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(undrained)
                .forEach((broker, why) -> text.append(text.isEmpty() ? "" : ", ")
                        .append("broker ")
                        .append(broker)
                        .append(" (")
                        .append(why.text())
                        .append(")"));
        return text.toString();
    }
}
