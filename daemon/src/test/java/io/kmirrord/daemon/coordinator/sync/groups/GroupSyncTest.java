// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.daemon.fake.FakeGroups;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Rounds against groups, logs and a state topic in memory. */
final class GroupSyncTest {
    private final GroupsFixture site = new GroupsFixture(Map.of("groups.exclude", "console-.*"));
    private final FakeCommits commits = site.commits();
    private final GroupSync sync = sync(commits, 1);

    private GroupSync sync(GroupCommits holder, int node) {
        return sync(holder, GroupType.CONSUMER, node);
    }

    private GroupSync sync(GroupCommits holder, GroupType type, int node) {
        return site.sync(holder, type, node);
    }

    private List<Skipped> round() {
        return round(sync);
    }

    private List<Skipped> round(GroupSync of) {
        return of.rounds().now();
    }

    @Test
    void offsetsAreClampedToTheLogAndOtherwiseEqualTheSources() {
        site.source.commit("g", A0, new CommittedOffset(50, 3, "note"));
        site.source.commit("low", A0, at(2, 1));
        site.source.commit("high", A0, at(101, 4));
        site.source.commit("high", A1, at(5, 4));
        site.source.commit("console-1", A0, at(50, 3));
        site.source.commit("g", new TopicPartition("local", 0), at(9, 0));
        assertThat(round())
                .extracting(Skipped::name, Skipped::reason, Skipped::text)
                .containsExactly(
                        tuple(
                                "high in a-0",
                                "AHEAD_OF_COPY",
                                "has consumed 1 record on the source beyond what has been replicated"),
                        tuple(
                                "high in a-1",
                                "AHEAD_OF_COPY",
                                "has consumed 5 records on the source beyond what has been replicated"));
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(50, 3, "note"));
        assertThat(site.here.committed("low", A0)).isEqualTo(at(10, -1));
        assertThat(site.here.committed("high", A0)).isEqualTo(at(100, -1));
        assertThat(site.here.committed("high", A1)).isEqualTo(at(0, -1));
        assertThat(site.here.kind("console-1")).isNull();
        assertThat(site.here.committed("g", new TopicPartition("local", 0))).isNull();
        site.here.log(A0, 10, 101);
        round();
        assertThat(site.here.committed("high", A0)).isEqualTo(at(101, 4));
    }

    @Test
    void groupsOfARecreatedTopicWithTheSameNameAreNotMoved() {
        site.source.commit("g", A0, at(50, 3));
        site.ids.put("a", new UUID(9, 9));
        round();
        assertThat(site.here.committed("g", A0)).isNull();
        site.ids.remove("a");
        round();
        assertThat(site.here.committed("g", A0)).isNull();
        site.ids.put("a", GroupsFixture.A);
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
    }

    @Test
    void nothingIsWrittenWhileNothingChanges() {
        site.source.commit("g", A0, at(50, 3));
        round();
        assertThat(commits.begun()).isEqualTo(1);
        assertThat(commits.commits()).hasSize(1);
        int writes = site.topic.writes().size();
        int ranges = site.here.rangesAsked();
        round();
        round();
        assertThat(site.topic.writes()).hasSize(writes);
        assertThat(commits.commits()).hasSize(1);
        assertThat(site.here.rangesAsked()).isEqualTo(ranges);
        site.source.commit("g", A0, new CommittedOffset(50, 3, "only a note"));
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(50, 3, "only a note"));
        assertThat(sync.status().committed()).isEqualTo(2);
    }

    @Test
    void groupsInUseAndUnmirroredTopicsAreSkippedAndReported() {
        site.here.kind("used", GroupList.Kind.ACTIVE);
        site.here.kind("shared", GroupList.Kind.OTHER);
        site.source.commit("used", A0, at(50, 3));
        site.source.commit("shared", A0, at(50, 3));
        site.source.commit("g", A0, at(50, 3));
        site.source.commit("g", A1, at(0, 3));
        site.state(A1, 7, StateName.STOPPED);
        assertThat(round().stream().map(one -> one.kind() + " " + one.name() + " " + one.reason()))
                .containsExactly("group shared OTHER_KIND", "group used GROUP_ACTIVE", "topic a NOT_MIRRORING");
        assertThat(site.here.committed("used", A0)).isNull();
        assertThat(site.here.committed("g", A1)).isNull();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        RecordValue.SyncReport report = (RecordValue.SyncReport) site.topic.ask(
                view -> view.get(new RecordKey.SyncReport(MIRROR, "groups", 1)).orElseThrow());
        assertThat(report.counts()).containsOnlyKeys("OTHER_KIND", "GROUP_ACTIVE", "NOT_MIRRORING");
    }

    @Test
    void groupsThatCannotBeCommittedKeepNoOtherFromBeingSynced() {
        commits.deny(Set.of("", "odd"));
        for (String group : List.of("", "g", "odd", "zulu")) {
            site.source.commit(group, A0, at(50, 3));
        }
        assertThat(round())
                .extracting(Skipped::name, Skipped::reason)
                .containsExactlyInAnyOrder(tuple("''", "REFUSED"), tuple("odd", "REFUSED"));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        assertThat(site.here.committed("zulu", A0)).isEqualTo(at(50, 3));
        int begun = commits.begun();
        site.source.commit("g", A0, at(60, 3));
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(60, 3));
        assertThat(commits.begun()).as("the hold lasts").isEqualTo(begun);
    }

    @Test
    void groupsBelowAChosenStartOffsetAreMovedToIt() {
        site.topic.put(
                new RecordKey.MirrorTopic(MIRROR, "a", 7, 1, "later"),
                new RecordValue.MirrorTopic(
                        GroupsFixture.A, Desired.MIRRORING, false, false, Map.of(), Map.of(0, 10L), 1));
        site.source.log(A0, 0, 100);
        site.source.young(A0, 0);
        site.source.commit("g", A0, at(2, 1));
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(10, -1));
    }

    @Test
    void aGroupAheadOnTheDestinationIsRewoundOnlyIfRewoundOnTheSource() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.here.commit("g", A0, at(80, 3));
        assertThat(round().stream().map(Skipped::reason)).containsExactly("LOCAL_AHEAD");
        assertThat(site.here.committed("g", A0)).isEqualTo(at(80, 3));
        site.source.commit("g", A0, at(40, 3));
        assertThat(round()).isEmpty();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(40, 3));
    }

    @Test
    @DisplayName("Stale group offsets: the first round of a generation rewinds groups, on any coordinator")
    void theFirstRoundOfAGenerationRewindsGroups() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.here.commit("g", A0, at(90, 1 << 20));
        round();
        GroupSync other = sync(site.commits(), 2);
        assertThat(round(other).stream().map(Skipped::reason)).containsExactly("LOCAL_AHEAD");
        site.generation(8);
        assertThat(round(other)).isEmpty();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        // The record of a local group is removed once its successor is stored.
        round(other);
        Set<RecordKey.GroupSync> syncs =
                site.topic.ask(view -> Set.copyOf(view.groupSyncs(MIRROR).keySet()));
        assertThat(syncs).containsExactly(new RecordKey.GroupSync(MIRROR, "a", 8));
        Set<RecordKey.SyncReport> reports =
                site.topic.ask(view -> Set.copyOf(view.syncReports(MIRROR).keySet()));
        assertThat(reports).containsExactly(new RecordKey.SyncReport(MIRROR, "groups", 2));
    }

    @Test
    @DisplayName("Stale group offsets: a truncation is applied once, also to groups that the source lacks")
    void aTruncationIsFollowedOnce() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.here.commit("only-here", A0, at(90, 3));
        site.cut(A0, 7, 60);
        round();
        assertThat(site.here.committed("only-here", A0)).isEqualTo(at(60, -1));
        site.here.commit("only-here", A0, at(95, 3));
        round();
        round(sync(site.commits(), 2));
        assertThat(site.here.committed("only-here", A0)).isEqualTo(at(95, 3));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
    }

    @Test
    @DisplayName("Stale group offsets: a truncation counts as applied only after every coordinator has responded")
    void aPartiallyFollowedTruncationIsCompletedLater() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.here.commit("only-here", A0, at(90, 3));
        site.here.unreadable("only-here", "coordinator is loading");
        site.cut(A0, 7, 60);
        assertThat(round().stream().map(Skipped::reason)).containsExactly("UNREADABLE");
        site.here.unreadable("only-here", null);
        round();
        assertThat(site.here.committed("only-here", A0)).isEqualTo(at(60, -1));
    }

    @Test
    @DisplayName("Stale group offsets: a commit planned before a stop took over the id is rejected, and planned again")
    void aDecisionFromBeforeAStopIsRejected() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.source.commit("g", A0, at(70, 3));
        commits.beforeCommit(() -> {
            site.state(A0, 7, StateName.STOPPING);
            site.holder.set("the stop");
        });
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        assertThat(site.holder).hasValue("the stop");
        site.state(A0, 7, StateName.STOPPED);
        site.here.commit("g", A0, at(55, 1 << 20));
        assertThat(round().stream().map(Skipped::reason)).containsExactly("NOT_MIRRORING");
        assertThat(site.here.committed("g", A0)).isEqualTo(at(55, 1 << 20));
    }

    @Test
    void theFirstRoundAfterAnotherPartitionsStopCommits() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.state(A1, 7, StateName.STOPPED);
        site.holder.set("the stop");
        site.source.commit("g", A0, at(70, 3));
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(70, 3));
    }

    @Test
    @DisplayName("Stale group offsets: the transactional id is acquired before any read that a commit depends on")
    void theIdIsTakenBeforeTheDecision() {
        site.source.commit("g", A0, at(50, 3));
        site.state(A0, 7, StateName.STOPPED);
        site.state(A1, 7, StateName.STOPPED);
        round();
        assertThat(commits.begun()).isZero();
        site.generation(8);
        round();
        assertThat(commits.begun()).isEqualTo(1);
        // Twice, because data read before the id was taken is not used for decisions. Each time once for the snapshot,
        // and once for the group.
        assertThat(site.here.rangesAsked()).isEqualTo(4);
    }

    @Test
    void aGroupThatWasSyncedAndMayNoLongerBeDescribedIsNamedAndADeletedOneIsNot() {
        site.source.log(A0, 0, 100);
        site.source.commit("g", A0, at(50, 3));
        site.source.commit("gone", A0, at(60, 3));
        round();
        site.source.unlist("g");
        site.source.unreadable("g", "not authorized");
        site.source.delete("gone");
        assertThat(round()).extracting(Skipped::name, Skipped::reason).containsExactly(tuple("g", "UNREADABLE"));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        assertThat(site.here.committed("gone", A0)).isNull();
    }

    @Test
    @DisplayName("I5: an offset that only the source's log still has is raised, once")
    void i5OffsetsPassedByTheDestinationsRetentionAreRaised() {
        site.source.commit("g", A0, at(20, 3));
        round();
        site.here.log(A0, 50, 100);
        assertThat(round()).isEmpty();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, -1));
        int done = commits.commits().size();
        int writes = site.topic.writes().size();
        assertThat(round()).isEmpty();
        assertThat(commits.commits()).hasSize(done);
        assertThat(site.topic.writes()).hasSize(writes);
    }

    @Test
    void noGroupIsMovedPastRecordsThatTheMirrorPartitionLostAtItsStart() {
        site.source.commit("g", A0, at(20, 3));
        site.source.commit("expired", A0, at(12, 3));
        round();
        site.here.log(A0, 50, 100);
        site.source.young(A0, 15);
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(20, 3));
        assertThat(site.here.committed("expired", A0)).isEqualTo(at(15, -1));
    }

    @Test
    void anUnreadableLogIsReportedOncePerPartitionAndItsGroupsWait() {
        site.source.commit("g", A0, at(50, 3));
        site.source.commit("h", A0, at(60, 3));
        site.source.commit("g", A1, at(0, 3));
        site.here.noLog(A0);
        site.here.log(A1, 7, 3);
        assertThat(round())
                .extracting(Skipped::kind, Skipped::name, Skipped::reason)
                .containsExactly(tuple("partition", "a-0", "LOG_UNREADABLE"), tuple("partition", "a-1", "LOG_MOVED"));
        assertThat(site.here.committed("g", A0)).isNull();
        Set<RecordKey.GroupSync> begun =
                site.topic.ask(view -> Set.copyOf(view.groupSyncs(MIRROR).keySet()));
        assertThat(begun).isEmpty();
        site.here.log(A0, 10, 100);
        site.here.log(A1, 0, 0);
        assertThat(round()).isEmpty();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        site.here.noLog(A0);
        assertThat(round()).extracting(Skipped::reason).containsExactly("LOG_UNREADABLE");
    }

    @Test
    void eachGroupTypeIsRecordedAndReportedSeparately() {
        site.source.commit("g", A0, at(50, 3));
        site.here.kind("other", GroupList.Kind.OTHER);
        site.source.commit("other", A0, at(60, 3));
        GroupSync shares = sync(site.commits(), GroupType.SHARE, 1);
        round(shares);
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        Set<RecordKey> begun = site.topic.ask(view -> view.records().stream()
                .map(StateRecord::key)
                .filter(key -> key instanceof RecordKey.GroupSync || key instanceof RecordKey.ShareGroupSync)
                .collect(Collectors.toSet()));
        assertThat(begun).containsExactly(new RecordKey.ShareGroupSync(MIRROR, "a", 7));
        assertThat(site.topic.ask(view -> view.newestSyncReports(MIRROR)).keySet())
                .containsExactly("share-groups");
    }

    @Test
    void anUnresponsiveSourceChangesNothing() {
        site.source.log(A0, 0, 130);
        site.source.commit("ahead", A0, at(130, 3));
        round();
        site.source.fail(new IllegalStateException("no route"));
        assertThatThrownBy(this::round).hasStackTraceContaining("no route");
        assertThat(Poll.until(
                        Duration.ofSeconds(10), () -> counts().equals(Map.of("ROUND_FAILED", 1, "AHEAD_OF_COPY", 1))))
                .as("what was known last stays: %s", counts())
                .isTrue();
        site.source.delete("ahead");
        site.source.fail(null);
        site.source.commit("g", A0, at(50, 3));
        round();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(50, 3));
        assertThat(Poll.until(Duration.ofSeconds(10), () -> counts().isEmpty())).isTrue();
    }

    @Test
    void offsetsAreRecommittedBeforeTheyExpireEvenIfTheSourceIsUnreachable() {
        CommittedOffset noted = new CommittedOffset(50, 3, "note");
        site.source.commit("g", A0, noted);
        site.source.commit("gone", A0, at(60, 3));
        site.here.commit("used", A0, at(70, 3));
        site.here.kind("used", GroupList.Kind.ACTIVE);
        round();
        int before = commits.commits().size();
        long part = FakeGroups.RETENTION.toMillis() / 20;
        site.nowMs.addAndGet(part - 1);
        round();
        assertThat(commits.commits()).hasSize(before);

        site.source.delete("gone");
        // The deletion stays unconfirmed.
        site.source.noLog(A0);
        site.nowMs.addAndGet(1);
        round();
        OffsetAndMetadata unchanged = new OffsetAndMetadata(50, Optional.of(3), "note");
        assertThat(commits.commits()).hasSize(before + 1).last().isEqualTo(Map.of("g", Map.of(A0, unchanged)));

        site.source.fail(new IllegalStateException("no route"));
        site.nowMs.addAndGet(part);
        assertThatThrownBy(this::round).hasStackTraceContaining("no route");
        assertThat(commits.commits())
                .hasSize(before + 2)
                .last(InstanceOfAssertFactories.MAP)
                .containsOnlyKeys("g", "gone");
        site.state(A0, 7, StateName.FAILED);
        site.nowMs.addAndGet(part);
        assertThatThrownBy(this::round).hasStackTraceContaining("no route");
        assertThat(commits.commits())
                .as("a failed mirror partition also waits for its failover")
                .hasSize(before + 3);
        site.state(A0, 7, StateName.STOPPED);
        site.nowMs.addAndGet(part);
        assertThatThrownBy(this::round).hasStackTraceContaining("no route");
        assertThat(commits.commits()).hasSize(before + 3);
    }

    private Map<String, Integer> counts() {
        return site.topic.ask(view -> view.newestSyncReports(MIRROR).values().stream()
                .findFirst()
                .map(RecordValue.SyncReport::counts)
                .orElse(Map.of()));
    }

    @Test
    void closingTheSyncClosesTheHolder() {
        sync.close();
        assertThat(commits.isClosed()).isTrue();
    }

    @Test
    void anExpiredTransactionalIdFailsNoRound() {
        site.source.commit("g", A0, at(50, 3));
        round();
        site.source.commit("g", A0, at(60, 3));
        commits.expire();

        assertThat(round()).isEmpty();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(60, 3));
        assertThat(commits.begun()).isEqualTo(2);
    }
}
