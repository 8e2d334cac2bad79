// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.Map;

/** A program that replicates topics from the source. Not thread-safe. */
interface Copier {
    /** The broker that leads all partitions of the source. */
    String SOURCE = "source broker";

    /** The process between both clusters. */
    String COPIER = "daemon or worker";

    /** The broker that hosts the replicated topic. */
    String DESTINATION = "destination broker";

    /** Returns the display name. */
    String name();

    /** Returns how long a replication may run before its timing starts. */
    default Duration untimed() {
        return Duration.ofSeconds(4);
    }

    /** Starts replicating a topic from its beginning, without waiting for completion. */
    void start(Topic topic);

    /** Returns the replicated fraction of a topic, from 0 to 1; at most 0 if the replica does not exist yet. */
    double copied(Topic topic);

    /** Stops replicating a topic, and removes its replica. */
    void remove(Topic topic);

    /** Returns the pids of the participating processes, by role. */
    Map<String, Long> processes();

    /** Returns the key in {@link #processes()} of the process with this role for a replica, counted from 1. */
    static String numbered(String role, int replica) {
        return replica == 1 ? role : role + " " + replica;
    }
}
