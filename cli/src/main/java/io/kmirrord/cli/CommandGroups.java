// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import java.util.List;
import java.util.stream.Stream;

/** The top-level commands of {@code mirrorctl} by task, in the order of the help and the reference. */
final class CommandGroups {
    /** A task and the names of its commands. */
    record Group(String title, List<String> commands) {
        Group(String title, String... commands) {
            this(title, List.of(commands));
        }
    }

    /** The commands that {@code --help} lists. They suffice from the setup to a completed failback. */
    static final List<Group> EVERYDAY = List.of(
            new Group("Prepare", "setup", "apply", "start", "check"),
            new Group("Watch", "list", "describe", "lag", "explain"),
            new Group("Move", "plan", "failover", "failback", "switchover", "promote", "end-drill"),
            new Group("Recover", "salvage"));

    /** {@code stop} is irreversible, so it does not stand beside {@code pause}. */
    private static final List<Group> FURTHER = List.of(
            new Group("Define mirrors", "create", "config", "export", "migrate-mm2"),
            new Group("Control replication", "pause", "resume", "recover", "sync", "rpo", "reopen"),
            new Group("Inspect", "history", "diff", "verify"),
            new Group("Administer", "state", "serve"),
            new Group("End mirroring", "stop", "delete"));

    /** The commands that {@code help --all} lists. */
    static final List<Group> ALL =
            Stream.concat(EVERYDAY.stream(), FURTHER.stream()).toList();

    private CommandGroups() {}
}
