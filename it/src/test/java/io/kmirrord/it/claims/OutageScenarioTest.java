// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.OutageScenario.Move;
import io.kmirrord.it.claims.OutageScenario.Outage;
import io.kmirrord.it.claims.OutageScenario.Topic;
import io.kmirrord.it.claims.OutageScenario.Trouble;
import io.kmirrord.it.claims.OutageScenario.Twist;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pinned seeds with a cluster operator contain every choice, and each known cause of a false claim. */
final class OutageScenarioTest {
    private static final int CANDIDATES = 100_000;

    @Test
    void thePinnedSeedsContainEveryChoice() {
        Map<String, Predicate<OutageScenario>> choices = new TreeMap<>();
        for (Trouble trouble : Trouble.values()) {
            choices.put(trouble + " on west", one -> one.west().trouble() == trouble);
            choices.put(trouble + " on east", one -> one.east().trouble() == trouble);
        }
        for (Move move : Move.values()) {
            choices.put(
                    "a broker is down during " + move,
                    one -> outages(one)
                            .anyMatch(outage -> Set.of(Trouble.BROKER_KILLED, Trouble.BROKER_STOPPED)
                                            .contains(outage.trouble())
                                    && outage.onset() <= one.moves().lastIndexOf(move)));
        }
        for (boolean chosen : List.of(true, false)) {
            choices.put(
                    "on the leader: " + chosen, one -> outages(one).anyMatch(outage -> outage.onLeader() == chosen));
            choices.put(
                    "before the first move: " + chosen,
                    one -> outages(one).anyMatch(outage -> (outage.onset() == 0) == chosen));
            for (Topic topic : Topic.values()) {
                choices.put(
                        topic + " diverges: " + chosen,
                        one -> one.moves().contains(Move.FAILBACK)
                                && one.diverging().contains(topic) == chosen);
            }
            for (Twist twist : Twist.values()) {
                choices.put(
                        twist + ": " + chosen,
                        one -> losesTableRecords(one) && one.twists().contains(twist) == chosen);
            }
        }
        choices.put(
                "a failover during a drill",
                one -> Collections.indexOfSubList(one.moves(), List.of(Move.DRILL, Move.FAILOVER)) >= 0);
        requirePinned(choices);
    }

    @Test
    void thePinnedSeedsContainEachKnownCause() {
        requirePinned(Map.of(
                "a dead leader misses the failback of a log without the mark",
                one -> one.west().equals(new Outage(Trouble.BROKER_KILLED, true, 0))
                        && one.moves().get(0) == Move.FAILOVER
                        && !one.diverging().contains(Topic.STATE),
                "a tombstone expires during a drill",
                one -> one.expiry() == OutageScenario.Expiry.EXPIRED
                        && one.moves().contains(Move.END_DRILL),
                "a late raise hides an expired tombstone from a failback",
                one -> one.expiry() == OutageScenario.Expiry.RAISED_TOO_LATE
                        && one.moves().contains(Move.FAILBACK),
                "the cleaner could remove the test records of a drill",
                one -> one.moves().contains(Move.DRILL)
                        && one.diverging().contains(Topic.TABLE)
                        && one.twists().contains(Twist.COMPACTED_TAIL),
                "a catch-up meets a full disk",
                one -> startsOnEast(one, Trouble.FULL_DISK),
                "leaders move away from a dead daemon",
                one -> startsOnEast(one, Trouble.DAEMON_KILLED),
                "a topic is created while a broker is down",
                one -> startsOnEast(one, Trouble.BROKER_STOPPED),
                "a table loses records that no cleaner has passed",
                one -> losesTableRecords(one) && !one.twists().contains(Twist.COMPACTED_TAIL),
                "a drill ends during a reassignment",
                one -> startsOnEast(one, Trouble.REASSIGNMENT)
                        && one.moves().indexOf(Move.END_DRILL) == 1
                        && one.diverging().contains(Topic.EVENTS)));
    }

    private static Stream<Outage> outages(OutageScenario scenario) {
        return Stream.of(scenario.west(), scenario.east());
    }

    private static boolean startsOnEast(OutageScenario scenario, Trouble trouble) {
        return scenario.east().trouble() == trouble && scenario.east().onset() == 0;
    }

    private static boolean losesTableRecords(OutageScenario scenario) {
        return scenario.moves().contains(Move.FAILBACK) && scenario.diverging().contains(Topic.TABLE);
    }

    private static void requirePinned(Map<String, Predicate<OutageScenario>> required) {
        List<OutageScenario> pinned = Stream.of(ClaimsIT.OUTAGE_SEEDS.split(","))
                .map(Long::valueOf)
                .map(OutageScenario::of)
                .toList();
        Map<String, Predicate<OutageScenario>> missing = new TreeMap<>(required);
        missing.values().removeIf(condition -> pinned.stream().anyMatch(condition));
        assertThat(missing.keySet())
                .as(() -> "missing; most of them are in " + best(missing.values()))
                .isEmpty();
    }

    private static OutageScenario best(Collection<Predicate<OutageScenario>> conditions) {
        return LongStream.range(0, CANDIDATES)
                .mapToObj(index -> OutageScenario.of(OutageScenario.FIRST_SEED + index))
                .max(Comparator.comparingLong(one -> conditions.stream()
                        .filter(condition -> condition.test(one))
                        .count()))
                .orElseThrow();
    }
}
