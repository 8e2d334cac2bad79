// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Parses the lines of the guides that add ACLs: {@code acl} and options of {@code kafka-acls.sh --add}, one resource per line.
 * Stateless.
 */
public final class AclCommands {
    private static final String COMMAND = "acl ";

    private AclCommands() {}

    /**
     * Returns the ACLs of all lines that begin with {@code acl}, in their order; other lines are left out.
     *
     * @throws IllegalArgumentException for an unknown option
     */
    public static List<AclBinding> parse(String text) {
        var acls = new ArrayList<AclBinding>();
        text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(COMMAND))
                .forEach(line -> acls.addAll(line(line.substring(COMMAND.length()))));
        return acls;
    }

    private static List<AclBinding> line(String options) {
        var words = List.of(options.strip().split(" +"));
        var operations = new ArrayList<AclOperation>();
        var permission = AclPermissionType.ALLOW;
        var pattern = PatternType.LITERAL;
        var principal = "";
        var type = ResourceType.UNKNOWN;
        var name = "";
        for (var at = 0; at < words.size(); at++) {
            var option = words.get(at);
            var value = option.equals("--cluster") ? Resource.CLUSTER_NAME : unquoted(words.get(++at));
            switch (option) {
                case "--allow-principal" -> principal = value;
                case "--deny-principal" -> {
                    principal = value;
                    permission = AclPermissionType.DENY;
                }
                case "--operation" -> operations.add(operation(value));
                case "--resource-pattern-type" -> pattern = PatternType.fromString(value.toUpperCase(Locale.ROOT));
                case "--topic", "--group", "--transactional-id", "--cluster" -> {
                    type = ResourceType.fromString(option.substring(2).replace('-', '_'));
                    name = value;
                }
                default -> throw new IllegalArgumentException("option " + option + " in: acl " + options);
            }
        }
        var resource = new ResourcePattern(type, name, pattern);
        var acls = new ArrayList<AclBinding>();
        for (var operation : operations) {
            acls.add(new AclBinding(resource, new AccessControlEntry(principal, "*", operation, permission)));
        }
        return acls;
    }

    /** As kafka-acls.sh writes operations: {@code DescribeConfigs}. */
    private static AclOperation operation(String text) {
        return AclOperation.fromString(text.replaceAll("(?<=[a-z])(?=[A-Z])", "_"));
    }

    private static String unquoted(String word) {
        return word.replace("'", "");
    }
}
