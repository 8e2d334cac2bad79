// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.sandbox;

import io.kmirrord.lab.site.Site;
import io.kmirrord.lab.site.SiteSecurity;
import io.kmirrord.lab.site.SiteSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Processes that {@code sandbox up} started, as written to sandbox.json. Immutable.
 *
 * @param format of the file, now 1
 * @param topics that the daemons mirror
 * @param processes in the order in which they were started
 * @param clients the client files with credentials; null without security
 */
record SandboxState(
        int format,
        String dir,
        String socketDir,
        ClusterEntry source,
        ClusterEntry destination,
        List<String> topics,
        List<ProcessEntry> processes,
        @Nullable List<SiteSecurity.ClientFile> clients) {
    static final int FORMAT = 1;

    /** A cluster as clients see it. */
    record ClusterEntry(String kafkaVersion, String bootstrapServers) {}

    SandboxState {
        topics = List.copyOf(topics);
        processes = List.copyOf(processes);
        clients = clients == null ? null : List.copyOf(clients);
    }

    /** Returns the state that marks the directory before anything else runs. In this state, stopping {@code up} stops the sandbox. */
    static SandboxState starting(Path dir, SiteSpec spec, List<String> topics, ProcessEntry up) {
        return new SandboxState(
                FORMAT,
                dir.toString(),
                dir.resolve("sockets").toString(),
                new ClusterEntry(spec.sourceVersion().toString(), ""),
                new ClusterEntry(spec.destinationVersion().toString(), ""),
                topics,
                List.of(up),
                null);
    }

    static SandboxState of(Site site, List<String> topics) {
        var processes = new ArrayList<ProcessEntry>();
        site.source().nodes().forEach(node -> processes.add(ProcessEntry.of("source", node, null)));
        site.destination()
                .nodes()
                .forEach(node -> processes.add(
                        ProcessEntry.of("destination", node, site.bridges().socket(node.id()))));
        site.daemons()
                .forEach((node, daemon) -> processes.add(
                        ProcessEntry.of(node, daemon, site.bridges().socket(node))));
        return new SandboxState(
                FORMAT,
                site.dir().toString(),
                site.bridges().socketDir().toString(),
                new ClusterEntry(
                        site.source().version().toString(), site.source().bootstrapServers()),
                new ClusterEntry(
                        site.destination().version().toString(),
                        site.destination().bootstrapServers()),
                topics,
                processes,
                site.clientFiles());
    }
}
