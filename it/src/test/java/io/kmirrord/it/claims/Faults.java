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
import org.apache.kafka.clients.admin.Admin;

/**
 * Faults of the destination's processes and of the daemons' way to the source. Applications reach the source directly.
 *
 * @param link carries all connections of the daemons to the source
 */
record Faults(Site destination, FaultLink link, Admin source) {
    void quota() {
        Quotas.limitConsumers(source, 20_000.0);
    }

    void network(Step step) {
        List<Runnable> faults = List.of(
                this::cutOffSource,
                link::reset,
                () -> link.halfOpen(Set.of(Direction.TO_CLIENT)),
                () -> link.change(conditions -> conditions.withDelay(Duration.ofMillis(300))));
        step.among(faults).run();
    }

    void cutOffSource() {
        link.admit(FaultLink.Admission.RESET);
        link.reset();
    }

    void killDaemon(Step step) {
        destination
                .daemons()
                .beside(step.among(destination.cluster().brokers()).id())
                .kill();
    }

    /** Leaves two brokers running, because they are also the controller quorum. */
    void killBroker(Step step) {
        List<KafkaNode> brokers = destination.cluster().brokers();
        if (brokers.stream().allMatch(KafkaNode::isAlive)) {
            step.among(brokers).kill();
        }
    }

    void repair() {
        link.heal();
        Quotas.limitConsumers(source, null);
        restartProcesses();
    }

    void restartProcesses() {
        destination.cluster().brokers().stream()
                .filter(broker -> !broker.isAlive())
                .forEach(KafkaNode::start);
        destination.daemons().byNode().values().stream()
                .filter(daemon -> !daemon.isAlive())
                .forEach(DaemonProcess::start);
    }
}
