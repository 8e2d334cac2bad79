// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.fake.FakeDestination;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.FakeTopics;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DiscoveryPlanTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(1, 2);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final States states = new States(topic);
    private final FakeTopics source = new FakeTopics();
    private final FakeDestination destination = new FakeDestination();

    @BeforeEach
    void oneIsMirrored() {
        states.mirror("m", "source", List.of(".*"), List.of("no-.*"));
        states.desired("m", "a", A, 4, 0, Desired.MIRRORING);
        source.topic("a", A, 3, 7);
        destination.topic("a", A, 2);
    }

    private DiscoveryPlan plan() {
        MirrorFacts facts = states.facts("m").withoutReplaced(SourceTopics.of(source.listing()));
        return DiscoveryPlan.of(
                facts,
                MirrorSettings.usable(facts.definition().config()).orElseThrow(),
                StartScope.followed(facts.definition()),
                SourceTopics.of(source.listing()),
                destination.describe(Set.of("a", "a.recovered", "b", "no-b")));
    }

    @Test
    void aNewTopicThatMatchesStarts() {
        source.topic("b", B, 1);
        source.topic("no-b", new UUID(1, 3), 1);
        assertThat(plan().start()).extracting(SourceTopic::name).containsExactly("b");
    }

    @Test
    void aRecoveredTopicStopsWhenItIsDeletedButNotWhenItHasMorePartitions() {
        states.desired("m", "a.recovered", B, 4, 0, Desired.MIRRORING);
        states.state("m", "a.recovered", B, 0, 4, StateName.MIRRORING);
        source.topic("a.recovered", B, 1);
        assertThat(plan().stop()).singleElement().matches(own -> own.topic().equals("a.recovered"));

        destination.topic("a.recovered", B, 2);
        assertThat(plan().stop()).isEmpty();
        assertThat(plan().refused()).containsOnlyKeys("a.recovered");
    }

    @Test
    void aTopicWithTwoUnderscoresStartsIfItIsAnApplicationsAndIsNamedIfItIsUnknown() {
        int id = 10;
        for (String name : List.of(
                "__debezium-heartbeat.shop", "__connect-offsets", "__consumer_offsets", "__mirror_state", "__canary")) {
            source.topic(name, new UUID(1, id++), 1);
        }
        assertThat(plan().start())
                .extracting(SourceTopic::name)
                .containsExactly("__connect-offsets", "__debezium-heartbeat.shop");
        assertThat(plan().refused()).containsOnlyKeys("__canary");

        states.mirror("m", "source", List.of(".*"), List.of("__canary"));
        assertThat(plan().refused()).isEmpty();
    }

    @Test
    void anApplicationsTopicWithTwoUnderscoresWaitsForTheUpgrade() {
        source.topic("__connect-offsets", new UUID(1, 10), 1);
        source.topic("b", B, 1);
        topic.put(new RecordKey.Heartbeat(1), new RecordValue.Heartbeat(1, "h", "0.7.0", true, Long.MAX_VALUE / 2, ""));

        assertThat(plan().start()).extracting(SourceTopic::name).containsExactly("b");
        assertThat(plan().refused().values())
                .singleElement()
                .matches(why -> why.text().contains("upgrade"));
    }

    @Test
    void topicsThatCannotBeDescribedOnTheDestinationAreNamedAndTheOthersStart() {
        source.topic("b", B, 1);
        source.topic("no-b", new UUID(1, 3), 1);
        source.topic("secret", new UUID(1, 4), 1);
        states.state("m", "a", A, 0, 4, StateName.MIRRORING);
        destination.hide("a");
        destination.hide("secret");
        MirrorFacts facts = states.facts("m");
        DiscoveryPlan plan = DiscoveryPlan.of(
                facts,
                MirrorSettings.usable(facts.definition().config()).orElseThrow(),
                StartScope.of(facts.definition()),
                SourceTopics.of(source.listing()),
                destination.describe(Set.of("a", "b", "secret")));
        assertThat(plan.start()).extracting(SourceTopic::name).containsExactly("b");
        assertThat(plan.create()).isEmpty();
        assertThat(plan.refused()).containsOnlyKeys("a", "secret");
        assertThat(plan.refused().values())
                .extracting(Refusal::code)
                .containsOnly(RefusalCode.DESTINATION_UNAUTHORIZED);
    }

    @Test
    void noTopicStartsAutomaticallyIfAllAreStoppedOrPaused() {
        source.topic("b", B, 1);
        states.desired("m", "a", A, 4, 1, Desired.PAUSED);
        assertThat(plan().start()).isEmpty();
        states.desired("m", "a", A, 4, 2, Desired.STOPPED);
        assertThat(plan().start()).isEmpty();
    }

    @Test
    void aTopicWithADesiredStateOrOnTheDestinationIsNotStartedAgain() {
        source.topic("b", B, 1);
        destination.topic("b", B, 1);
        states.desired("m", "b", B, 3, 1, Desired.STOPPED);
        assertThat(plan().start()).isEmpty();
        source.topic("no-b", new UUID(1, 3), 1);
        states.mirror("m", "source", List.of(".*"), List.of());
        destination.topic("no-b", new UUID(1, 3), 1);
        DiscoveryPlan plan = plan();
        assertThat(plan.start()).isEmpty();
        assertThat(plan.refused()).containsOnlyKeys("no-b");
    }

    @Test
    @DisplayName("Manual changes: a topic that was deleted on the destination is reported and never recreated")
    void aDeletedMirrorTopicIsNeverRecreated() {
        destination.delete("a");
        DiscoveryPlan before = plan();
        assertThat(before.create()).extracting(SourceTopic::name).containsExactly("a");
        assertThat(before.refused()).doesNotContainKey("a");
        states.state("m", "a", A, 0, 4, StateName.MIRRORING);
        DiscoveryPlan after = plan();
        assertThat(after.create()).isEmpty();
        assertThat(after.refused().get("a")).extracting(Refusal::code).isEqualTo(RefusalCode.DELETED_AT_DESTINATION);
        assertThat(after.refused().get("a"))
                .extracting(Refusal::clauses)
                .isEqualTo(new Clauses(
                        "was deleted on the destination and is not recreated automatically",
                        "stop it, then start it, both with --topics, to replicate it from scratch"));
        destination.topic("a", B, 2);
        assertThat(plan().refused()).containsOnlyKeys("a");
    }

    private static DiscoveryPlan plan(
            MirrorFacts facts, FakeTopics source, FakeDestination destination, String onDelete) {
        Map<String, String> config = new HashMap<>(facts.definition().config());
        config.put("on.source.delete", onDelete);
        return DiscoveryPlan.of(
                facts,
                MirrorSettings.usable(config).orElseThrow(),
                StartScope.followed(facts.definition()),
                SourceTopics.of(source.listing()),
                destination.describe(Set.of("a", "b")));
    }

    @Test
    void aDeletedSourceTopicIsStoppedOnlyIfConfiguredAndEveryPartitionReportsIt() {
        source.topic("b", B, 1);
        source.delete("a");
        assertThat(plan(states.facts("m"), source, destination, "stop").stop())
                .as("no partition reports the deletion yet")
                .isEmpty();
        assertThat(plan().refused().get("a")).extracting(Refusal::code).isEqualTo(RefusalCode.NO_TOPIC);
        states.failed("m", "a", A, 0, 4, FailureCode.SOURCE_TOPIC_DELETED);
        states.failed("m", "a", A, 1, 3, FailureCode.SOURCE_TOPIC_DELETED);
        assertThat(plan(states.facts("m"), source, destination, "stop").stop())
                .as("one is of an earlier generation")
                .isEmpty();
        states.failed("m", "a", A, 1, 4, FailureCode.SOURCE_UNREACHABLE);
        assertThat(plan(states.facts("m"), source, destination, "stop").stop())
                .as("one failed for another reason")
                .isEmpty();
        states.failed("m", "a", A, 1, 4, FailureCode.SOURCE_TOPIC_DELETED);
        assertThat(plan(states.facts("m"), source, destination, "keep").stop()).isEmpty();
        assertThat(plan(states.facts("m"), source, destination, "stop").stop())
                .extracting(DesiredTopic::topic)
                .containsExactly("a");
        states.desired("m", "a", A, 4, 1, Desired.PAUSED);
        assertThat(plan(states.facts("m"), source, destination, "stop").stop()).isEmpty();
        states.desired("m", "a", A, 4, 2, Desired.MIRRORING);
        source.topic("a", A, 3, 7);
        assertThat(plan(states.facts("m"), source, destination, "stop").stop())
                .as("the topic exists on the source again")
                .isEmpty();
    }

    @Test
    void anExcludeThatIsAddedStopsNoLiveTopic() {
        source.topic("a", A, 3, 7, 0);
        states.mirror("m", "source", List.of(".*"), List.of("a", "b"));
        source.topic("b", B, 1);
        DiscoveryPlan plan = plan(states.facts("m"), source, destination, "stop");
        assertThat(plan.stop()).isEmpty();
        assertThat(plan.grow()).containsOnlyKeys("a");
        assertThat(plan.start()).isEmpty();
    }

    @Test
    void aTransientSourceErrorIsNotMistakenForAMissingTopic() {
        source.error("a", Errors.LEADER_NOT_AVAILABLE);
        assertThat(plan().refused()).isEmpty();
        source.delete("a");
        assertThat(plan().refused()).containsOnlyKeys("a");
    }

    @Test
    void aNamedTopicThatTheSourceDoesNotListIsReported() {
        states.mirror("m", "source", List.of("a", "gone", "also-.*"), List.of());
        assertThat(plan().refused().get("gone")).extracting(Refusal::code).isEqualTo(RefusalCode.NO_TOPIC);
        assertThat(plan().refused()).containsOnlyKeys("gone");
    }

    @Test
    void thePartitionCountOnlyIncreases() {
        source.topic("a", A, 3, 7, 0);
        assertThat(plan().grow()).isEqualTo(Map.of("a", 3));
        source.topic("a", A, 3);
        assertThat(plan().grow()).isEmpty();
        source.topic("a", B, 3, 7, 0);
        assertThat(plan().grow()).as("another topic of that name").isEmpty();
        source.topic("a", A, 3, 7, 0);
        states.desired("m", "a", A, 4, 1, Desired.PAUSED);
        assertThat(plan().grow()).isEmpty();
    }

    private void assertReported(String name, RefusalCode code) {
        assertThat(plan().refused().get(name)).extracting(Refusal::code).isEqualTo(code);
        assertThat(plan().start()).isEmpty();
    }

    @Test
    void theNameOfAStoppedTopicCanBeReused() {
        UUID old = new UUID(9, 9);
        states.desired("m", "b", old, 3, 1, Desired.STOPPED);
        destination.topic("b", old, 1);
        source.topic("b", B, 1);
        assertReported("b", RefusalCode.EXISTS_AT_DESTINATION);

        destination.delete("b");
        assertThat(plan().start()).extracting(SourceTopic::id).containsExactly(B);

        states.desired("m", "a", A, 4, 1, Desired.PAUSED);
        assertReported("b", RefusalCode.NOT_STARTED);

        states.desired("m", "a", A, 4, 2, Desired.STOPPED);
        source.topic("a", new UUID(8, 8), 1);
        assertReported("b", RefusalCode.SOURCE_TOPIC_RECREATED);
    }

    @ParameterizedTest
    @EnumSource(names = {"MIRRORING", "PAUSED"})
    void changesByOtherToolsAreReportedByName(Desired desired) {
        states.desired("m", "a", A, 4, 1, desired);
        states.state("m", "a", A, 0, 4, StateName.MIRRORING);
        destination.topic("a", A, 4);
        assertReported("a", RefusalCode.MORE_PARTITIONS_AT_DESTINATION);
        destination.delete("a");
        assertReported("a", RefusalCode.DELETED_AT_DESTINATION);
        destination.topic("a", B, 2);
        assertReported("a", RefusalCode.EXISTS_AT_DESTINATION);
        destination.topic("a", A, 2);
        source.topic("a", B, 0, 0);
        assertReported("a", RefusalCode.SOURCE_TOPIC_RECREATED);
    }

    @Test
    void thePartitionsThatAPausedTopicLacksAreReported() {
        states.desired("m", "a", A, 4, 1, Desired.PAUSED);
        source.topic("a", A, 3, 7, 0);
        assertReported("a", RefusalCode.PARTITIONS_NOT_ADDED);
    }

    /** On a source without topic ids, a reused name looks like this too. */
    @Test
    void aStoppedTopicThatOnlyTheSourceHasIsReportedUntilItIsExcluded() {
        states.desired("m", "b", B, 3, 1, Desired.STOPPED);
        assertThat(plan().refused()).isEmpty();
        source.topic("b", B, 1);
        assertReported("b", RefusalCode.DELETED_AT_DESTINATION);
        states.mirror("m", "source", List.of(".*"), List.of("b"));
        assertThat(plan().refused()).isEmpty();
    }
}
