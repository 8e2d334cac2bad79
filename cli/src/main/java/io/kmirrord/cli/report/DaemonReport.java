// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.io.Durations;
import java.util.List;
import java.util.TreeMap;

/**
 * State of the daemon beside a node. Immutable.
 *
 * @param lastSign in UTC, by its own clock
 * @param problem why it does not act, empty if it does
 */
record DaemonReport(int node, String host, String version, boolean bridgeLinked, String lastSign, String problem) {

    static List<DaemonReport> of(Heartbeats heartbeats) {
        return new TreeMap<>(heartbeats.byNode())
                .entrySet().stream()
                        .map(entry -> new DaemonReport(
                                entry.getKey(),
                                entry.getValue().host(),
                                entry.getValue().daemonVersion(),
                                entry.getValue().bridgeLinked(),
                                Durations.utc(entry.getValue().atMs()),
                                heartbeats.problem(entry.getKey())))
                        .toList();
    }
}
