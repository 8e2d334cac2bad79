// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.desired;
import static io.kmirrord.statemachine.Walk.log;
import static io.kmirrord.statemachine.Walk.rewind;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Unless a test says otherwise, the mirrored data ends at offset 80 and the target is 50. */
final class RewindTest {
    private static final int E = 1 << 20;
    private static final DesiredState CLOSED = rewind(1, 50, false);
    private static final DesiredState PLAIN = desired(1, 2, Desired.STOPPED);
    private static final FenceSeen STOPPING = new FenceSeen(1, FencePhase.STOPPING, E);
    private static final LocalLog LOG = log(80, new EpochStart(5, 0), new EpochStart(6, 70));

    private static Walk describing() {
        return Walk.mirroring().request(CLOSED).stopAt(80);
    }

    private static Walk salvaged(Walk walk) {
        return walk.result(id -> new Event.Salvaged(id, 80, 30, 1_000_000));
    }

    private static Walk truncating() {
        return salvaged(describing().described(LOG));
    }

    private static Walk truncated(Walk walk) {
        return walk.result(id -> new Event.CutDone(id, 50))
                .result(Event.BarrierReached::new)
                .result(id -> new Event.HighWatermarkReached(id, 50, 5));
    }

    private static Walk marked(Walk walk) {
        return walk.result(Event.OpenAborted::new).result(id -> new Event.MarkPut(id, 52));
    }

    private static Walk waiting() {
        return marked(truncated(truncating()).lead(E, CLOSED).stopAt(50));
    }

    /** Another daemon, which knows only the state topic and the fence. */
    private static Walk successor(Walk dead, int leaderEpoch, DesiredState desired) {
        return new Walk().lead(leaderEpoch, desired, Walk.SETTINGS, dead.recorded(), STOPPING);
    }

    private static Effect lastEffect(Walk walk) {
        List<Effect> effects = walk.last().effects();
        return effects.get(effects.size() - 1);
    }

    private static List<Effect> effects(Walk walk) {
        return walk.steps().stream().flatMap(step -> step.effects().stream()).toList();
    }

    private static Position position(Walk walk) {
        return Objects.requireNonNull(walk.recorded().position());
    }

    private static LocalLog logFrom(long start, long end) {
        return new LocalLog(start, end, end, List.of(new EpochStart(5, start)), false, false, List.of());
    }

    private static void requireRejected(Walk walk, String detail) {
        assertThat(walk.state()).isInstanceOfSatisfying(PartitionState.Failed.class, failed -> {
            assertThat(failed.failure().code()).isEqualTo(FailureCode.REWIND_REJECTED);
            assertThat(failed.failure().detail()).contains(detail);
            assertThat(failed.nextRetryMs()).isNegative();
        });
        assertThat(walk.recorded().rewound()).isFalse();
    }

