// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** The examples at the end of each command's help. Stateless. */
final class Examples {
    /**
     * One example.
     *
     * @param command the command whose help shows it, such as {@code plan failover}
     * @param arguments as typed in a shell after {@code mirrorctl}
     */
    private record Example(String command, String purpose, String arguments) {}

    private static final List<Example> ALL = List.of(
            new Example(
                    "setup",
                    "Prepare east to mirror west, and west for the way back",
                    "setup --cluster east --peer west --topics orders --out site"),
            new Example(
                    "setup",
                    "Prepare a migration without a way back",
                    "setup --cluster east --peer west --topics '.*' --one-way --out site"),
            new Example(
                    "create",
                    "Define a mirror of the source with profile west",
                    "create west --source west --topics 'orders.*'"),
            new Example(
                    "create",
                    "Create it only if every daemon can use the source",
                    "create west --source west --topics orders --check"),
            new Example("check", "Test connectivity, credentials and permissions from every daemon", "check west"),
            new Example("config", "Show the settings and patterns", "config west"),
            new Example("config", "Change a setting", "config west --set on.source.shrink=keep"),
            new Example("config", "Add a topic pattern", "config west --add-topics 'payments.*'"),
            new Example("apply", "Preview the changes", "apply -f mirrors.yaml --dry-run"),
            new Example("apply", "Apply them", "apply -f mirrors.yaml"),
            new Example("export", "Save all mirror definitions", "export > mirrors.yaml"),
            new Example(
                    "migrate-mm2",
                    "Convert the flows into the cluster with alias east",
                    "migrate-mm2 mm2.properties --target east > mirrors.yaml"),
            new Example("delete", "Preview the deletion", "delete west --dry-run"),
            new Example("delete", "Delete the mirror", "delete west"),
            new Example("start", "Start the topics that match the patterns of the mirror", "start west"),
            new Example(
                    "start",
                    "Start one more topic, without its existing records",
                    "start west --topics clicks --from latest"),
            new Example("pause", "Pause one topic", "pause west --topics orders"),
            new Example("resume", "Resume all paused topics", "resume west"),
            new Example("recover", "List the failed partitions", "describe west --failed"),
            new Example("recover", "Retry them after you have fixed the cause", "recover west"),
            new Example("serve", "Serve the admin API on loopback", "serve --cluster east"),
            new Example("sync", "Pick up a topic that was just created on the source", "sync west"),
            new Example("stop", "Stop mirroring one topic", "stop west --topics orders"),
            new Example("list", "List the mirrors of a destination cluster", "list --bootstrap-server east-1:9092"),
            new Example("list", "The same for a script", "list --bootstrap-server east-1:9092 -o json"),
            new Example("describe", "Show the health of all mirrors", "describe"),
            new Example("describe", "Show every partition of one topic", "describe west --topics orders"),
            new Example("lag", "Refresh the lag every 10 seconds", "lag west --watch 10s"),
            new Example("explain", "A code, without a cluster", "explain SOURCE_DIVERGED"),
            new Example("explain", "A topic", "explain orders"),
            new Example("explain", "A partition", "explain orders-3"),
            new Example("explain", "A consumer group", "explain billing"),
            new Example(
                    "history",
                    "Show the last five operations with their partition offsets",
                    "history west --last 5 --details"),
            new Example("diff", "Compare everything", "diff west"),
            new Example("diff", "Compare only topic configs and group offsets", "diff west --only configs,groups"),
            new Example("verify", "Verify one topic and wait for the result", "verify west --topics orders"),
            new Example("verify", "Verify all topics in the background", "verify west --no-wait"),
            new Example("verify", "Show the progress", "verify west --status"),
            new Example("plan", "Estimate the data loss of a failover", "plan failover west"),
            new Example("plan failover", "Estimate the data loss of a failover", "plan failover west"),
            new Example("plan promote", "Check whether the mirror is ready for a promotion", "plan promote west"),
            new Example(
                    "plan failback",
                    "Preview making west a mirror of east, which took over",
                    "plan failback west --cluster east"),
            new Example(
                    "plan switchover",
                    "Check that east can take over from west",
                    "plan switchover west --cluster east"),
            new Example("switchover", "Make east the source, and west its mirror", "switchover west --cluster east"),
            new Example(
                    "switchover",
                    "Switch back, and move the running clients of a listener",
                    "switchover east --cluster west --move-listener EXTERNAL"),
            new Example(
                    "switchover",
                    "Reopen west after an interrupted switchover",
                    "switchover west --cluster east --abort"),
            new Example("failback", "Preview it", "plan failback west --cluster east"),
            new Example(
                    "failback",
                    "Make west a mirror of east, and salvage the 12 records that only west has",
                    "failback west --cluster east --confirm-loss 12"),
            new Example("failover", "Estimate the data loss first", "plan failover west"),
            new Example("failover", "Fail over", "failover west"),
            new Example("failover", "Test a failover of one topic", "failover west --topics orders --drill"),
            new Example("end-drill", "Count the test records", "end-drill west --dry-run"),
            new Example("end-drill", "Remove them, and resume mirroring", "end-drill west"),
            new Example(
                    "failover",
                    "Open the topics that have no recovery point",
                    "failover west --accept TORN_TRANSACTIONS"),
            new Example(
                    "failover",
                    "From a script, without waiting for offline partitions",
                    "failover west --yes --degraded"),
            new Example(
                    "promote",
                    "Switch over after the producers on the source have stopped",
                    "promote west --timeout 5m"),
            new Example("salvage", "List the salvages of a mirror", "salvage list west"),
            new Example("salvage list", "List the salvages of one topic", "salvage list west --topics orders"),
            new Example("salvage show", "Find the host and file of a salvage", "salvage show west orders-1/17-7-2"),
            new Example(
                    "salvage export",
                    "Export a salvage on the host that stores it",
                    "salvage export west orders-1/17-7-2 --to exported"),
            new Example(
                    "salvage replay",
                    "Produce the records that never reached east to TOPIC.recovered",
                    "salvage replay east --cluster west --peer east"),
            new Example(
                    "salvage prune",
                    "Preview the deletion of salvages older than 30 days",
                    "salvage prune west --older-than 30d --dry-run"),
            new Example("salvage prune", "Delete one salvage", "salvage prune west orders-1/17-7-2"),
            new Example(
                    "rpo",
                    "Lose at most 60 s of a topic in a failover",
                    "rpo set west --cluster east --topics payments --max 60s"),
            new Example(
                    "rpo set",
                    "Lose at most 60 s of a topic in a failover",
                    "rpo set west --cluster east --topics payments --max 60s"),
            new Example(
                    "rpo release", "Remove the limit of a topic", "rpo release west --cluster east --topics payments"),
            new Example("rpo release", "Reopen west after east was lost", "rpo release west --cluster west --force"),
            new Example(
                    "reopen", "Reopen west after a failover that was meant as a test", "reopen west --cluster west"),
            new Example("state", "Back up the state topic", "state export state.jsonl"),
            new Example("state export", "Back up the state topic", "state export state.jsonl"),
            new Example("state import", "Restore a backup while the daemons are stopped", "state import state.jsonl"));

    private Examples() {}

    /** Sets the footer of every command below the given one that has examples. */
    static void install(CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            String name = command.getCommandSpec().qualifiedName();
            List<String> lines = new ArrayList<>();
            for (Example example : ALL) {
                if (name.equals("mirrorctl " + example.command())) {
                    lines.add("  # " + example.purpose());
                    lines.add("  mirrorctl " + example.arguments());
                }
            }
            if (!lines.isEmpty()) {
                lines.addAll(0, List.of("", "Examples:"));
                command.getCommandSpec().usageMessage().footer(lines.toArray(String[]::new));
            }
            install(command);
        }
    }
}
