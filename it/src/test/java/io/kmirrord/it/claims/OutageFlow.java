// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The clusters of a history with a cluster operator, in their current roles. Not thread-safe. */
final class OutageFlow {
    private final Testbed testbed;
    private final History history;
    private final Set<String> reported = new HashSet<>();
    private final List<ClusterOperator> activeFirst = new ArrayList<>();
    private final Map<String, String> mirrors;

    OutageFlow(OutageScenario scenario, Testbed testbed, History history) {
        this.testbed = testbed;
        this.history = history;
        this.mirrors = Map.of("east", scenario.mirror(), "west", "east");
        activeFirst.add(new ClusterOperator(
                scenario, scenario.west(), new Brokers("west", testbed.west(), scenario.mirror()), history));
        activeFirst.add(new ClusterOperator(
                scenario, scenario.east(), new Brokers("east", testbed.east(), scenario.mirror()), history));
    }

    Testbed testbed() {
        return testbed;
    }

    List<ClusterOperator> outages() {
        return List.copyOf(activeFirst);
    }

    ClusterOperator standbyOutage() {
        return activeFirst.get(1);
    }

    /** Returns the cluster that the applications use. */
    Brokers active() {
        return activeFirst.get(0).cluster();
    }

    Brokers standby() {
        return standbyOutage().cluster();
    }

    void swapRoles() {
        Collections.reverse(activeFirst);
    }

    /** Returns the operator of the mirror whose destination a cluster is or was. */
    Operator on(Brokers cluster) {
        return new Operator(
                testbed.namedClusters(), cluster.name(), requireNonNull(mirrors.get(cluster.name())), history);
    }

    /** Records a false claim, unless an earlier check has found the same. */
    void violation(String description) {
        if (reported.add(description)) {
            history.violation(description);
        }
    }

    /** Ends an outage, and waits for its replicas and its daemon. */
    void repair(ClusterOperator outage) {
        outage.repair();
        Brokers cluster = outage.cluster();
        cluster.site().cluster().brokers().forEach(broker -> broker.awaitReady(Patience.RECOVERY));
        cluster.await("all replicas are in sync", () -> outage.outOfSync().isEmpty());
        cluster.await(
                "all daemons work",
                () -> !on(cluster).report("describe").findValuesAsText("code").contains("DAEMON_DOWN"));
    }
}