    @Test
    void salvagesAndTruncatesBeyondTheLimitsAndRecordsThePositionAtTheTarget() {
        Walk walk = describing().described(LOG);
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(), 50, 0, SalvageReason.REWIND, new SalvageOrigin(SalvageOrigin.FAILOVER, 50, -1, -1)));
        assertThat(lastEffect(salvaged(walk))).isEqualTo(new Effect.Truncate(walk.id(), 50, 80, E));
        assertThat(walk.recorded().position()).isNull();
        truncated(walk);
        assertThat(position(walk).lmo()).isEqualTo(50);
        assertThat(position(walk).lme()).isEqualTo(5);
        assertThat(lastEffect(walk)).isEqualTo(new Effect.RaiseEpoch(walk.id(), E));
        assertThat(walk.recorded().memory().cuts().records()).isEqualTo(30);
        assertThat(lastEffect(walk.lead(E, CLOSED).stopAt(50))).isEqualTo(new Effect.AbortOpen(walk.id(), List.of(7L)));
    }

    @Test
    void opensOnlyWithPermission() {
        Walk walk = waiting().request(rewind(2, 50, false));
        assertThat(walk.recorded().rewound()).isTrue();
        Walk next = marked(successor(walk, E + 1, rewind(2, 50, false)).stopAt(50));
        assertThat(next.recorded().rewound()).isTrue();
        assertThat(effects(walk)).noneMatch(Effect.OpenPartition.class::isInstance);
        assertThat(effects(next)).noneMatch(Effect.OpenPartition.class::isInstance);
        assertThat(lastEffect(next.request(rewind(3, 50, true)))).isEqualTo(new Effect.OpenPartition(next.id(), E));
        assertThat(next.result(Event.PartitionOpened::new).recorded().state()).isEqualTo(StateName.STOPPED);
        assertThat(position(next).lmo()).isEqualTo(50);
    }

    @Test
    void aPartitionWithoutATargetStopsWhereItIsAndWaits() {
        DesiredState unlisted = new DesiredState(
                1, 1, Desired.STOPPED, false, false, Map.of(), Map.of(), new Rewind(Map.of(), false), 0);
        Walk walk = marked(
                Walk.mirroring().request(unlisted).stopAt(80).lead(E, unlisted).stopAt(80));
        assertThat(walk.recorded().rewound()).isTrue();
        assertThat(position(walk).lmo()).isEqualTo(80);
    }

    @Test
    void aLeaderThatMissedTheTruncationRepeatsItAndTheMarkers() {
        for (Walk dead : List.of(truncating(), waiting())) {
            Walk next =
                    truncated(salvaged(successor(dead, E + 1, CLOSED).stopAt(80).described(LOG)));
            assertThat(lastEffect(next)).isEqualTo(new Effect.AbortOpen(next.id(), List.of(7L)));
            assertThat(position(next).lmo()).isEqualTo(50);
            assertThat(next.recorded().memory().cuts().count()).isOne();
        }
    }

    @Test
    void compactionOnOtherReplicasDoesNotForceReplicationFromScratch() {
        LocalLog compacted = new LocalLog(
                0, 80, 80, LOG.epochs(), true, true, List.of(new ReplicaLog(1, 10), new ReplicaLog(2, Long.MAX_VALUE)));
        assertThat(lastEffect(salvaged(describing().described(compacted)))).isInstanceOf(Effect.Truncate.class);
    }

    @Test
    void aTargetAtTheLogStartEmptiesTheLogAlsoAfterACrashBetweenTheHalves() {
        Walk walk = salvaged(describing().described(logFrom(50, 80)));
        assertThat(lastEffect(walk)).isEqualTo(new Effect.RestartAt(walk.id(), 50, 80));
        Walk next = successor(walk, 21, CLOSED).stopAt(0).described(Walk.EMPTY);
        assertThat(lastEffect(next)).isEqualTo(new Effect.RestartAt(next.id(), 50, 0));
    }

    @Test
    void aLogThatDoesNotMatchThePlanFails() {
        requireRejected(describing().described(logFrom(0, 40)), "[0..40)");
        requireRejected(describing().described(Walk.EMPTY), "[0..0)");
        requireRejected(describing().described(logFrom(60, 80)), "[60..80)");
        requireRejected(describing().described(log(80, new EpochStart(6, 0))), "leader epoch 6");
        requireRejected(
                Walk.mirroring()
                        .request(CLOSED)
                        .result(id -> new Event.FencePut(id, E))
                        .result(id -> new Event.HighWatermarkReached(id, 50, 6)),
                "leader epoch 6");
    }

    @Test
    void theMarkersOfAnotherStopAreNeverTruncated() {
        requireRejected(describing().described(log(82, new EpochStart(5, 0), new EpochStart(E, 80))), "from offset 80");
        Walk late = describing().described(LOG).result(id -> new Event.Salvaged(id, 82, 30, 900));
        assertThat(effects(late)).noneMatch(Effect.Truncate.class::isInstance);
        assertThat(lastEffect(late)).isInstanceOf(Effect.PutFence.class);
    }

    @Test
    void theRecordsOfLocalClientsAreNeverTruncated() {
        requireRejected(new Walk().lead(20, CLOSED).stopAt(80), "replication had not started");
    }

    @Test
    void aRecordedPositionIsNeverChanged() {
        requireRejected(waiting().request(rewind(2, 40, true)).stopAt(50), "LMO 50");
        requireRejected(Walk.stopping().stopAt(80).request(rewind(2, 50, false)).stopAt(80), "LMO 80");
    }

    @Test
    void aRejectedTruncationFailsAndAPlainStopDoesNotCountIt() {
        requireRejected(truncating().fail(FailureCode.TAIL_DIFFERS), "injected");
        requireRejected(truncating().fail(FailureCode.UPLOADED_DATA), "injected");
        Walk walk = truncating().fail(FailureCode.LOG_MOVED).result(Event.RetryDue::new);
        requireRejected(salvaged(walk.stopAt(80).described(LOG)).fail(FailureCode.LOG_MOVED), "injected");
        marked(walk.request(PLAIN).stopAt(80).lead(E, PLAIN).stopAt(80));
        assertThat(lastEffect(walk)).isInstanceOf(Effect.OpenPartition.class);
        assertThat(position(walk).lmo()).isEqualTo(80);
        assertThat(walk.recorded().memory().cuts()).isEqualTo(Cuts.NONE);
    }

    @Test
    void aFailedSalvageTruncatesNothing() {
        Walk walk = describing().described(LOG).fail(FailureCode.SALVAGE_FAILED);
        assertThat(walk.state().name()).isEqualTo(StateName.FAILED);
        assertThat(effects(walk)).noneMatch(Effect.Truncate.class::isInstance);
    }

    @Test
    void aPlainStopOpensAWaitingPartitionAndEndsASalvage() {
        assertThat(lastEffect(waiting().request(PLAIN))).isInstanceOf(Effect.OpenPartition.class);
        Walk walk = describing().described(LOG);
        EffectId salvage = walk.id();
        walk.request(PLAIN).on(new Event.Salvaged(salvage, 80, 30, 900)).stopAt(80);
        assertThat(effects(walk)).noneMatch(Effect.Truncate.class::isInstance);
        assertThat(position(walk).lmo()).isEqualTo(80);
    }

    @Test
    void aPartitionThatWasOpenedByItsFenceIsRecordedAsStopped() {
        Walk next = new Walk()
                .lead(E + 1, CLOSED, Walk.SETTINGS, waiting().recorded(), new FenceSeen(1, FencePhase.STOPPED, E));
        assertThat(next.recorded().state()).isEqualTo(StateName.STOPPED);
    }

    @Test
    void aConsistentFailoverMovesTheContactTimeBackByItsWindow() {
        Settings settings = MirrorSettings.usable(Map.of("source.profile", "east", "consistent.failover", "true"))
                .orElseThrow()
                .forTopic(true);
        Walk walk = Walk.mirroring(settings).result(id -> new Event.FetchProgressed(id, 80, true));
        long contactMs = walk.memory().contactMs();

        walk.request(Walk.rewind(1, 50, false))
                .stopAt(80)
                .described(Walk.log(80, new EpochStart(5, 0)))
                .result(id -> new Event.Salvaged(id, 80, 30, 300))
                .result(id -> new Event.CutDone(id, 50))
                .result(Event.BarrierReached::new)
                .result(id -> new Event.HighWatermarkReached(id, 50, 5));

        assertThat(Recorded.earliestContactMs(List.of(walk.recorded()))).isEqualTo(contactMs - 60_000);
    }
}
