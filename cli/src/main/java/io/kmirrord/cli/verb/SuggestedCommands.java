// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds {@code --cluster} to the commands that a text suggests, which would otherwise use the cluster of the environment. Pure.
 *
 * @param running the qualified name of the command that prints the text
 * @param mirror the mirror that it was given; empty for none
 */
record SuggestedCommands(String cluster, String running, String mirror) {
    /** Omits failback and switchover: they never use the environment, and a source suggests them for its destination. */
    private static final Pattern COMMAND =
            Pattern.compile("(?<![^\\s`])mirrorctl (?=((?:apply|check|config|create|delete"
                    + "|describe|diff|end-drill|explain|export|failover|history|lag|list|pause|plan|promote|recover|resume|rpo"
                    + "|salvage|start|state|stop|sync|verify)\\b[^`;\\r\\n]*)(` on \\w+ \\w+)?)");

    private static final Pattern PLACED = Pattern.compile(
            " --(?:cluster|bootstrap-server)\\b| on (?:that (?:cluster|mirror)|the (?:source|destination|former|reverse))\\b");

    String adapt(String text) {
        return COMMAND.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        isLocal(found.group(1) + (found.group(2) == null ? "" : found.group(2)))
                                ? "mirrorctl --cluster " + cluster + " "
                                : found.group()));
    }

    private boolean isLocal(String command) {
        if (PLACED.matcher(command).find()) {
            return false;
        }
        // The result of a reversal is about the reverse mirror on the peer, and its plan is about both mirrors.
        boolean reversal = running.endsWith(" failback") || running.endsWith(" switchover");
        return !reversal
                || (running.contains(" plan ")
                        && List.of(command.split(" ", -1)).contains(mirror));
    }
}
