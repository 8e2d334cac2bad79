// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Offsets that disappear on the source. Group {@code g} starts as synced in both partitions. */
final class DeletedOffsetsTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());
    private FakeCommits commits = site.commits();
    private GroupSync sync = site.sync(commits, GroupType.CONSUMER, 1);

    @BeforeEach
    void syncOneGroup() {
        site.source.log(A0, 0, 100);
        site.source.log(A1, 0, 0);
        site.source.commit("g", A0, at(50, 3));
        site.source.commit("g", A1, at(0, -1));
        assertThat(round()).isEmpty();
    }

    private List<String> round() {
        return sync.rounds().now().stream().map(Skipped::reason).toList();
    }

    private void coordinatorChanges(boolean changes) {
        if (changes) {
            commits = site.commits();
            sync = site.sync(commits, GroupType.CONSUMER, 2);
        }
    }

    private Map<TopicPartition, CommittedOffset> offsets(String group) {
        return site.here.offsets(Set.of(group)).offsets().getOrDefault(group, Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedGroupLosesItsOffsetsInTheMirrorsTopicsOnly(boolean newCoordinator) {
        TopicPartition ofAnotherMirror = new TopicPartition("north.a", 0);
        site.here.commit("g", ofAnotherMirror, at(9, 0));
        site.here.commit("local", A0, at(50, 3));
        site.source.commit("g", A0, at(60, 3));
        round();
        coordinatorChanges(newCoordinator);
        site.source.delete("g");
        assertThat(round()).isEmpty();
        assertThat(offsets("g")).containsOnlyKeys(ofAnotherMirror);
        assertThat(offsets("local")).containsOnlyKeys(A0);

        int writes = site.topic.writes().size();
        site.here.commit("g", A0, at(60, 3));
        assertThat(round()).isEmpty();
        assertThat(offsets("g")).as("a later consumer's").containsKey(A0);
        assertThat(site.topic.writes()).hasSize(writes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void singleOffsetsAreRemovedAndSyncedAgain(boolean newCoordinator) {
        coordinatorChanges(newCoordinator);
        site.source.delete("g", Set.of(A0));
        assertThat(round()).isEmpty();
        assertThat(offsets("g")).containsOnlyKeys(A1);
        site.source.commit("g", A0, at(20, 3));
        assertThat(round()).isEmpty();
        assertThat(offsets("g")).containsEntry(A0, at(20, 3));
    }

    @Test
    void aGroupThatBothClustersLackIsNoLongerRequested() {
        site.source.delete("g");
        site.here.delete("g");
        assertThat(round()).isEmpty();
        site.source.deny("g");
        assertThat(round()).isEmpty();
    }

    @Test
    void aClampedOffsetIsRemovedToo() {
        site.source.commit("g", A0, at(130, 3));
        round();
        site.source.delete("g");
        round();
        assertThat(offsets("g")).isEmpty();
    }

    enum Use {
        COMMITS(site -> site.here.commit("g", A0, at(70, 3))),
        REWINDS(site -> site.here.commit("g", A0, at(20, 3))),
        HAS_MEMBERS(site -> site.here.kind("g", GroupList.Kind.ACTIVE)),
        JOINED_AND_LEFT_BETWEEN_ROUNDS(site -> site.here.join("g"));

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas capture nothing.
        private final Consumer<GroupsFixture> action;

        Use(Consumer<GroupsFixture> action) {
            this.action = action;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aGroupThatIsUsedOnTheDestinationKeepsAllOffsets(Use use) {
        use.action.accept(site);
        Map<TopicPartition, CommittedOffset> before = offsets("g");
        site.source.delete("g");
        assertThat(round()).containsExactly("LOCAL_AHEAD");
        site.here.kind("g", GroupList.Kind.EMPTY);
        assertThat(round()).containsExactly("LOCAL_AHEAD");
        coordinatorChanges(true);
        assertThat(round()).containsExactly("LOCAL_AHEAD");
        assertThat(offsets("g")).isEqualTo(before).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void offsetsAreKeptEvenIfNoCoordinatorSawTheGroupInUse(Use use) {
        coordinatorChanges(true);
        use.action.accept(site);
        site.source.delete("g");
        assertThat(round()).singleElement().isIn("LOCAL_AHEAD", "DELETED_ON_SOURCE");
        coordinatorChanges(true);
        round();
        assertThat(offsets("g")).hasSize(2);
    }

    @Test
    void aConsumersOffsetStaysItsOwnWhenTheSourceReachesItOrATruncationLowersIt() {
        site.here.commit("g", A0, at(70, 3));
        round();
        site.source.commit("g", A0, at(70, 3));
        round();
        round();
        site.source.delete("g");
        site.cut(A0, 7, 60);
        round();
        assertThat(round()).containsExactly("LOCAL_AHEAD");
        assertThat(offsets("g")).containsEntry(A0, at(60, -1));
    }

    @Test
    void aGroupThatHadMembersIsTheSyncsOnceAllItsOffsetsWereOverwritten() {
        site.here.commit("moved", A0, at(30, 3));
        site.here.join("moved");
        site.generation(8);
        site.source.commit("moved", A0, at(30, 3));
        round();
        site.source.commit("moved", A0, at(40, 3));
        round();
        site.source.delete("moved");
        assertThat(round()).isEmpty();
        assertThat(offsets("moved")).isEmpty();
    }

    enum Doubt {
        INCOMPLETE_LISTING(site -> site.source.problem("no leader")),
        HIDDEN_GROUPS(site -> site.source.hide(".*")),
        GROUP_DENIED(site -> site.source.deny("g")),
        GROUP_UNREADABLE(site -> site.source.unreadable("g", "loading")),
        TOPIC_DELETED_OR_DENIED(site -> site.source.noLog(A0)),
        TOPIC_RECREATED(site -> site.source.log(A0, 0, 3)),
        PARTITION_FAILED(site -> site.state(A0, 7, StateName.FAILED)),
        DESTINATION_LOG_UNREADABLE(site -> site.here.noLog(A0)),
        DESTINATION_GROUP_UNLISTED(site -> site.here.unlist("g")),
        DESTINATION_TOPIC_REPLACED(site -> site.ids.put("a", new UUID(9, 9)));

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas capture nothing.
        private final Consumer<GroupsFixture> cause;

        Doubt(Consumer<GroupsFixture> cause) {
            this.cause = cause;
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothingIsRemovedWithoutEvidence(Doubt doubt) {
        site.source.delete("g");
        doubt.cause.accept(site);
        round();
        coordinatorChanges(true);
        round();
        assertThat(offsets("g")).hasSize(2);
    }

    @Test
    void aRemovalThatWaitsOrIsRejectedIsReportedAndRetried() {
        site.source.delete("g");
        site.source.noLog(A0);
        assertThat(round()).containsExactly("DELETION_UNCONFIRMED");
        site.source.log(A0, 0, 100);
        commits.deny(Set.of("g"));
        assertThat(round()).containsExactly("REFUSED");
        commits.deny(Set.of());
        assertThat(round()).isEmpty();
        assertThat(offsets("g")).isEmpty();
    }

    @Test
    void aStopFencesARemoval() {
        site.source.delete("g");
        commits.beforeCommit(() -> {
            site.state(A0, 7, StateName.STOPPING);
            site.state(A1, 7, StateName.STOPPING);
            site.holder.set("the stop");
        });
        round();
        assertThat(offsets("g")).hasSize(2);
    }

    @Test
    void aGroupWithMembersOnTheSourceCostsNoRecordsAndIsReportedIfItsEndWasMissed() {
        site.source.kind("g", GroupList.Kind.ACTIVE);
        int writes = site.topic.writes().size();
        site.source.commit("g", A0, at(60, 3));
        round();
        assertThat(site.topic.writes()).hasSize(writes);
        coordinatorChanges(true);
        site.source.delete("g");
        assertThat(round()).containsExactly("DELETED_ON_SOURCE");
        assertThat(offsets("g")).hasSize(2);
        site.here.delete("g");
        assertThat(round()).isEmpty();
    }

    @Test
    void aNewCoordinatorRegainsAGroupThatItFindsAsOnTheSource() {
        site.source.kind("g", GroupList.Kind.ACTIVE);
        site.source.commit("g", A0, at(60, 3));
        round();
        coordinatorChanges(true);
        round();
        site.source.delete("g");
        assertThat(round()).isEmpty();
        assertThat(offsets("g")).isEmpty();
    }

    @Test
    void continuousCommitsWithoutMembersAreRecordedInRations() {
        int writes = site.topic.writes().size();
        for (int offset = 51; offset < 100; offset++) {
            site.source.commit("g", A0, at(offset, 3));
            round();
        }
        assertThat(site.topic.writes()).hasSize(writes + 10);
        site.nowMs.addAndGet(1);
        round();
        coordinatorChanges(true);
        site.source.delete("g");
        round();
        assertThat(offsets("g")).isEmpty();
    }

    @Test
    void offsetsThatAnEarlierReleaseSyncedAreAdopted() {
        site.topic.put(
                new RecordKey.GroupSync(MIRROR, "a", 7),
                new RecordValue.GroupSync(
                        9, List.of(0, 1), List.of(), List.of(), List.of(), List.of(), 0, List.of(), Map.of()));
        coordinatorChanges(true);
        round();
        site.source.delete("g");
        round();
        assertThat(offsets("g")).isEmpty();
    }

    @Test
    void idsThatTheStateTopicCannotStoreAreTrackedInMemory() {
        site.source.commit("odd\n", A0, at(50, 3));
        round();
        int writes = site.topic.writes().size();
        round();
        site.source.delete("odd\n");
        round();
        assertThat(offsets("odd\n")).isEmpty();
        assertThat(site.topic.writes()).hasSize(writes);
    }

    @Test
    void aShareGroupLosesItsOffsetsOnlyWithTheGroup() {
        sync = site.sync(commits, GroupType.SHARE, 1);
        round();
        site.source.delete("g", Set.of(A0, A1));
        round();
        assertThat(offsets("g")).hasSize(2);
        site.source.delete("g");
        round();
        assertThat(offsets("g")).isEmpty();
    }

    @Test
    void aDeletionAfterTheLastRoundIsFoundWithoutOne() {
        site.source.commit("used", A0, at(50, 3));
        site.source.commit("alive", A0, at(50, 3));
        round();
        site.state(A0, 7, StateName.STOPPED);
        site.state(A1, 7, StateName.STOPPED);
        site.here.commit("used", A0, at(70, 3));
        site.source.delete("g");
        site.source.delete("used");
        assertThat(left(Set.of(A0, A1)))
                .containsExactly(new OffsetsLeft.Left("g", "a", true), new OffsetsLeft.Left("used", "a", false));
        assertThat(left(Set.of(new TopicPartition("b", 0)))).isEmpty();
    }

    @Test
    void offsetsThatAStopMovedPastTheMarkAreStillTheSyncs() {
        site.source.commit("done", A0, at(100, 3));
        round();
        site.marked(A0, StateName.STOPPED, 100, 100);
        site.here.commit("done", A0, at(101, -1));
        site.source.delete("done");
        assertThat(left(Set.of(A0))).containsExactly(new OffsetsLeft.Left("done", "a", true));
    }

    private List<OffsetsLeft.Left> left(Set<TopicPartition> partitions) {
        GroupList list = site.source.list(GroupScope.ALL);
        GroupOffsets read = site.source.offsets(list.groups().keySet());
        return new OffsetsLeft(GroupType.CONSUMER, site.source, site.here, list, read)
                .find(new MirrorState(site.topic, site.topic, MIRROR, 1, site.nowMs::get), GroupScope.ALL, partitions);
    }

    @Test
    void theStoredDigestIsStable() {
        assertThat(TrackedOffsets.digest(Map.of(A1, at(0, -1), A0, new CommittedOffset(50, 3, "note"))))
                .isEqualTo("a40afe6fa355333b");
    }
}
