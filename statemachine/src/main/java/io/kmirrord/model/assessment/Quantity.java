// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.Collection;

/** A number of offsets with its certainty. Times are wall clocks for display; they decide nothing. Immutable. */
public sealed interface Quantity {

    /** The names are those of the JSON output. */
    enum Certainty {
        EXACT,
        AT_LEAST,
        UNKNOWN
    }

    /** A measured value. */
    record Exact(long value, long asOfMs) implements Quantity {}

    /** A lower bound. {@code reason} is a clause that says why the value may be higher. */
    record AtLeast(long value, long asOfMs, String reason) implements Quantity {}

    /** No evidence. {@code reason} is a clause that names the missing evidence. */
    record Unknown(String reason) implements Quantity {}

    default Certainty certainty() {
        if (this instanceof Exact) {
            return Certainty.EXACT;
        }
        return this instanceof AtLeast ? Certainty.AT_LEAST : Certainty.UNKNOWN;
    }

    /** Returns the value; 0 if it is unknown. */
    default long lowerBound() {
        if (this instanceof Exact exact) {
            return exact.value();
        }
        return this instanceof AtLeast bound ? bound.value() : 0;
    }

    /** Returns whether it was measured that nothing is missing. */
    default boolean isExactlyZero() {
        return this instanceof Exact exact && exact.value() == 0;
    }

    /** Returns an exact value as a lower bound. Other quantities keep their own reason. */
    default Quantity atLeast(String reason) {
        return this instanceof Exact exact ? new AtLeast(exact.value(), exact.asOfMs(), reason) : this;
    }

    /**
     * Adds quantities. The sum is exact only if every part is, and unknown only if every part is. It is as old as its
     * oldest part, and has the reason of the first unknown part, or else of the first lower bound.
     *
     * @param nowMs the time of a sum without parts, which is exactly 0
     */
    static Quantity sum(Collection<Quantity> parts, long nowMs) {
        if (parts.isEmpty()) {
            return new Exact(0, nowMs);
        }
        long total = 0;
        long oldestMs = Long.MAX_VALUE;
        Unknown unknown = null;
        AtLeast bound = null;
        for (Quantity part : parts) {
            // Offsets come from other hosts: a damaged one must not wrap the sum around.
            total += Math.min(part.lowerBound(), Long.MAX_VALUE - total);
            switch (part) {
                case Exact exact -> oldestMs = Math.min(oldestMs, exact.asOfMs());
                case AtLeast one -> {
                    oldestMs = Math.min(oldestMs, one.asOfMs());
                    bound = bound == null ? one : bound;
                }
                case Unknown one -> unknown = unknown == null ? one : unknown;
            }
        }
        if (unknown != null) {
            return oldestMs == Long.MAX_VALUE ? unknown : new AtLeast(total, oldestMs, unknown.reason());
        }
        return bound == null ? new Exact(total, oldestMs) : new AtLeast(total, oldestMs, bound.reason());
    }
}
