// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.Set;

/**
 * The conditions of a modelled history.
 *
 * @param version1 share of the producers that use transaction version 1
 * @param clocksApartMs difference between the fastest and the slowest broker clock
 */
record Scenario(String name, double version1, int clocksApartMs, Set<Trait> traits) {
    static final long WINDOW_MS = 8_000;

    enum Trait {
        /** Some markers take seconds. */
        SLOW_MARKERS,
        /** Producers are often idle, so that rounds are not written. */
        SPARSE,
        /** No producer pauses between transactions. */
        BACK_TO_BACK,
        /** A single task commits every 100 ms, so that its transactions are hard to tell apart. */
        METRONOME,
        /** A timer starts those commits, so that their intervals barely vary. */
        FIXED_RATE,
        /** Leaders and coordinators move to brokers with other clocks. */
        ELECTIONS,
        /** Destination partitions lag by up to seconds. */
        LAG,
        /** One destination partition, or all of them, stop for a time that can exceed the window. */
        PAUSE,
        /** One destination partition stops permanently. */
        CUT,
        /** The source purges and compacts records that are not replicated yet. */
        GAPS,
        /** The journal stops. */
        STUCK,
        /** Only some partitions fail over. */
        SUBSET,
        /** A {@link ModelConnector} feeds the input, and the mirror orders all topics between its schemas and offsets. */
        ORDER,
        /** With {@link #ORDER}: a second connector writes its records and offsets in transactions. */
        EXACTLY_ONCE_CONNECTOR,
        /** With {@link #ORDER}: only the connector runs. */
        NO_TRANSACTIONS
    }

    Scenario(String name, double version1, int clocksApartMs, Trait... traits) {
        this(name, version1, clocksApartMs, Set.of(traits));
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    @Override
    public String toString() {
        return name;
    }
}
