// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.MissingGrant;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a {@link CheckOutcome} about a daemon's permissions on both clusters. Immutable.
 *
 * @param missing of the roles DAEMON and MIRROR
 * @param untested why the list may be incomplete
 * @param sourceServers the bootstrap servers of the source; empty unless it lacks a grant
 */
public record PermissionOutcome(List<MissingGrant> missing, List<String> untested, String sourceServers) {
    public static final PermissionOutcome NONE = new PermissionOutcome(List.of(), List.of(), "");

    private static final String GRANT = "grant";
    private static final String UNTESTED = "untested";
    private static final String SOURCE = "source";
    private static final int GRANT_FIELDS = 8;

    /** Names can contain the separators, and the state topic stores only printable characters. */
    private static final Pattern RESERVED = Pattern.compile("[^\\w.:=/*-]");

    private static final Pattern ESCAPED = Pattern.compile("%([0-9a-f]{1,6});");

    public PermissionOutcome {
        missing = List.copyOf(missing);
        untested = List.copyOf(untested);
    }

    /** Reads {@link #stored}; accepts any text. */
    static PermissionOutcome parse(String stored) {
        List<MissingGrant> missing = new ArrayList<>();
        List<String> untested = new ArrayList<>();
        String source = "";
        String entries = SourceProblem.parse(stored).problem();
        for (String entry : entries.split(" ", -1)) {
            try {
                List<String> fields = Stream.of(entry.split(",", -1))
                        .map(field -> ESCAPED.matcher(field)
                                .replaceAll(code -> Matcher.quoteReplacement(
                                        Character.toString(Integer.parseInt(code.group(1), 16)))))
                        .toList();
                switch (fields.get(0)) {
                    case GRANT -> missing.add(grant(fields));
                    case UNTESTED -> untested.add(fields.getLast());
                    case SOURCE -> source = fields.getLast();
                    default -> throw new IllegalArgumentException(entry);
                }
            } catch (IllegalArgumentException e) {
                untested.add("a daemon's result is unreadable; use the same release for mirrorctl and the daemons");
            }
        }
        return new PermissionOutcome(missing, untested.stream().distinct().toList(), source);
    }

    private static MissingGrant grant(List<String> fields) {
        if (fields.size() < GRANT_FIELDS) {
            throw new IllegalArgumentException(fields.toString());
        }
        Resource resource =
                new Resource(Resource.Type.valueOf(fields.get(4)), fields.get(5), Boolean.parseBoolean(fields.get(6)));
        return new MissingGrant(
                Role.valueOf(fields.get(1)),
                fields.get(2),
                Boolean.parseBoolean(fields.get(3)),
                new Grant(
                        resource,
                        Stream.of(fields.get(7).split("-", -1))
                                .map(Operation::valueOf)
                                .collect(Collectors.toSet())));
    }

    /** Returns the detail of a check, in the form that mirrorctl 0.7.0 reads too. */
    String stored() {
        List<String> entries = new ArrayList<>(List.of(entry(SOURCE, sourceServers)));
        untested.forEach(why -> entries.add(entry(UNTESTED, why)));
        for (MissingGrant one : missing) {
            Resource resource = one.grant().resource();
            entries.add(entry(
                    GRANT,
                    one.role(),
                    one.principal(),
                    one.required(),
                    resource.type(),
                    resource.name(),
                    resource.prefixed(),
                    one.grant().operations().stream().map(Operation::name).collect(Collectors.joining("-"))));
        }
        return new SourceProblem(String.join(" ", entries), "upgrade mirrorctl, which then prints the missing grants")
                .stored();
    }

    private static String entry(Object... fields) {
        return Stream.of(fields)
                .map(field -> RESERVED.matcher(field.toString())
                        .replaceAll(one -> "%" + Integer.toHexString(one.group().codePointAt(0)) + ";"))
                .collect(Collectors.joining(","));
    }
}
