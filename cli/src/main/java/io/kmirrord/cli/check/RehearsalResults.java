// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Rehearsals;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the rehearsals that a readiness request causes. They arrive in heartbeats, which need no transaction. For one thread; blocks. */
record RehearsalResults(Invocation call, Destination destination) {
    private record Seen(Map<Integer, Rehearsal> results, List<String> pending, List<String> down) {}

    /** @param request empty if none was sent, so that only the faults of earlier rehearsals are known */
    ReadinessItem await(Waiter waiter, Optional<RecordKey.Request> request) {
        Set<Integer> brokers = destination.brokers();
        String id = request.map(RecordKey.Request::requestId).orElse("");
        Seen seen = waiter.until(
                () -> read(brokers, id),
                now -> request.isEmpty() || now.pending().isEmpty());
        ReadinessItem found = new Rehearsals(call.mirror(), seen.results()).item();
        if (found.risk() != Risk.NONE) {
            return found;
        }
        if (!seen.down().isEmpty()) {
            return ReadinessItem.of(Risk.NOT_REHEARSED, List.of(), seen.down());
        }
        return ReadinessItem.ifAny(Risk.NOT_REHEARSED, List.of(), seen.pending());
    }

    private Seen read(Set<Integer> brokers, String id) {
        Heartbeats heartbeats = call.heartbeats(destination);
        Seen seen = new Seen(new HashMap<>(), new ArrayList<>(), new ArrayList<>());
        for (int node : brokers) {
            RecordValue.Heartbeat heartbeat = heartbeats.byNode().get(node);
            if (heartbeat == null || !heartbeats.problem(node).isEmpty()) {
                seen.down().add("node " + node);
            } else {
                seen.results().put(node, heartbeat.rehearsal());
                if (!heartbeat.rehearsal().requestIds().contains(id)) {
                    seen.pending().add("node " + node);
                }
            }
        }
        return seen;
    }
}
