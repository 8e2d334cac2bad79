// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.statetopic.Build;
import java.util.List;
import java.util.TreeMap;

/**
 * State of the daemon beside a node. Immutable.
 *
 * @param lastSign in UTC, by its own clock
 * @param problem why it is not working, empty if it is
 * @param commit that the daemon was built from, or {@code unknown}
 */
record DaemonReport(
        int node, String host, String version, boolean bridgeLinked, String lastSign, String problem, String commit) {

    static List<DaemonReport> of(Heartbeats heartbeats) {
        return new TreeMap<>(heartbeats.byNode())
                .entrySet().stream()
                        .map(entry -> new DaemonReport(
                                entry.getKey(),
                                entry.getValue().host(),
                                Build.parse(entry.getValue().daemonVersion()).version(),
                                entry.getValue().bridgeLinked(),
                                Durations.utc(entry.getValue().atMs()),
                                heartbeats.problem(entry.getKey()),
                                Build.parse(entry.getValue().daemonVersion()).commit()))
                        .toList();
    }
}
