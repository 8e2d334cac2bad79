// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Starts and discovery of a mirror with the prefix west. The fake source lists local names, as a prefixed client does. */
final class NameConflictsTest {
    private static final UUID ORDERS = new UUID(1, 1);
    private static final UUID OTHER = new UUID(1, 2);

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void mirror() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.configure("m", null, Map.of("topic.prefix", "west."), List.of());
        sourceTopic("west.orders", ORDERS);
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void sourceTopic(String name, UUID id) {
        site.source.topic(name, id, 1);
        site.source.admin().fakeConfigs().set(name, "retention.ms", "1000");
    }

    private RecordValue.Outcome start(String id, String pattern) {
        site.topic.put(
                new RecordKey.Request("m", id),
                new DaemonRequest.StartRequest(
                        List.of(pattern),
                        List.of(),
                        7,
                        false,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        site.clock.get() + 60_000));
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key).orElseThrow());
    }

    private void assertConflict(String pattern, String text) {
        RecordValue.Outcome outcome = start("s1", pattern);
        assertThat(outcome.details()).containsEntry("code", "NAME_CONFLICT");
        assertThat(outcome.message()).contains(text);
        assertThat(site.states.facts("m").own()).isEmpty();
    }

    @Test
    void theSourcesMirrorOfALocalTopicIsSkippedSilentlyUnlessItIsNamed() {
        site.destination.topic("payments", OTHER, 1);
        sourceTopic("west.east.payments", OTHER);

        assertThat(start("s1", "west.east.payments").message()).contains("is a copy of", "source.topic.prefix=east.");
        RecordValue.Outcome all = start("s2", ".*");

        assertThat(all.done()).as(all.message()).isTrue();
        assertThat(all.message()).doesNotContain("payments");
        assertThat(site.states.facts("m").own()).containsOnlyKeys("west.orders");
    }

    @Test
    void aSecondMirrorOfTheSameTopicIsRejected() {
        site.destination.topic("orders", ORDERS, 1);

        assertConflict("west.orders", "with the same topic id, as 'orders'");
    }

    @Test
    void aCollisionOfDotAndUnderscoreIsRejected() {
        site.destination.topic("west_orders", OTHER, 1);

        assertConflict("west.orders", "collides with the destination's topic 'west_orders'");
    }

    @Test
    void aNameOverTheLimitIsRejected() {
        sourceTopic("west." + "x".repeat(245), OTHER);

        assertConflict("west.x+", "has 250 characters");
    }

    @Test
    void discoveryReportsAConflictAndStartsTheOtherTopics() {
        assertThat(start("s1", ".*").done()).isTrue();
        site.destination.topic("users", OTHER, 1);
        sourceTopic("west.users", OTHER);
        sourceTopic("west.later", new UUID(1, 3));

        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> site.states.facts("m").own().containsKey("west.later")
                                && site.states
                                        .facts("m")
                                        .reports()
                                        .values()
                                        .toString()
                                        .contains("NAME_CONFLICT")))
                .isTrue();
        assertThat(site.states.facts("m").own()).doesNotContainKey("west.users");
    }

    @Test
    void concurrentClaimsOfOneTopicUnderTwoNamesSeeEachOther() {
        site.states.mirror("other", "source", List.of(), List.of());
        site.states.desired("other", "dr.orders", ORDERS, 5, 0, Desired.MIRRORING);
        site.states.desired("m", "west.orders", ORDERS, 5, 0, Desired.PAUSED);

        assertThat(site.states.facts("m").elsewhere().get("west.orders")).contains("mirror 'other'", "as 'dr.orders'");
        assertThat(site.states.facts("other").elsewhere()).containsKey("dr.orders");
    }
}
