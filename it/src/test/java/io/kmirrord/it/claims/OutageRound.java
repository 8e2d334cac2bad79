// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.OutageScenario.Trouble;
import java.util.List;

/** Plays the scenario of a seed with a cluster operator on a mirror of its own, and removes it afterwards. Not thread-safe. */
final class OutageRound implements AutoCloseable {
    private final OutageScenario scenario;
    private final Testbed testbed;
    private final History history;
    private final OutageFlow flow;
    private final Traffic traffic;
    private final ReplicaAudit audit;
    private final OutageMoves moves;

    OutageRound(OutageScenario scenario, Testbed testbed, History history) {
        this.scenario = scenario;
        this.testbed = testbed;
        this.history = history;
        this.flow = new OutageFlow(scenario, testbed, history);
        this.traffic = new Traffic(scenario);
        this.audit = new ReplicaAudit(scenario, flow, traffic);
        this.moves = new OutageMoves(scenario, flow, traffic, audit);
    }

    void play() {
        history.add(scenario.toString());
        traffic.createTopics(flow.active());
        traffic.insert(flow.active());
        FirstStart.start(flow.on(flow.standby()), testbed, option -> false, scenario.mirror() + "-.*", "earliest");
        traffic.compact(flow.active());
        audit.replicated();
        for (int index = 0; index < scenario.moves().size(); index++) {
            startOutages(index);
            history.add(scenario.moves().get(index).toString());
            moves.perform(scenario.moves().get(index));
            // This order removes the first records of the new leader epoch.
            traffic.compact(flow.active());
            traffic.insert(flow.active());
            checkMirroring();
        }
        flow.outages().forEach(ClusterOperator::repair);
        flow.outages().forEach(flow::repair);
        history.add("all replicas are in sync");
        audit.recovered();
        history.add("removing the mirrors");
        testbed.clear(scenario.mirror(), history);
    }

    /** The existing tables get no new records, so that a dead leader's last epoch can be the last mirrored one. */
    private void startOutages(int move) {
        List<ClusterOperator> due = flow.outages().stream()
                .filter(outage -> outage.startsBefore(move))
                .toList();
        due.forEach(outage -> outage.start(traffic, outage.cluster().equals(flow.active())));
        if (!due.isEmpty()) {
            checkMirroring();
        }
    }

    private void checkMirroring() {
        if (!moves.isMirroring()) {
            return;
        }
        if (flow.standbyOutage().has(Trouble.FULL_DISK)) {
            audit.respectsDiskFloor();
            return;
        }
        // Discovery waits for the daemon of every running broker.
        if (!flow.standbyOutage().has(Trouble.DAEMON_KILLED)) {
            traffic.createAnotherTopic(flow.active());
        }
        audit.replicated();
    }

    @Override
    public void close() {
        traffic.close();
    }
}
