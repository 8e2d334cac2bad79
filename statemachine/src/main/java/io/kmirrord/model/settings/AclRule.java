// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A part of a declared scope of ACLs (KIP-1279 "acls.include"); {@link #ANY} in a field means any. Immutable.
 *
 * @param resourceType TOPIC, GROUP or TRANSACTIONAL_ID
 * @param resourceName a name or an RE2 pattern that matches whole names
 * @param operation as Kafka names it, such as READ
 * @param permission ALLOW or DENY
 * @param principal a principal or an RE2 pattern that matches whole principals, such as {@code User:app}
 */
public record AclRule(String resourceType, String resourceName, String operation, String permission, String principal) {
    /** The wildcard, valid in every field. */
    public static final String ANY = "*";

    private static final List<String> TYPES = List.of("TOPIC", "GROUP", "TRANSACTIONAL_ID");
    private static final List<String> PERMISSIONS = List.of("ALLOW", "DENY");
    /** The operations that apply to topics, groups and transactional ids. */
    private static final List<String> OPERATIONS = List.of(
            "ALL",
            "READ",
            "WRITE",
            "CREATE",
            "DELETE",
            "ALTER",
            "DESCRIBE",
            "DESCRIBE_CONFIGS",
            "ALTER_CONFIGS",
            "TWO_PHASE_COMMIT");

    private static final int SEPARATORS = 4;
    private static final String FORM =
            "rules resourceType;resourceName;operation;permissionType;principal, separated by"
                    + " commas, such as topic;orders-.*;READ;ALLOW;User:app";

    /**
     * Reads rules that are separated by commas. Names and principals, such as those of certificates, may contain commas too: only the last
     * comma between a principal and the next rule's resource type is a separator.
     *
     * @throws IllegalArgumentException naming the bad value and the accepted ones
     */
    public static List<AclRule> list(String text) {
        String[] fields = text.split(";", -1);
        int rules = (fields.length - 1) / SEPARATORS;
        if (rules == 0 || fields.length != rules * SEPARATORS + 1) {
            throw new IllegalArgumentException("'" + text + "' has " + (fields.length - 1)
                    + " semicolons, but each rule needs 4; accepted: " + FORM);
        }
        List<AclRule> found = new ArrayList<>();
        String type = fields[0];
        for (int rule = 0; rule < rules; rule++) {
            int first = rule * SEPARATORS;
            String last = fields[first + SEPARATORS];
            int comma = rule + 1 == rules ? last.length() : last.lastIndexOf(',');
            if (comma < 0) {
                throw new IllegalArgumentException("'" + last
                        + "' has no comma between the principal and the next rule's resource type; accepted: "
                        + FORM);
            }
            found.add(new AclRule(
                    word("resource type", type, TYPES),
                    given("resource name", fields[first + 1]),
                    word("operation", fields[first + 2], OPERATIONS),
                    word("permission type", fields[first + 3], PERMISSIONS),
                    given("principal", last.substring(0, comma))));
            type = rule + 1 == rules ? "" : last.substring(comma + 1);
        }
        return found;
    }

    /** Returns the rule as {@link #list} reads it. */
    public String text() {
        String type = resourceType.toLowerCase(Locale.ROOT).replace('_', '-');
        return String.join(";", type, resourceName, operation, permission, principal);
    }

    private static String given(String what, String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("the " + what + " is empty; accepted: " + FORM + "; * means any");
        }
        return text.trim();
    }

    private static String word(String what, String text, List<String> accepted) {
        String word = text.trim().toUpperCase(Locale.ROOT).replace('-', '_');
        if (word.equals(ANY) || accepted.contains(word)) {
            return word;
        }
        String never = what.equals("resource type")
                        && Arrays.asList("CLUSTER", "DELEGATION_TOKEN", "USER").contains(word)
                ? " is never synced, because it grants cluster-wide permissions"
                : " is not a valid " + what;
        throw new IllegalArgumentException("'" + text.trim() + "'" + never + "; accepted: "
                + String.join(", ", accepted).toLowerCase(Locale.ROOT).replace('_', '-') + ", or * for any");
    }
}
