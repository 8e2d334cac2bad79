// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.settings.Commands;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;

/** Writes the commands that add or remove literal ACLs of one topic. Pure. */
public final class AclCommandLines {
    /** Characters that fit into an item of a report, beside its other text. */
    static final int LONGEST = 1_600;

    private AclCommandLines() {}

    /**
     * Returns one shell command in backticks, which keeps the order of the principals.
     *
     * @param action the tool's options, such as {@code --add}
     * @param servers the cluster's bootstrap servers; empty if they are unknown
     */
    public static String of(String action, List<AclBinding> acls, String servers) {
        Map<List<String>, String> operations = new LinkedHashMap<>();
        for (AclBinding acl : acls) {
            AccessControlEntry entry = acl.entry();
            String option = " --" + entry.permissionType().name().toLowerCase(Locale.ROOT);
            String rest = (entry.host().equals("*") ? "" : option + "-host " + Commands.word(entry.host()))
                    + " --topic " + Commands.word(acl.pattern().name());
            operations.merge(
                    List.of(option + "-principal ", Commands.word(entry.principal()), rest),
                    " --operation " + word(entry),
                    String::concat);
        }
        // Each command starts a JVM, so principals with the same operations share one.
        Map<List<String>, String> principals = new LinkedHashMap<>();
        operations.forEach((key, all) ->
                principals.merge(List.of(key.get(0), all + key.get(2)), key.get(0) + key.get(1), String::concat));
        String first = servers.split(",", -1)[0].strip();
        String tool = Grant.TOOL + " --bootstrap-server "
                + (first.isEmpty() ? "\"${BOOTSTRAP_SERVERS:?}\"" : Commands.word(first)) + " --command-config \"${"
                + Grant.ADMIN_CONFIG + ":?}\"";
        return principals.entrySet().stream()
                .map(command -> tool + " " + action + command.getValue()
                        + command.getKey().get(1))
                .collect(Collectors.joining(" && ", "`", "`"));
    }

    /** Returns the operation as the tool names it, such as {@code DescribeConfigs}. */
    private static String word(AccessControlEntry entry) {
        return Stream.of(entry.operation().name().split("_", -1))
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
