// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.model.view.CutOwed;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the group offsets of a stop, against groups, logs and a state topic in memory. */
final class StopSettlingTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());
    private final AtomicInteger fenced = new AtomicInteger();
    private final List<FakeCommits> holders = new ArrayList<>();
    private Set<String> unfit = Set.of();
    private Runnable afterDecision = () -> {};
    private CompletableFuture<Void> fencing = CompletableFuture.completedFuture(null);

    @BeforeEach
    void logs() {
        site.here.log(A1, 0, 40);
        site.state(A0, 7, StateName.STOPPING);
        site.state(A1, 7, StateName.STOPPING);
    }

    private StopSettling settling(Duration patience) {
        return settling(patience, Runnable::run);
    }

    private StopSettling settling(Duration patience, Executor gathering) {
        return new StopSettling(
                GroupType.CONSUMER,
                site.topic,
                site.topic,
                site.here,
                mirror -> {
                    site.holder.set("a stop");
                    fenced.incrementAndGet();
                    return fencing;
                },
                mirror -> {
                    FakeCommits holder = site.commits();
                    afterDecision.run();
                    holder.deny(unfit);
                    holders.add(holder);
                    return holder;
                },
                patience,
                gathering);
    }

    private static void done(CompletableFuture<Void> settled) {
        settled.orTimeout(10, TimeUnit.SECONDS).join();
    }

    @Test
    void theSyncIsFencedAndNothingIsWrittenIfNoOffsetIsAboveTheLog() {
        site.here.commit("g", A0, at(100, 3));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A0));
        assertThat(fenced).hasValue(1);
        assertThat(holders).isEmpty();
    }

    @Test
    @DisplayName("Stale group offsets: offsets above the log, or above a truncation that no round applied, are rewound")
    void offsetsAreClampedToTheLog() {
        site.here.commit("g", A0, at(120, 3));
        site.here.commit("g", A1, at(30, 3));
        site.here.commit("used", A0, at(120, 3));
        site.here.kind("used", GroupList.Kind.ACTIVE);
        site.cut(A1, 7, 20);
        StopSettling settling = settling(Duration.ofSeconds(10));
        done(settling.settle(MIRROR, A0));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(100, -1));
        assertThat(site.here.committed("g", A1)).isEqualTo(at(30, 3));
        done(settling.settle(MIRROR, A1));
        assertThat(site.here.committed("g", A1)).isEqualTo(at(20, -1));
        assertThat(site.here.committed("used", A0)).isEqualTo(at(120, 3));
        assertThat(holders).hasSize(2).allMatch(FakeCommits::isClosed);
    }

    @Test
    @DisplayName("I5: a truncation counts although its salvage is not listed yet, or was pruned")
    void i5ATruncationIsReadFromThePartitionsState() {
        site.here.commit("idle", A1, at(30, 3));
        site.truncated(A1, StateName.STOPPING, 20);
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(site.here.committed("idle", A1)).isEqualTo(at(20, -1));
    }

    @Test
    void metadataThatCanReferToTruncatedRecordsIsDiscarded() {
        site.here.commit("parallel", A1, new CommittedOffset(10, 3, "11-90 done"));
        site.truncated(A1, StateName.STOPPING, 20);
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(site.here.committed("parallel", A1)).isEqualTo(at(10, 3));
    }

    @Test
    @DisplayName("I5: offsets below the destination's log start offset are raised too")
    void i5OffsetsBelowTheLogAreRaised() {
        site.here.commit("g", A0, at(5, 3));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A0));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(10, -1));
    }

    @Test
    @DisplayName(
            "Stale group offsets: a group with a pending truncation is clamped to it, unless it has committed since")
    void pendingTruncationsAreFollowed() {
        site.here.commit("owes", A1, at(30, 3));
        site.here.commit("other", A1, at(30, 3));
        site.topic.put(
                new RecordKey.GroupSync(MIRROR, "a", 7),
                new RecordValue.GroupSync(
                        1,
                        List.of(0, 1),
                        List.of(),
                        List.of(new CutOwed("owes", 1, 20, 30), new CutOwed("other", 1, 20, 25)),
                        List.of(),
                        List.of(),
                        0,
                        List.of(),
                        Map.of()));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(site.here.committed("owes", A1)).isEqualTo(at(20, -1));
        assertThat(site.here.committed("other", A1)).isEqualTo(at(30, 3));
    }

    @Test
    @DisplayName(
            "Stale group offsets: a group or a log that cannot be read for a moment is waited for, and the others do not wait")
    void aFailedReadIsRetried() {
        site.here.commit("late", A0, at(120, 3));
        site.here.commit("g", A0, at(120, 3));
        site.here.commit("g", A1, at(120, 3));
        site.here.commit("secret", A0, at(120, 3));
        site.here.deny("secret");
        site.here.unreadable("late", "coordinator is loading");
        CompletableFuture<Void> settled = settling(Duration.ofSeconds(30)).settle(MIRROR, A0);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> at(100, -1).equals(site.here.committed("g", A0))))
                .isTrue();
        assertThat(settled).isNotDone();
        site.here.unreadable("late", null);
        done(settled);
        assertThat(site.here.committed("late", A0)).isEqualTo(at(100, -1));
        site.here.noLog(A1);
        CompletableFuture<Void> second = settling(Duration.ofSeconds(30)).settle(MIRROR, A1);
        int before = site.here.rangesAsked();
        assertThat(Poll.until(Duration.ofSeconds(10), () -> site.here.rangesAsked() > before + 1))
                .isTrue();
        assertThat(second).isNotDone();
        site.here.log(A1, 0, 40);
        done(second);
        assertThat(site.here.committed("g", A1)).isEqualTo(at(40, -1));
        assertThat(fenced).as("retries do not fence other daemons' stops").hasValue(2);
    }

    @Test
    void aGroupThatCannotBeCommittedDoesNotPreventClampingOthers() {
        site.here.commit("odd", A0, at(120, 3));
        site.here.commit("g", A0, at(120, 3));
        unfit = Set.of("odd");
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A0));
        assertThat(site.here.committed("g", A0)).isEqualTo(at(100, -1));
        assertThat(holders).hasSize(1).allMatch(FakeCommits::isClosed);
    }

    @Test
    void partitionsThatArriveDuringAPassAreSettledTogether() {
        fencing = new CompletableFuture<>();
        StopSettling settling = settling(Duration.ofSeconds(10));
        CompletableFuture<Void> first = settling.settle(MIRROR, A0);
        CompletableFuture<Void> second = settling.settle(MIRROR, A1);
        CompletableFuture<Void> third = settling.settle(MIRROR, A0);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> fenced.get() == 1)).isTrue();
        fencing.complete(null);
        done(first);
        done(second);
        done(third);
        assertThat(fenced).hasValue(2);
    }

    @Test
    void aStopDoesNotWaitIndefinitelyForCoordinatorsThatAreDown() {
        fencing = new CompletableFuture<>();
        StopSettling settling = settling(Duration.ofMillis(50));
        done(settling.settle(MIRROR, A0));
        assertThat(fencing).isNotDone();
        fencing = CompletableFuture.failedFuture(new IllegalStateException("not available"));
        done(settling.settle(MIRROR, A0));
        assertThat(fenced.get()).isGreaterThan(1);
    }

    @Test
    void aDeletedMirrorSettlesNothing() {
        done(settling(Duration.ofSeconds(10)).settle("gone", A0));
        assertThat(holders).isEmpty();
    }

    @Test
    void earlierTruncationsDoNotMoveTheOffsetsOfAConsistentFailover() {
        site.here.commit("g", A1, at(30, -1));
        site.here.commit("owes", A1, at(30, -1));
        site.cut(A1, 7, 20);
        site.topic.put(
                new RecordKey.GroupSync(MIRROR, "a", 7),
                new RecordValue.GroupSync(
                        1,
                        List.of(0, 1),
                        List.of(),
                        List.of(new CutOwed("owes", 1, 10, 30)),
                        List.of(),
                        List.of(),
                        0,
                        List.of(),
                        Map.of()));
        UUID id = Objects.requireNonNull(
                        site.topic.ask(view -> view.topics(MIRROR)).get("a"))
                .topicId();
        site.topic.put(
                new RecordKey.MirrorTopic(MIRROR, "a", 7, 9, "consistent"),
                StateValues.topic(id, Desired.STOPPED, false, false, 0).withRewind(new Rewind(Map.of(), true)));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(fenced).hasValue(1);
        assertThat(site.here.committed("g", A1)).isEqualTo(at(30, -1));
        assertThat(site.here.committed("owes", A1)).isEqualTo(at(30, -1));
    }

    @Test
    void partitionsThatArriveBeforeTheFirstPassJoinIt() {
        List<Runnable> delayed = new ArrayList<>();
        StopSettling settling = settling(Duration.ofSeconds(10), delayed::add);
        CompletableFuture<Void> both =
                CompletableFuture.allOf(settling.settle(MIRROR, A0), settling.settle(MIRROR, A1));

        delayed.forEach(Runnable::run);

        done(both);
        assertThat(fenced).hasValue(1);
    }

    @Test
    void groupsAtTheMarkAdvanceOnceAndAfterThoseThatAreClamped() {
        site.marked(A1, StateName.STOPPING, 40, 5_040);
        site.here.commit("done", A1, new CommittedOffset(40, 3, "stream time"));
        site.here.commit("lagging", A1, at(39, 3));
        site.here.commit("beyond", A1, new CommittedOffset(9_000, 3, "lost"));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(site.here.committed("done", A1)).isEqualTo(new CommittedOffset(5_041, -1, "stream time"));
        assertThat(site.here.committed("lagging", A1)).isEqualTo(at(39, 3));
        assertThat(site.here.committed("beyond", A1)).isEqualTo(at(5_041, -1));
        assertThat(holders).hasSize(1);
        assertThat(holders.get(0).commits()).map(Map::keySet).containsExactly(Set.of("beyond"), Set.of("done"));
    }

    @Test
    void aCommitAfterTheDecisionIsKeptAndOtherGroupsStillAdvance() {
        site.marked(A1, StateName.STOPPING, 40, 40);
        site.here.commit("rewound", A1, at(40, 3));
        site.here.commit("done", A1, at(40, 3));
        afterDecision = () -> site.here.commit("rewound", A1, at(7, 3));
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(site.here.committed("rewound", A1)).isEqualTo(at(7, 3));
        assertThat(site.here.committed("done", A1)).isEqualTo(at(41, -1));
    }

    @Test
    void aDaemonThatWasPausedThroughADrillCommitsNothing() {
        site.marked(A1, StateName.STOPPING, 40, 40);
        site.here.commit("done", A1, at(40, 3));
        afterDecision = () -> site.generation(8);
        done(settling(Duration.ofSeconds(10)).settle(MIRROR, A1));
        assertThat(holders).hasSize(1);
        assertThat(site.here.committed("done", A1)).isEqualTo(at(40, 3));
    }
}
