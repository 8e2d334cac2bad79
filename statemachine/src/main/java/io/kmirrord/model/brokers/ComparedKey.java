// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a broker config that clients can depend on. Immutable.
 *
 * @param harmless a value on the destination that rejects no client, whatever the source has
 * @param group the config matters only to groups that use this feature
 * @param endpoints the config matters only to these endpoints, and a listener can override it; null if it applies to the whole broker
 * @param need what the source's applications need where the destination's value is protected; empty if it never is
 */
record ComparedKey(
        String name,
        Direction direction,
        @Nullable String harmless,
        @Nullable GroupFeature group,
        @Nullable Predicate<Endpoint> endpoints,
        Protection protection,
        String need) {

    /** The values of the destination that no advice changes. */
    enum Protection {
        /** None: the config does not protect the cluster from its clients. */
        NONE,
        /** A value that an administrator has set. Kafka's default can be raised. */
        LIMIT,
        /** Every value, because another one could admit more clients, or lock out the present ones. */
        SECURITY
    }

    static ComparedKey compared(String name, Direction direction) {
        return new ComparedKey(name, direction, null, null, null, Protection.NONE, "");
    }

    /** The destination must have the source's value, or the harmless one. */
    static ComparedKey sameOr(String name, String harmless) {
        return new ComparedKey(name, Direction.SAME, harmless, null, null, Protection.NONE, "");
    }

    ComparedKey onlyFor(GroupFeature feature) {
        return new ComparedKey(name, direction, harmless, feature, endpoints, protection, need);
    }

    ComparedKey onlyOn(Predicate<Endpoint> selected) {
        return new ComparedKey(name, direction, harmless, group, selected, protection, need);
    }

    /** @param needed continues "applications need" */
    ComparedKey limit(String needed) {
        return new ComparedKey(name, direction, harmless, group, endpoints, Protection.LIMIT, needed);
    }

    /** @param needed continues "applications need" */
    ComparedKey security(String needed) {
        return new ComparedKey(name, direction, harmless, group, endpoints, Protection.SECURITY, needed);
    }

    boolean protects(@Nullable BrokerConfig destination) {
        return switch (protection) {
            case NONE -> false;
            case LIMIT -> destination != null && destination.isSet();
            case SECURITY -> true;
        };
    }

    boolean accepts(String source, String destination) {
        return destination.equals(harmless) || direction.accepts(source, destination);
    }
}
