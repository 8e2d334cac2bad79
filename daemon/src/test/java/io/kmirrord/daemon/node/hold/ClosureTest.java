// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.model.view.Takeover.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** East mirrors a topic of this cluster in generation 100, has seen its leader epoch 40, and was failed over at time 500. */
final class ClosureTest {

    private static final Takeover CLOSE = new Takeover(100, Verdict.CLOSE, 0, 500, 500);
    private static final Hold HOLD = Hold.ofFailover(500, "west", "east-id");
    private static final PeerTopic FAILED_OVER = peer(100, CLOSE, true);

    private static final Closure KEEP = new Closure.Keep();
    private static final Closure WARN = new Closure.Warn();
    private static final Closure CLOSES = write(HOLD.at(Hold.Step.DRAINING), HOLD.at(Hold.Step.CLOSED), HOLD);
    private static final Closure RELEASES = write(HOLD.at(Hold.Step.RELEASED));

    record Case(
            String name,
            PeerTopic peer,
            @Nullable Fence fence,
            @Nullable Hold hold,
            Closure expected) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static PeerTopic peer(long generation, @Nullable Takeover takeover, boolean failedOver) {
        return new PeerTopic("east-id", "west", generation, takeover, failedOver, false, 40);
    }

    private static Fence fence(Phase phase, int stopEpoch) {
        return new Fence("east", 7, phase, stopEpoch, new TreeMap<>());
    }

    private static Hold switchover(long attempt, Hold.Step step) {
        return new Hold(attempt, step, attempt + 60, "west", "east-id");
    }

    private static Closure write(Hold... steps) {
        return new Closure.Write(List.of(steps));
    }

    static List<Case> peers() {
        PeerTopic restored = new PeerTopic("east-id", "west", 100, CLOSE, true, true, 40);
        return List.of(
                new Case("a failover", FAILED_OVER, null, null, CLOSES),
                new Case("a running mirror, drill, stop or promotion", peer(100, null, false), null, null, KEEP),
                new Case("the same after a failover that opened nothing", peer(100, CLOSE, false), null, null, KEEP),
                new Case("a failover from before the upgrade", peer(100, null, true), null, null, KEEP),
                new Case("the record of an earlier generation", peer(600, CLOSE, true), null, null, KEEP),
                new Case("the source responded", peer(100, CLOSE.with(Verdict.RESPONDED), true), null, null, WARN),
                new Case("no verdict yet", peer(100, CLOSE.with(Verdict.UNDECIDED), true), null, null, WARN),
                new Case("a failover in a restored state", restored, null, null, WARN),
                new Case("the same, already closed", restored, null, HOLD, KEEP),
                new Case("the same, opened since", restored, fence(Phase.STOPPED, 80), null, KEEP));
    }

    static List<Case> fences() {
        PeerTopic unreplicated = new PeerTopic("east-id", "west", 100, CLOSE, true, false, -1);
        Fence partly = new Fence("east", 7, Phase.STOPPED, 40, new TreeMap<>(Map.of(1, Phase.STOPPING)));
        return List.of(
                new Case("opened long before the failover", FAILED_OVER, fence(Phase.STOPPED, 20), null, CLOSES),
                new Case("opened just before east started", FAILED_OVER, fence(Phase.STOPPED, 40), null, CLOSES),
                new Case("opened by a cancelled failback", FAILED_OVER, fence(Phase.STOPPED, 41), null, KEEP),
                new Case(
                        "opened by a switchover back, or in a chain",
                        FAILED_OVER,
                        fence(Phase.STOPPED, 80),
                        null,
                        KEEP),
                new Case(
                        "the same after its hold",
                        FAILED_OVER,
                        fence(Phase.STOPPED, 80),
                        HOLD.at(Hold.Step.RELEASED),
                        KEEP),
                new Case("east failed over before it replicated", unreplicated, fence(Phase.STOPPED, 20), null, KEEP),
                new Case("a failback is preparing", FAILED_OVER, fence(Phase.PREPARING, -1), null, KEEP),
                new Case("a failback is replicating", FAILED_OVER, fence(Phase.MIRRORING, -1), HOLD, KEEP),
                new Case("a partition is not open yet", FAILED_OVER, partly, null, KEEP));
    }

