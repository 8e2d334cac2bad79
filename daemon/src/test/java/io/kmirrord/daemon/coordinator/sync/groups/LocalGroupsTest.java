// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RejectedOperation;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Group {@code g} was synced at offset 20, and is then used on the destination. */
final class LocalGroupsTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());
    private GroupSync sync = site.sync(site.commits(), GroupType.CONSUMER, 1);

    @BeforeEach
    void synced() {
        site.source.commit("g", A0, at(20, 3));
        round();
    }

    private List<Skipped> round() {
        return sync.rounds().now();
    }

    private void leaveAndAdvanceTheSource() {
        site.here.kind("g", GroupList.Kind.EMPTY);
        site.source.commit("g", A0, at(80, 3));
    }

    private void assertLocalAt(long offset) {
        leaveAndAdvanceTheSource();
        assertThat(round()).extracting(Skipped::name, Skipped::reason).containsExactly(tuple("g", "GROUP_ON_BOTH"));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(offset, 3));
    }

    private void assertSynced() {
        leaveAndAdvanceTheSource();
        assertThat(round()).isEmpty();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(80, 3));
    }

    @Test
    void aGroupThatRestartsIsNotAdvancedUntilItsOffsetsAreDeleted() {
        site.here.assign("g", A0);
        round();
        site.source.commit("g", A1, at(0, 3));
        assertLocalAt(20);
        assertThat(site.here.committed("g", A1)).isNull();

        sync = site.sync(site.commits(), GroupType.CONSUMER, 2);
        assertLocalAt(20);
        assertThat(round().getFirst().text())
                .contains(
                        "`kafka-consumer-groups.sh --bootstrap-server DESTINATION --delete-offsets --group g --topic a`");

        site.here.delete("g", Set.of(A0));
        assertSynced();
    }

    @ParameterizedTest
    @EnumSource
    void aCommitWithoutMembersMakesAGroupLocal(GroupType type) {
        sync = site.sync(site.commits(), type, 1);
        round();
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        site.here.commit("g", A0, at(30, 3));
        assertLocalAt(30);
    }

    @Test
    void aMemberThatCameAndWentBetweenRoundsMakesAGroupLocal() {
        site.here.join("g");
        assertLocalAt(20);
    }

    @Test
    void aGroupThatRanOnTheDestinationFirstIsLocal() {
        site.here.commit("late", A0, at(30, 3));
        site.source.commit("late", A0, at(80, 3));
        assertThat(round()).extracting(Skipped::reason).containsExactly("GROUP_ON_BOTH");
        assertThat(site.here.committed("late", A0)).isEqualTo(at(30, 3));
    }

    @Test
    void syncedOffsetsOfAGroupThatReturnsToTheSourceDoNotCount() {
        site.source.commit("later", A0, at(30, 3));
        round();
        site.source.unlist("later");
        site.source.delete("later");
        site.source.hide(".*");
        round();
        site.source.hide();
        site.source.commit("later", A0, at(40, 3));
        assertThat(round()).isEmpty();
        assertThat(site.here.committed("later", A0)).isEqualTo(at(40, 3));
    }

    @Test
    void membersThatReadOtherTopicsDoNotCount() {
        site.here.assign("g", new TopicPartition("local", 0));
        site.here.join("g");
        round();
        assertSynced();
    }

    @Test
    void aGroupThatHasMovedToTheDestinationIsNoFinding() {
        site.here.assign("g", A0);
        site.here.commit("g", A0, at(30, 3));
        assertThat(round()).extracting(Skipped::reason).containsExactly("GROUP_ACTIVE");
        site.source.kind("g", GroupList.Kind.ACTIVE);
        assertThat(round()).extracting(Skipped::reason).containsExactly("GROUP_ACTIVE", "GROUP_ON_BOTH");
    }

    @ParameterizedTest
    @CsvSource({
        "failover --drill, done, true",
        "failover --consistent --drill, done, true",
        "stop, done, true",
        "promote, failed, true",
        "failover --consistent, rejected, true",
        "failover, failed, false",
        "failover --consistent, done, false",
        "promote, done, false",
        "switchover, done, false"
    })
    void onlyAMoveReturnsALocalGroupToTheSync(String verb, String result, boolean stays) {
        useOnTheDestination();
        operation(verb, "a", 7, result);
        site.generation(8);
        sync = site.sync(site.commits(), GroupType.CONSUMER, 2);
        round();
        round();
        assertThat(site.topic.ask(view -> view.groupSyncs("m")).keySet())
                .extracting(RecordKey.GroupSync::generation)
                .containsExactly(8L);
        if (stays) {
            assertLocalAt(20);
        } else {
            assertSynced();
        }
    }

    @ParameterizedTest
    @CsvSource({"other, 7", "a, 6"})
    void aMoveOfAnotherTopicOrGenerationLeavesAGroupLocal(String topic, long atMs) {
        useOnTheDestination();
        operation("failover", topic, atMs, "done");
        site.generation(8);
        assertLocalAt(20);
    }

    @ParameterizedTest
    @CsvSource({"7, done, false", "6, done, true", "7, rejected, true"})
    void theTakeoverIdentifiesAFailoverWhoseOperatorsClockIsBehind(long generation, String result, boolean stays) {
        useOnTheDestination();
        operation("failover", "a", 1, result);
        site.topic.put(new RecordKey.Takeover("m", "a"), new Takeover(generation, Takeover.Verdict.CLOSE, 0, 1, 1));
        site.generation(8);

        if (stays) {
            assertLocalAt(20);
        } else {
            assertSynced();
        }
    }

    @Test
    void aGroupStaysLocalWhileOtherTopicsResumeFirst() {
        useOnTheDestination();
        UUID other = new UUID(2, 2);
        site.topic.put(
                new RecordKey.MirrorTopic("m", "b", 8, 0, "op"),
                StateValues.topic(other, Desired.MIRRORING, false, false, 0));
        var mirroring = RecordedStates.of("m", "b", other, 0, 8, StateName.MIRRORING, null);
        site.topic.put(mirroring.key(), mirroring.value());
        site.source.log(new TopicPartition("b", 0), 0, 0);
        site.here.log(new TopicPartition("b", 0), 0, 0);
        site.topic.put(
                new RecordKey.MirrorTopic("m", "a", 8, 0, "op"),
                StateValues.topic(GroupsFixture.A, Desired.MIRRORING, false, false, 0));
        round();
        Map<String, Set<String>> recorded = site.topic.ask(view -> LocalGroups.recorded(view, "m", GroupType.CONSUMER));
        assertThat(recorded).isEqualTo(Map.of("g", Set.of("a")));

        site.generation(9);
        assertLocalAt(20);
    }

    private void useOnTheDestination() {
        site.here.assign("g", A0);
        round();
        site.here.kind("g", GroupList.Kind.EMPTY);
    }

    private void operation(String verb, String topic, long atMs, String result) {
        site.topic.put(
                new RecordKey.Operation("m", "end"),
                new RecordValue.Operation(verb, List.of(topic), "user", "host", "1", atMs));
        site.topic.put(
                new RecordKey.OperationOutcome("m", "end"),
                new RecordValue.Outcome(
                        result.equals("done"),
                        "",
                        -1,
                        atMs,
                        result.equals("rejected") ? new RejectedOperation("1").details() : Map.of()));
    }

    /** The previous coordinator has not recorded the members. */
    private void inheritMembers(ConfigOrigins.@Nullable Reversal reversal) {
        site.topic.put(
                new RecordKey.ConfigSync("m", "a", 7),
                new RecordValue.ConfigSync(
                        1, Map.of(), Map.of(), false, 0, new ConfigOrigins(true, Map.of(), reversal)));
        site.here.assign("g", A0);
        sync = site.sync(site.commits(), GroupType.CONSUMER, 2);
        round();
    }

    @Test
    void inheritedMembersCountAfterTheGracePeriodWithoutACommit() {
        inheritMembers(null);
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        round();
        assertLocalAt(20);
    }

    @Test
    void inheritedMembersThatLeaveWithinTheGracePeriodDoNotCount() {
        inheritMembers(null);
        site.nowMs.addAndGet(LocalGroups.GRACE_MS - 1);
        round();
        assertSynced();
    }

    @Test
    void inheritedMembersOnAFormerSourceDoNotCount() {
        inheritMembers(new ConfigOrigins.Reversal(Map.of(), false, Map.of()));
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        round();
        assertSynced();
    }

    @Test
    void inheritedMembersOfAnAbortedSwitchoverDoNotCount() {
        inheritMembers(null);
        sync.forMove(Set.of(A0, A1), true);
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        round();
        assertSynced();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commitsFromBeforeTheStartDoNotCount(boolean hadMembers) {
        for (String group : List.of("g", "later")) {
            site.here.commit(group, A0, at(30, 3));
            if (hadMembers) {
                site.here.join(group);
            }
        }
        site.generation(8);
        round();
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        site.source.commit("later", A0, at(80, 3));
        assertSynced();
        assertThat(site.here.committed("later", A0)).isEqualTo(at(80, 3));
    }

    @Test
    void aShareGroupWithMembersStaysLocalUntilItsOffsetsAreDeleted() {
        sync = site.sync(site.commits(), GroupType.SHARE, 1);
        round();
        site.here.kind("g", GroupList.Kind.ACTIVE);
        round();
        assertLocalAt(20);

        site.generation(8);
        assertLocalAt(20);
        assertThat(round().getFirst().text()).contains("`kafka-share-groups.sh ");
        site.here.delete("g", Set.of(A0));
        assertSynced();
    }

    @Test
    void aDrillAndMembersThatOutlastItDoNotCount() {
        site.here.assign("g", A0);
        site.here.join("g");
        site.here.commit("g", A0, at(30, 3));
        site.generation(8);
        round();
        site.here.commit("g", A0, at(35, 3));
        round();
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        round();
        assertSynced();
    }

    @Test
    void aDrillOfAnotherTopicDoesNotCount() {
        site.topic.put(
                new RecordKey.MirrorTopic("m", "tested", 7, 0, "op"),
                StateValues.topic(new UUID(2, 2), Desired.STOPPED, false, false, 0));
        site.topic.put(new RecordKey.Drill("m", "tested"), new RecordValue.Drill(7, List.of(), 0));
        site.here.assign("g", A0);
        site.here.join("g");
        site.here.commit("g", A0, at(30, 3));
        round();
        assertSynced();
    }

    @Test
    void membersFromBeforeTheStartCountOnceTheyKeepCommitting() {
        site.here.assign("g", A0);
        site.generation(8);
        round();
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        site.here.commit("g", A0, at(35, 3));
        assertLocalAt(35);
    }

    @Test
    void anAbortedSwitchoverDoesNotCount() {
        sync.forMove(Set.of(A0, A1), true);
        site.here.assign("g", A0);
        site.here.join("g");
        site.here.commit("g", A0, at(30, 3));
        round();
        site.nowMs.addAndGet(LocalGroups.GRACE_MS);
        round();
        assertSynced();
    }

    @Test
    void theLastCommitOfThePreviousCoordinatorDoesNotCount() {
        sync = site.sync(site.commits(), GroupType.CONSUMER, 2);
        round();
        site.here.commit("g", A0, at(30, 3));
        assertSynced();
    }
}
