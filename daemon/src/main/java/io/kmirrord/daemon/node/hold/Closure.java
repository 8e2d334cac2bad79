// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.model.view.Takeover;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The action of a source on one of its topics after reading a cluster that mirrors it (I31). Closing the active cluster is the worst
 * outcome, so any doubt leaves the topic open. Pure.
 */
sealed interface Closure {

    /** The topic stays as it is. */
    record Keep() implements Closure {}

    /** The topic stays open although it was failed over, which is a finding. */
    record Warn() implements Closure {}

    /** The holds are written in this order. */
    record Write(List<Hold> steps) implements Closure {}

    /**
     * Decides.
     *
     * @param fence this cluster's, null if the topic was never a mirror topic; it outlasts the mirror that wrote it
     * @param hold this cluster's, null if the topic never had one
     */
    static Closure of(PeerTopic peer, @Nullable Fence fence, @Nullable Hold hold) {
        if (fence != null && !isOpen(fence)) {
            // The stop of this cluster's own mirror releases any hold.
            return new Keep();
        }
        boolean inForce = hold != null && hold.step() != Hold.Step.RELEASED;
        if (hold != null
                && inForce
                && !(hold.isOfFailover() && hold.destination().equals(peer.destination()))) {
            return new Keep();
        }
        Takeover takeover = peer.takeover();
        if (hold != null && hold.isForcedAbort() && hold.destination().equals(peer.destination())) {
            // The operator has opened this cluster without the peer. The first sight of the peer settles which
            // failover preceded that, and only a later one closes the topic.
            long attempt = Math.max(hold.attempt(), takeover == null ? 0 : takeover.atMs());
            return new Write(List.of(new Hold(attempt, Hold.Step.RELEASED, 0, hold.mirror(), "")));
        }
        // A stop raises the leader epochs to its stop epoch, so the peer has replicated after this cluster's last
        // opening only if it saw them.
        boolean takenOver = takeover != null
                && takeover.generation() == peer.generation()
                && peer.failedOver()
                && (fence == null || fence.stopEpoch() <= peer.seenEpoch());
        if (takeover != null && isReopened(takeover, hold, peer)) {
            return new Keep();
        }
        boolean closes =
                takeover != null && takenOver && takeover.verdict() == Takeover.Verdict.CLOSE && !peer.restored();
        if (takeover != null && closes && (hold == null || hold.attempt() < takeover.atMs())) {
            return close(Hold.ofFailover(takeover.atMs(), peer.mirror(), peer.destination()), hold);
        }
        if (hold != null && inForce) {
            if (hasRestarted(peer, hold)) {
                return new Write(List.of(hold.at(Hold.Step.RELEASED)));
            }
            // The daemon that started to close the topic may have died.
            return hold.isPending() ? close(hold, hold) : new Keep();
        }
        // A higher attempt was made after this cluster had learned of the failover and stayed open, or is another
        // standby's failover.
        return takenOver ? new Warn() : new Keep();
    }

    /** Returns whether a released hold is that of this failover. The operator has then opened the topic, and repeating the failover does not close it. */
    private static boolean isReopened(Takeover takeover, @Nullable Hold hold, PeerTopic peer) {
        return hold != null
                && hold.step() == Hold.Step.RELEASED
                && hold.isOfFailover()
                && hold.destination().equals(peer.destination())
                && takeover.firstMs() <= hold.attempt()
                && hold.attempt() <= takeover.atMs();
    }

    /** Returns whether every partition of a fenced topic is open. */
    static boolean isOpen(Fence fence) {
        return fence.phase() == Phase.STOPPED
                && fence.exceptions().values().stream().allMatch(phase -> phase == Phase.STOPPED);
    }

    /**
     * Returns whether the peer has started the topic again after the hold's failover. A restored state can show the generation of that
     * failover as running. Only a mirror other than the one that failed over is ordered by its time, and an error then leaves the hold.
     */
    private static boolean hasRestarted(PeerTopic peer, Hold hold) {
        Takeover takeover = peer.takeover();
        if (takeover != null && takeover.atMs() >= hold.attempt()) {
            return takeover.firstMs() > hold.attempt() || takeover.generation() < peer.generation();
        }
        return peer.generation() > hold.attempt();
    }

    /** The controller accepts a commit only after the earlier steps of its attempt, or after another commit. */
    private static Closure close(Hold next, @Nullable Hold present) {
        Hold.Step reached = present == null ? Hold.Step.RELEASED : present.step();
        boolean same = present != null && present.attempt() == next.attempt();
        List<Hold.Step> steps;
        if (reached == Hold.Step.COMMITTED || (same && reached == Hold.Step.CLOSED)) {
            steps = List.of(Hold.Step.COMMITTED);
        } else {
            steps = List.of(Hold.Step.DRAINING, Hold.Step.CLOSED, Hold.Step.COMMITTED);
        }
        return new Write(steps.stream().map(next::at).toList());
    }
}
