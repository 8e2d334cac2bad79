// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.sandbox;

import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.lab.site.SiteSecurity;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Output of {@code up} and {@code status}. Immutable. */
record SandboxReport(
        String dir,
        SandboxState.ClusterEntry source,
        SandboxState.ClusterEntry destination,
        List<String> topics,
        List<ProcessStatus> processes,
        List<SiteSecurity.ClientFile> clients) {

    /** A process, and whether it is running. */
    record ProcessStatus(
            String name,
            String cluster,
            String role,
            int node,
            long pid,
            boolean alive,
            @Nullable String address,
            @Nullable String socket,
            String logFile) {
        private static ProcessStatus of(ProcessEntry entry) {
            return new ProcessStatus(
                    entry.name(),
                    entry.cluster(),
                    entry.role(),
                    entry.node(),
                    entry.pid(),
                    entry.ref().isAlive(),
                    entry.address(),
                    entry.socket(),
                    entry.logFile());
        }
    }

    /** Checks each process. */
    static SandboxReport of(SandboxState state) {
        return new SandboxReport(
                state.dir(),
                state.source(),
                state.destination(),
                state.topics(),
                state.processes().stream().map(ProcessStatus::of).toList(),
                Objects.requireNonNullElse(state.clients(), List.of()));
    }

    List<String> dead() {
        return processes.stream()
                .filter(process -> !process.alive())
                .map(ProcessStatus::name)
                .toList();
    }

    String print(OutputFormat format) {
        return format.isDocument() ? format.document(this) : table();
    }

    /** Files of client properties for secured clusters; nothing without security. */
    private String logins() {
        if (clients.isEmpty()) {
            return "";
        }
        var table = new TextTable("USER", "CLUSTER", "PROPERTIES OF ITS CLIENTS", "MAY");
        clients.forEach(client -> table.row(client.user(), client.cluster(), client.file(), client.use()));
        return table + System.lineSeparator().repeat(2);
    }

    private String table() {
        var clusters = new TextTable("CLUSTER", "KAFKA", "BOOTSTRAP SERVERS")
                .row("source", source.kafkaVersion(), source.bootstrapServers())
                .row("destination", destination.kafkaVersion(), destination.bootstrapServers());
        var table = new TextTable("PROCESS", "ROLE", "PID", "STATE", "ADDRESS", "SOCKET", "LOG");
        for (var process : processes) {
            table.row(
                    process.name(),
                    process.role(),
                    process.pid(),
                    process.alive() ? "running" : "dead",
                    Objects.requireNonNullElse(process.address(), "-"),
                    Objects.requireNonNullElse(process.socket(), "-"),
                    process.logFile());
        }
        var gap = System.lineSeparator().repeat(2);
        return clusters + gap + logins() + "Mirrored topics: " + String.join(", ", topics) + System.lineSeparator()
                + "Directory: " + dir + gap + table;
    }
}
