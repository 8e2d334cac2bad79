// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Group {@code g} copies partition 0 to partition 1, whose replication lags. */
final class OffsetSnapshotsTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());
    private GroupSync sync = site.sync(site.commits(), GroupType.CONSUMER, 1);

    private List<Skipped> round() {
        site.nowMs.addAndGet(10_000);
        return sync.rounds().now();
    }

    private void copy(long upTo) {
        site.source.log(A1, 0, upTo);
        site.source.commit("g", A0, at(upTo, 3));
    }

    private void syncedAt20() {
        copy(20);
        site.here.log(A1, 0, 20);
        round();
    }

    private void assertAt(long offset) {
        assertThat(site.here.committed("g", A0)).isEqualTo(at(offset, 3));
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("I5: an offset waits for its output, and its age is that of the snapshot")
    void anOffsetWaitsForItsOutput(GroupType type) {
        sync = site.sync(site.commits(), type, 1);
        syncedAt20();
        long syncedMs = site.nowMs.get();
        copy(50);
        assertThat(round()).extracting(Skipped::name, Skipped::reason).containsExactly(tuple("a", "AWAITS_RECORDS"));
        site.here.log(A1, 0, 49);
        round();
        assertAt(20);
        assertThat(sync.status().lastMs()).isEqualTo(syncedMs);
        assertThat(sync.rounds().lastSuccess().ageMs()).isGreaterThanOrEqualTo(20_000);

        site.here.log(A1, 0, 50);
        assertThat(round()).isEmpty();
        assertAt(50);
        assertThat(sync.status().lastMs()).isEqualTo(site.nowMs.get());
        assertThat(sync.rounds().lastSuccess().ageMs()).isLessThan(20_000);
    }

    @ParameterizedTest
    @EnumSource
    void theSyncAdvancesUnderASteadyLag(GroupType type) {
        sync = site.sync(site.commits(), type, 1);
        syncedAt20();
        for (long end = 25; end <= 100; end += 5) {
            long replicated = Math.max(20, end - 15);
            copy(end);
            site.here.log(A1, 0, replicated);
            round();
            assertThat(site.here.committed("g", A0))
                    .matches(ours -> ours.offset() <= replicated && ours.offset() >= replicated - 15);
        }
    }

    @Test
    void aShortLagIsAwaitedWithinTheRound() {
        syncedAt20();
        copy(23);
        site.here.grow(A1);
        round();
        assertAt(23);
    }

    @Test
    void anotherCoordinatorWaitsToo() {
        syncedAt20();
        copy(50);
        sync = site.sync(site.commits(), GroupType.CONSUMER, 2);
        round();
        assertAt(20);
        site.here.log(A1, 0, 50);
        round();
        assertAt(50);
    }

    @ParameterizedTest
    @EnumSource
    void firstOffsetsAndRewindsDoNotWaitAndARewindDiscardsOlderSnapshots(GroupType type) {
        sync = site.sync(site.commits(), type, 1);
        syncedAt20();
        copy(50);
        site.source.commit("new", A0, at(70, 3));
        round();
        assertThat(site.here.committed("new", A0)).isEqualTo(at(70, 3));

        site.source.commit("g", A0, at(15, 3));
        round();
        assertAt(15);

        site.source.log(A1, 0, 95);
        site.source.commit("g", A0, at(60, 3));
        site.here.log(A1, 0, 50);
        round();
        assertAt(15);
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "STOPPED"})
    void aPartitionThatDoesNotReplicateHoldsNothingBack(StateName state) {
        syncedAt20();
        copy(50);
        round();
        site.state(A1, 7, state);
        round();
        assertAt(50);
    }

    @Test
    void nothingAdvancesOnceAFailoverIsRequested() {
        syncedAt20();
        copy(50);
        site.topic.put(
                new RecordKey.MirrorTopic(MIRROR, "a", 7, 1, "failover"),
                StateValues.topic(GroupsFixture.A, Desired.STOPPED, false, false, 0));
        site.marked(A1, StateName.STOPPING, 20, 1_000_020);
        round();
        assertAt(20);
    }

    @Test
    void onlyTheFirstReplicationHoldsNothingBackAlsoAfterAChangeOfCoordinator() {
        copy(40);
        round();
        copy(45);
        sync = site.sync(site.commits(), GroupType.CONSUMER, 2);
        round();
        assertAt(45);

        site.here.log(A1, 0, 40);
        copy(60);
        round();
        assertAt(45);
    }

    @Test
    void recordsFromAfterTheStartAreNoFirstReplication() {
        site.source.young(A1, 0);
        copy(40);
        round();
        copy(45);
        round();
        assertAt(40);
    }

    @Test
    void endsThatTheMirrorCannotReachAreNotAwaited() {
        syncedAt20();
        copy(30);
        site.source.log(A1, 30, 30);
        round();
        assertAt(30);

        copy(60);
        site.here.log(A1, 0, 40);
        round();
        assertAt(30);
        site.source.log(A1, 0, 40);
        round();
        assertAt(60);

        copy(70);
        Memory compacted = Memory.beginning(null).withTrailingGap(new TrailingGap(40, 70));
        site.topic.put(
                new RecordKey.MirrorPartitionState(MIRROR, GroupsFixture.A, 1, 7, 6),
                new RecordValue.MirrorPartitionState(
                        "a",
                        new Recorded(
                                new EffectId(7, 6, 1),
                                StateName.MIRRORING,
                                "",
                                StateName.MIRRORING,
                                compacted,
                                -1,
                                null,
                                -1,
                                -1,
                                null,
                                0,
                                -1,
                                0)));
        round();
        assertAt(70);
    }

    @Test
    void anUnreadablePartitionHoldsBackUnlessItIsKnownToBeReplicated() {
        syncedAt20();
        site.here.noLog(A1);
        site.source.commit("g", A0, at(30, 3));
        round();
        assertAt(30);

        site.source.noLog(A1);
        site.source.commit("g", A0, at(40, 3));
        assertThat(round()).singleElement().matches(one -> one.text().contains("the source reports the end offsets"));
        assertAt(30);
    }

    @ParameterizedTest
    @EnumSource
    void aPlannedMoveWaitsOnlyForItsOwnPartitions(GroupType type) {
        sync = site.sync(site.commits(), type, 1);
        syncedAt20();
        copy(50);
        sync.forMove(Set.of(A0, A1), false);
        assertAt(20);
        sync.forMove(Set.of(A0), false);
        assertAt(50);
        assertThat(round()).isEmpty();
        assertAt(50);
    }

    @Test
    void metadataWaitsForTheRecordsThatItCanReferTo() {
        site.source.log(A0, 0, 130);
        site.source.commit("g", A0, new CommittedOffset(90, 3, "91-120 done"));
        round();
        round();
        assertAt(90);

        site.here.log(A0, 10, 130);
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(90, 3, "91-120 done"));

        site.source.log(A0, 0, 160);
        site.source.commit("g", A0, new CommittedOffset(90, 3, "91-150 done"));
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(90, 3, "91-120 done"));
    }

    @Test
    void aTruncationDiscardsTheMetadataOfGroupsBelowIt() {
        round();
        site.here.commit("idle", A0, new CommittedOffset(40, 3, "41-90 done"));
        site.here.commit("running", A0, new CommittedOffset(40, 3, "41-90 done"));
        site.here.kind("running", GroupList.Kind.ACTIVE);
        site.cut(A0, 7, 60);
        round();
        assertThat(site.here.committed("idle", A0)).isEqualTo(at(40, 3));

        site.here.kind("running", GroupList.Kind.EMPTY);
        site.here.commit("idle", A0, new CommittedOffset(45, 3, "new"));
        round();
        assertThat(site.here.committed("running", A0)).isEqualTo(at(40, 3));
        assertThat(site.here.committed("idle", A0)).isEqualTo(new CommittedOffset(45, 3, "new"));
    }

    @Test
    void aTruncationResetsTheAcknowledgementsOfAShareGroupOnce() {
        FakeCommits commits = site.commits();
        sync = site.sync(commits, GroupType.SHARE, 1);
        site.source.commit("workers", A0, at(40, -1));
        round();
        site.cut(A0, 7, 60);
        round();
        round();
        assertThat(commits.commits()).hasSize(2).allMatch(commits.commits().getFirst()::equals);
    }
}