    static List<Case> holds() {
        Hold earlier = Hold.ofFailover(50, "west", "east-id");
        return List.of(
                new Case("already closed", FAILED_OVER, null, HOLD, KEEP),
                new Case("interrupted while draining", FAILED_OVER, null, HOLD.at(Hold.Step.DRAINING), CLOSES),
                new Case("interrupted before the commit", FAILED_OVER, null, HOLD.at(Hold.Step.CLOSED), write(HOLD)),
                new Case("reopened by the operator", FAILED_OVER, null, HOLD.at(Hold.Step.RELEASED), KEEP),
                new Case(
                        "reopened, and the failover is repeated",
                        peer(100, new Takeover(100, Verdict.CLOSE, 0, 900, 500), true),
                        null,
                        HOLD.at(Hold.Step.RELEASED),
                        KEEP),
                new Case(
                        "a switchover was aborted after the operator had reopened the topic",
                        FAILED_OVER,
                        null,
                        switchover(600, Hold.Step.RELEASED),
                        WARN),
                new Case(
                        "the same at the failover's time",
                        FAILED_OVER,
                        null,
                        switchover(500, Hold.Step.RELEASED),
                        WARN),
                new Case(
                        "the same, opened since",
                        FAILED_OVER,
                        fence(Phase.STOPPED, 80),
                        switchover(600, Hold.Step.RELEASED),
                        KEEP),
                new Case(
                        "another standby's failover with a fast clock was released",
                        FAILED_OVER,
                        null,
                        Hold.ofFailover(600, "west", "north-id").at(Hold.Step.RELEASED),
                        WARN),
                new Case(
                        "a switchover was aborted before",
                        FAILED_OVER,
                        null,
                        switchover(400, Hold.Step.RELEASED),
                        CLOSES),
                new Case("an earlier failover was released", FAILED_OVER, null, earlier.at(Hold.Step.RELEASED), CLOSES),
                new Case("an earlier failover is still held", FAILED_OVER, null, earlier, write(HOLD)),
                new Case("a pending switchover", FAILED_OVER, null, switchover(400, Hold.Step.CLOSED), KEEP),
                new Case("a committed switchover", FAILED_OVER, null, switchover(400, Hold.Step.COMMITTED), KEEP),
                new Case("an unreadable hold", FAILED_OVER, null, Hold.UNREADABLE, KEEP));
    }

    static List<Case> forcedAborts() {
        Hold forced = new Hold(400, Hold.Step.RELEASED, 0, "west", "east-id");
        Hold seenBefore = new Hold(400, Hold.Step.RELEASED, 0, "west", "");
        Hold seenAfter = new Hold(500, Hold.Step.RELEASED, 0, "west", "");
        Hold renewed = Hold.ofFailover(501, "west", "east-id");
        return List.of(
                new Case("east had failed over", FAILED_OVER, null, forced, write(seenAfter)),
                new Case("which stays a finding", FAILED_OVER, null, seenAfter, WARN),
                new Case(
                        "until the failover is repeated",
                        peer(100, new Takeover(100, Verdict.CLOSE, 0, 501, 500), true),
                        null,
                        seenAfter,
                        write(renewed.at(Hold.Step.DRAINING), renewed.at(Hold.Step.CLOSED), renewed)),
                new Case("east was failing over", peer(100, CLOSE, false), null, forced, write(seenAfter)),
                new Case("east still replicates", peer(100, null, false), null, forced, write(seenBefore)),
                new Case("and fails over later", FAILED_OVER, null, seenBefore, CLOSES),
                new Case(
                        "another standby does not settle it",
                        peer(100, null, false),
                        null,
                        new Hold(400, Hold.Step.RELEASED, 0, "west", "north-id"),
                        KEEP));
    }

    static List<Case> restarts() {
        Takeover again = new Takeover(600, Verdict.RESPONDED, 0, 700, 700);
        return List.of(
                new Case("east has started again", peer(600, CLOSE, false), null, HOLD, RELEASES),
                new Case("the same with a slow clock", peer(101, CLOSE, false), null, HOLD, RELEASES),
                new Case("the same with a new mirror", peer(600, null, false), null, HOLD, RELEASES),
                new Case("and has failed over without closing", peer(600, again, true), null, HOLD, RELEASES),
                new Case(
                        "the failover was repeated, and the state restored",
                        new PeerTopic(
                                "east-id", "west", 100, new Takeover(100, Verdict.CLOSE, 0, 900, 500), true, true, 40),
                        null,
                        HOLD,
                        KEEP),
                new Case("east's state was restored from before", peer(100, null, false), null, HOLD, KEEP),
                new Case(
                        "another standby runs",
                        peer(600, null, false),
                        null,
                        Hold.ofFailover(500, "west", "north-id"),
                        KEEP),
                new Case(
                        "a switchover's hold stays",
                        peer(600, CLOSE, false),
                        null,
                        switchover(500, Hold.Step.COMMITTED),
                        KEEP));
    }

    @ParameterizedTest
    @MethodSource({"peers", "fences", "holds", "forcedAborts", "restarts"})
    void decides(Case given) {
        assertThat(Closure.of(given.peer(), given.fence(), given.hold())).isEqualTo(given.expected());
    }
}
