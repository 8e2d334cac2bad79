// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The conditions of one disaster. The seed also determines the load and the moments of the kills, but not the timing of processes.
 *
 * @param replicas brokers of the destination, each with a replica of every partition
 * @param cleaner whether the changelog is compacted on both clusters before the source is killed
 * @param daemonKill whether a daemon is killed and restarted during the failover command
 * @param events the other events that precede the command
 */
record Scenario(
        long seed,
        int transactionVersion,
        int replicas,
        int roundTripMs,
        Lag lag,
        boolean cleaner,
        boolean daemonKill,
        Set<Event> events) {
    /**
     * {@link ScenarioTest} shows that these cover all factors. Seed 221 also kills the source before a restarted coordinator has
     * written a round.
     */
    private static final List<Integer> PINNED_SEEDS =
            List.of(210, 214, 221, 222, 223, 225, 233, 234, 236, 238, 240, 242, 244, 247);

    private static final int MAX_SEEDS = 100_000;

    /** The cause of the replication lag when the source is killed. */
    enum Lag {
        NONE,
        /** The input of the count exceeds the mirror's rate limit, so its output can outlive it. */
        THROTTLED_EVENTS,
        /** The credits exceed the mirror's rate limit, so debits and ledger records can outlive them. */
        THROTTLED_CREDITS,
        /** The credits and the changelog are paused, which breaks both applications in a plain failover. */
        PAUSED
    }

    /** The events of {@link Preludes} and {@link SourceLinks}. */
    enum Event {
        DELETED_TOPIC,
        FOREIGN_TRANSACTION,
        IDLE_GROUP,
        EXPIRED_TOPIC,
        MANY_GROUPS,
        ROLLING_RESTARTS,
        /** For longer than the window before the kill, like {@link #CUT_LINK}. */
        SLOW_LINK,
        CUT_LINK,
        /** The command comes several windows after the kill. */
        LATE_OPERATOR
    }

    static Scenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        // The conditions that lengthen a round occur in a third of the rounds.
        return new Scenario(
                seed,
                random.nextBoolean() ? 1 : 2,
                random.nextInt(3) == 0 ? 3 : 1,
                random.nextBoolean() ? 100 : 0,
                random.nextInt(5) < 2 ? Lag.NONE : Lag.values()[1 + random.nextInt(3)],
                random.nextInt(3) == 0,
                random.nextInt(3) == 0,
                Stream.of(Event.values())
                        .filter(event -> random.nextInt(5) == 0)
                        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Event.class))));
    }

    boolean has(Event event) {
        return events.contains(event);
    }

    int sourceBrokers() {
        return has(Event.ROLLING_RESTARTS) || has(Event.CUT_LINK) ? 2 : 1;
    }

    /** Returns whether the round waits for a window, which should then not last the default minute. */
    boolean hasShortWindow() {
        return cleaner || has(Event.SLOW_LINK) || has(Event.CUT_LINK) || has(Event.LATE_OPERATOR);
    }

    /** Returns the cheapest scenario with this lag. */
    static Scenario simple(int roundTripMs, Lag lag) {
        return new Scenario(0, 2, 1, roundTripMs, lag, false, false, Set.of());
    }

    /** Returns half of the pinned scenarios, grouped by destination. The parts are 1 and 2. */
    static List<Scenario> pinned(int part) {
        return PINNED_SEEDS.subList((part - 1) * PINNED_SEEDS.size() / 2, part * PINNED_SEEDS.size() / 2).stream()
                .map(Scenario::of)
                .sorted(Comparator.comparingInt(Scenario::replicas))
                .toList();
    }

    /** Returns the scenarios of consecutive seeds that have all the given {@link #factors}, grouped by destination. */
    static List<Scenario> select(long firstSeed, int rounds, List<String> required) {
        return LongStream.range(firstSeed, firstSeed + MAX_SEEDS)
                .mapToObj(Scenario::of)
                .filter(scenario -> scenario.factors().containsAll(required))
                .limit(rounds)
                .sorted(Comparator.comparingInt(Scenario::replicas))
                .toList();
    }

    List<String> factors() {
        Stream<String> conditions = Stream.of(
                "version=" + transactionVersion,
                "replicas=" + replicas,
                "rtt=" + roundTripMs,
                "lag=" + lag,
                "cleaner=" + cleaner,
                "daemonKill=" + daemonKill);
        return Stream.concat(conditions, events.stream().map(event -> "event=" + event))
                .toList();
    }

    @Override
    public String toString() {
        return "seed=" + seed + " " + String.join(" ", factors());
    }
}
