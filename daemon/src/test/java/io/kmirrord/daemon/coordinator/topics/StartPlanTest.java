// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.FakeTopics;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.view.DaemonRequest.StartRequest;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests every rejection of a start, and which topics start otherwise. */
final class StartPlanTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(1, 2);
    private static final UUID OTHER = new UUID(9, 9);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final States states = new States(topic);
    private final FakeTopics source = new FakeTopics();
    private final Map<String, DestinationAccess.Topic> destination = new HashMap<>();

    @BeforeEach
    void twoTopics() {
        states.mirror("m", null, List.of(), List.of());
        source.topic("a", A, 3, 7);
        source.topic("b", B, 2);
        source.topic("__consumer_offsets", OTHER, 1);
    }

    private StartPlan.Decision decide(long generation, List<String> includes, String... excludes) {
        StartRequest request =
                new StartRequest(includes, List.of(excludes), generation, false, false, 0, StartRequest.EARLIEST, 1);
        MirrorFacts facts = states.facts("m");
        return StartPlan.of(
                facts,
                request,
                StartScope.of(facts.definition(), request),
                SourceTopics.of(source.listing()),
                destination,
                Map.of(),
                Set.of());
    }

    @Test
    void topicsThatTheProfileDoesNotAllowAreRejectedWithFileAndHost() {
        source.policy(
                new SourcePolicy(TopicPatterns.parse(List.of("b.*")), null, "/sources/west.properties on host h"));
        refused(
                RefusalCode.TOPIC_NOT_ALLOWED,
                "topic 'a': 'topics' in /sources/west.properties on host h does not allow it, but b.*",
                5,
                "a");
        StartPlan some = plan(5, "[ab]");
        assertThat(some.start()).extracting(SourceTopic::name).containsExactly("b");
        assertThat(some.refused()).containsOnlyKeys("a");
    }

    private StartPlan plan(long generation, String... includes) {
        StartPlan.Decision decision = decide(generation, List.of(includes));
        assertThat(decision.refusal()).isNull();
        return Objects.requireNonNull(decision.plan());
    }

    private void refused(RefusalCode code, String text, long generation, String... includes) {
        Refusal refusal = refusal(decide(generation, List.of(includes)));
        assertThat(refusal.code()).as(refusal.text()).isEqualTo(code);
        assertThat(refusal.text()).contains(text);
    }

    private static Refusal refusal(StartPlan.Decision decision) {
        return Objects.requireNonNull(decision.refusal());
    }

    private static List<String> names(List<SourceTopic> topics) {
        return topics.stream().map(SourceTopic::name).toList();
    }

    private void there(String name, UUID id, int partitions) {
        List<DestinationAccess.Partition> all = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            all.add(new DestinationAccess.Partition(i, 1, List.of(1), List.of(1)));
        }
        destination.put(name, new DestinationAccess.Topic(name, id, all));
    }

    @Test
    void matchingTopicsStartAndMissingTopicsAreCreated() {
        there("b", B, 1);
        StartPlan plan = plan(5, ".*");
        assertThat(names(plan.start())).containsExactly("a", "b");
        assertThat(names(plan.create())).containsExactly("a");
        StartPlan without = Objects.requireNonNull(decide(5, List.of(".*"), "b").plan());
        assertThat(names(without.start())).containsExactly("a");
    }

    @Test
    void aLiteralNameMatchesOnlyThatTopic() {
        source.topic("axb", OTHER, 1);
        source.topic("a.b", new UUID(3, 3), 1);
        assertThat(names(plan(5, "a.b").start())).containsExactly("a.b");
        assertThat(names(plan(5, "a.?b").start())).containsExactly("a.b", "axb");
    }

    @Test
    void missingInternalAndExcludedTopicsAreRejectedByName() {
        refused(RefusalCode.NO_TOPIC, "'nosuch' does not exist on the source", 5, "nosuch");
        refused(RefusalCode.NO_TOPIC, "'nosuch' does not exist on the source", 5, "a", "nosuch");
        refused(RefusalCode.INTERNAL_TOPIC, "'__consumer_offsets' is internal", 5, "__consumer_offsets");
        assertThat(decide(5, List.of("z.*")).plan())
                .as("a pattern may match later")
                .isEqualTo(new StartPlan(
                        List.of(), List.of(), List.of(), Map.of(), List.of(), Set.of(), List.of(), List.of()));
        assertThat(refusal(decide(5, List.of("a"), "a")).text()).contains("excluded by [a]");
        assertThatThrownBy(() -> decide(5, List.of("a("))).hasMessageContaining("pattern 'a('");
    }

    @Test
    void aSecondStartIsRejectedUnlessAPatternAlsoMatchesNewTopics() {
        states.desired("m", "a", A, 4, 0, Desired.MIRRORING);
        refused(RefusalCode.SECOND_START, "'a' was already started in generation 4", 5, "a");
        refused(RefusalCode.SECOND_START, "'a' was already started", 5, "a", "b");
        StartPlan plan = plan(5, ".*");
        assertThat(names(plan.start())).containsExactly("b");
        assertThat(plan.skipped()).containsExactly("a");
        states.desired("m", "b", B, 4, 0, Desired.PAUSED);
        assertThat(plan(5, ".*").skipped())
                .as("new topics are followed from now on")
                .containsExactly("a", "b");
        states.mirror("m", "source", List.of(".*"), List.of());
        refused(RefusalCode.SECOND_START, "2 matching topics were already started: a,b", 5, ".*");
    }

    /** Returns the topics that start automatically once a request is granted. */
    private List<String> followed(long generation, String... includes) {
        StartRequest request =
                new StartRequest(List.of(includes), List.of(), generation, false, false, 0, StartRequest.EARLIEST, 1);
        StateRecord record = TopicWrites.definition(states.facts("m"), request, "source", "op", 1)
                .orElseThrow();
        topic.put(record.key(), record.value());
        StartScope scope = StartScope.followed(states.facts("m").definition());
        return names(scope.topics(SourceTopics.of(source.listing())));
    }

    @Test
    void aStartOfOneTopicIgnoresThePatternsOfTheDefinition() {
        states.mirror("m", null, List.of(".*"), List.of());
        assertThat(followed(5, "typo-.*")).isEmpty();
        assertThat(followed(5, "a")).containsExactly("a");
        states.desired("m", "a", A, 5, 0, Desired.MIRRORING);
        assertThat(followed(6)).as("no name means all patterns").containsExactly("a", "b");
        states.desired("m", "a", A, 5, 1, Desired.STOPPED);
        assertThat(followed(7, "a"))
                .as("after a stop of all topics, only the new patterns apply")
                .containsExactly("a");
    }

    @Test
    void aStoppedMirrorDoesNotWaitForNewTopics() {
        states.desired("m", "a", A, 4, 1, Desired.STOPPED);
        refused(RefusalCode.NO_TOPIC, "no topic on the source matches [z.*]", 5, "z.*");
    }

    @Test
    void aStoppedTopicStartsAgainInALaterGenerationOnly() {
        states.desired("m", "a", A, 4, 1, Desired.STOPPED);
        assertThat(names(plan(5, "a").start())).containsExactly("a");
        refused(RefusalCode.GENERATION_OVERTAKEN, "'a' is now in generation 4", 3, "a");
    }

    @Test
    void desiredStatesOfAPredecessorAreNotWrittenTwice() {
        states.desired("m", "a", A, 5, 0, Desired.MIRRORING);
        states.desired("m", "b", B, 5, 1, Desired.STOPPED);
        StartPlan plan = plan(5, "a", "b");
        assertThat(plan.start()).isEmpty();
        assertThat(names(plan.begun())).containsExactly("a", "b");
        assertThat(names(plan.create())).as("not what was stopped meanwhile").containsExactly("a");
    }

    @Test
    void aTopicHasOneMirrorAtATime() {
        states.mirror("other", "x", List.of(), List.of());
        states.desired("other", "a", A, 4, 0, Desired.MIRRORING);
        refused(RefusalCode.IN_ANOTHER_MIRROR, "it belongs to mirror 'other'", 5, "a");
        assertThat(names(plan(5, ".*").start())).containsExactly("b");
        states.desired("other", "a", A, 4, 1, Desired.STOPPED);
        states.state("other", "a", A, 1, 4, StateName.STOPPING);
        refused(RefusalCode.IN_ANOTHER_MIRROR, "not stopped it yet: partition 1 is STOPPING", 5, "a");
        states.state("other", "a", A, 1, 5, StateName.STOPPED);
        assertThat(names(plan(5, "a").start())).containsExactly("a");
    }

    @Test
    void aDestinationTopicWithAnotherIdOrMorePartitionsIsRejected() {
        there("a", OTHER, 2);
        refused(RefusalCode.EXISTS_AT_DESTINATION, "--topics a --replace-empty", 5, "a");
        there("a", A, 3);
        refused(RefusalCode.MORE_PARTITIONS_AT_DESTINATION, "3 partitions on the destination and 2", 5, "a");
        there("a", A, 1);
        assertThat(names(plan(5, "a").start())).containsExactly("a");
    }

    @Test
    void epochsThatAreUnknownOrTooHighAreRejected() {
        source.topic("a", A, 3, -1);
        refused(RefusalCode.NO_LEADER_EPOCH, "reports no leader epoch", 5, "a");
        source.topic("a", A, (1 << 30) - 10);
        refused(RefusalCode.EPOCH_LIMIT, "leader epoch 1073741814 on the source; accepted: up to 1006632950", 5, "a");
    }

    @Test
    void onlyTheSourceClusterOfTheFirstStartIsAccepted() {
        states.mirror("m", "first", List.of(), List.of());
        refused(RefusalCode.SOURCE_OTHER_CLUSTER, "reports cluster id source", 5, "a");
    }
}
