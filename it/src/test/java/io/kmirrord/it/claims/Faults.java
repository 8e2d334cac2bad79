// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.fixture.Quotas;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.fault.Direction;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Restarts, and faults of east's processes and of its daemons' network path to west. Applications reach both clusters directly. */
record Faults(Testbed testbed) {
    void quota() {
        Quotas.limitConsumers(testbed.west().offsets().admin(), 20_000.0);
    }

    void network(Step step) {
        List<Consumer<FaultLink>> faults = List.of(
                Faults::cutOff,
                FaultLink::reset,
                link -> link.halfOpen(Set.of(Direction.TO_CLIENT)),
                link -> link.change(conditions -> conditions.withDelay(Duration.ofMillis(300))));
        testbed.links().values().forEach(step.among(faults));
    }

    void cutOffSource() {
        testbed.links().values().forEach(Faults::cutOff);
        testbed.blind("west");
    }

    private static void cutOff(FaultLink link) {
        link.admit(FaultLink.Admission.RESET);
        link.reset();
    }

    void killDaemon(Step step) {
        Site east = testbed.east();
        east.daemons().beside(step.among(east.cluster().brokers()).id()).kill();
    }

    /** Leaves two brokers running, because they are also the controller quorum. A single broker starts again immediately. */
    void killBroker(Step step) {
        List<KafkaNode> brokers = testbed.east().cluster().brokers();
        if (brokers.stream().allMatch(KafkaNode::isAlive)) {
            step.among(brokers).kill();
        }
        if (brokers.size() == 1) {
            brokers.get(0).start();
        }
    }

    /** Shuts down and starts each broker of one cluster in turn, together with its daemon. */
    void rollingRestart(Step step) {
        restartProcesses();
        Site site = restartsWest(step) ? testbed.west() : testbed.east();
        for (KafkaNode broker : site.cluster().brokers()) {
            DaemonProcess daemon = site.daemons().beside(broker.id());
            daemon.stop();
            broker.restart();
            daemon.start();
        }
    }

    static boolean restartsWest(Step step) {
        return step.choice() % 2 == 0;
    }

    void repair() {
        testbed.links().values().forEach(FaultLink::heal);
        testbed.connect();
        Quotas.limitConsumers(testbed.west().offsets().admin(), null);
        restartProcesses();
    }

    void restartProcesses() {
        testbed.east().cluster().brokers().stream()
                .filter(broker -> !broker.isAlive())
                .forEach(KafkaNode::start);
        testbed.east().daemons().start();
    }
}
