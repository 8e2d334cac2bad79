// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The permissions that a check found missing on both clusters. Immutable.
 *
 * @param clusters those that lack a grant, the destination first
 * @param untested why the lists may be incomplete
 */
public record PermissionReport(List<ClusterGrants> clusters, List<String> untested) {

    /** The importance of a missing grant. The names are those of the JSON output. */
    public enum Need {
        /** A command or a feature of the mirror fails without it. */
        REQUIRED("required"),
        /** A check, a comparison or a repair is skipped without it. */
        RECOMMENDED("recommended"),
        /** It could not be tested, as for a daemon that does not respond, which a missing permission can cause. */
        CANDIDATE("candidates, which could not be tested");

        private final String text;

        Need(String text) {
            this.text = text;
        }
    }

    /** The grants of one cluster, which is {@code the source} or {@code the destination} if it has no name. */
    public record ClusterGrants(String cluster, List<Missing> grants) {}

    /**
     * One missing grant.
     *
     * @param principal null if it is not certain; the command then has a shell variable for it
     * @param resource a phrase, such as {@code topic orders}
     */
    public record Missing(
            Role role,
            @Nullable String principal,
            Need need,
            List<Operation> operations,
            String resource,
            String command) {}

    public Stream<Missing> grants() {
        return clusters.stream().flatMap(cluster -> cluster.grants().stream());
    }

    /** Returns whether the daemons lack a required permission on their own cluster. On the source, the mirror's own requests decide. */
    public boolean stopsDaemons() {
        return grants().anyMatch(grant -> grant.role() == Role.DAEMON && grant.need() == Need.REQUIRED);
    }

    /** Returns the lines for the console: for each cluster, a heading and a block that a POSIX shell accepts. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (ClusterGrants cluster : clusters) {
            String variables = cluster.grants().stream()
                    .filter(grant -> grant.principal() == null)
                    .map(Missing::role)
                    .distinct()
                    .map(role -> ", and " + role.variable() + " to " + role.text())
                    .collect(Collectors.joining());
            lines.add("");
            lines.add("Missing permissions on " + Printable.line(cluster.cluster()) + ". Set " + Grant.ADMIN_CONFIG
                    + " to an administrator's client file" + variables + ", then run:");
            String previous = "";
            for (Missing grant : cluster.grants()) {
                String comment = "# " + label(grant.role()) + ": " + grant.need().text;
                if (!comment.equals(previous)) {
                    lines.add("  " + Commands.bare(comment));
                }
                previous = comment;
                lines.add("  " + Commands.bare(grant.command()));
            }
        }
        return lines;
    }

    /** Without apostrophes, which would open a quotation in a shell that does not accept comments. */
    private static String label(Role role) {
        return switch (role) {
            case DAEMON -> "the daemons";
            case MIRROR -> "the mirror, which reads this cluster";
            case OPERATOR, VIEWER, CALLER -> "the caller";
            case RECOVERY -> "the recovery role, for the failback deadline and for replays";
        };
    }
}
