// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.brokers;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a broker config that clients can depend on. Immutable.
 *
 * @param harmless a value on the destination that rejects no client, whatever the source has
 * @param group the config matters only to groups that use this feature
 * @param endpoints the config matters only to these endpoints, and a listener can override it; null if it applies to the whole broker
 */
record ComparedKey(
        String name,
        Direction direction,
        @Nullable String harmless,
        @Nullable GroupFeature group,
        @Nullable Predicate<Endpoint> endpoints) {

    static ComparedKey compared(String name, Direction direction) {
        return new ComparedKey(name, direction, null, null, null);
    }

    /** The destination must have the source's value, or the harmless one. */
    static ComparedKey sameOr(String name, String harmless) {
        return new ComparedKey(name, Direction.SAME, harmless, null, null);
    }

    ComparedKey onlyFor(GroupFeature feature) {
        return new ComparedKey(name, direction, harmless, feature, endpoints);
    }

    ComparedKey onlyOn(Predicate<Endpoint> selected) {
        return new ComparedKey(name, direction, harmless, group, selected);
    }

    boolean accepts(String source, String destination) {
        return destination.equals(harmless) || direction.accepts(source, destination);
    }
}
