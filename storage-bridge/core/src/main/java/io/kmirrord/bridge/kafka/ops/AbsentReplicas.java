// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import java.util.List;
import java.util.Objects;

/**
 * Has the controller record the replicas that miss a truncation, so that the leader need not wait for them (decision 0004). Blocks, so
 * no lock may be held. Thread-safe.
 */
record AbsentReplicas(ControllerLinks controllers) {
    /**
     * Records the out-of-sync replicas before the log changes, and drops those that were reassigned away. This reaches every replica
     * whose broker restarts, even if the leader dies right after the truncation.
     *
     * @param removes whether the truncation removes offsets from the leader's log
     */
    void before(Replica replica, int leaderEpoch, long offset, boolean removes) throws BridgeException {
        List<Integer> absent = removes ? replica.outOfSync() : List.of();
        KnownReplicas known = replica.known();
        if (!absent.isEmpty()
                || known == null
                || !replica.assigned().containsAll(known.since().keySet())) {
            send(replica, leaderEpoch, offset, absent, false);
        }
    }

    /** Records the replicas that have not followed a truncation, in a new leader epoch. This also reaches those that are running. */
    void after(Replica replica, int leaderEpoch, long offset, List<Integer> absent) throws BridgeException {
        send(replica, leaderEpoch, offset, absent, true);
    }

    private void send(Replica replica, int leaderEpoch, long offset, List<Integer> absent, boolean raise)
            throws BridgeException {
        replica.checkMirrored();
        Request request = new Request.DistrustReplicas(
                Objects.requireNonNull(replica.fence()).ref(),
                replica.id().truncatedTo(offset),
                leaderEpoch,
                absent,
                raise);
        controllers.askActive(request);
    }
}
