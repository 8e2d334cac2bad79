// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.regex.Pattern;

/** The fields of requests. Each has the meaning of the {@code mirrorctl} option with its name. */
enum Field {
    TOPICS(
            Kind.LIST,
            "Topic names on this cluster; default all topics of the mirror. Administrators can also use RE2 patterns"),
    EXCLUDE(Kind.LIST, "Topics to leave out, in the format of topics"),
    TIMEOUT(
            Kind.TEXT,
            "How long each step waits, such as 30s; default 60s (verify: 10m), at most 1h. A dry run waits no longer than the default"),
    DRY_RUN(Kind.FLAG, "Respond with the planned changes, and apply none"),
    YES(Kind.FLAG, "Confirms the operation; required unless dryRun is set"),
    LAST(Kind.NUMBER, "Number of operations; default 20"),
    SOURCE(Kind.TEXT, "Source profile of the new mirror or reverse mirror"),
    SET(Kind.MAP, "Mirror settings"),
    UNSET(Kind.LIST, "Settings to reset to their defaults"),
    CHECK(Kind.FLAG, "Create the mirror only if every daemon can use the source"),
    ADD_TOPICS(Kind.LIST, "Topic patterns to add"),
    REMOVE_TOPICS(Kind.LIST, "Topic patterns to remove"),
    ADD_EXCLUDE(Kind.LIST, "Exclude patterns to add"),
    REMOVE_EXCLUDE(Kind.LIST, "Exclude patterns to remove"),
    FROM(Kind.TEXT, "Where new topics start: earliest (default), latest, or a time such as 2026-12-24T06:00Z"),
    OVERWRITE_LOCAL(Kind.FLAG, "Allow a destination log with its own records to be emptied"),
    REPLACE_EMPTY(Kind.FLAG, "Allow a destination topic that was never written to be replaced"),
    CONFIRM_CUT(Kind.FLAG, "Allow a truncation above max.cut.records or max.cut.bytes"),
    CONFIRM_LOSS(Kind.NUMBER, "The number of records or offsets that may be salvaged and truncated"),
    CONFIRM_CONSUMERS(Kind.FLAG, "Proceed although consumer groups use the affected partitions"),
    DEGRADED(Kind.FLAG, "List partitions without a leader instead of waiting for them"),
    CONSISTENT(Kind.FLAG, "Use a transactionally consistent recovery point"),
    OFFSET_GAP(Kind.NUMBER, "Offsets to leave unused in each partition; default the mirror's setting"),
    QUIET_PERIOD(Kind.TEXT, "How long the source must receive no writes, such as 30s"),
    ACCEPT(Kind.LIST, "Findings that do not block the operation"),
    PEER(Kind.TEXT, "The other cluster in the server's clusters.properties; default the name of the source profile"),
    ACTIVE(Kind.TEXT, "The named cluster that the applications use"),
    MOVE_LISTENER(Kind.LIST, "Listeners of the source whose clients bootstrap again"),
    MOVE_PRINCIPAL(Kind.LIST, "Principals whose clients bootstrap again"),
    DRILL(Kind.FLAG, "Record the failover as a drill, which end-drill reverses"),
    RATE(Kind.NUMBER, "Maximum bytes per second that each daemon reads from the source; for administrators"),
    STOP(Kind.FLAG, "Cancel the mirror's requested verifications"),
    ABORT(Kind.FLAG, "Reopen the source of an unfinished switchover"),
    FORCE(Kind.FLAG, "With abort, also if the switchover is committed");

    enum Kind {
        FLAG("true or false"),
        NUMBER("an integer of 0 or more"),
        TEXT("a string"),
        LIST("an array of one or more strings"),
        MAP("an object whose values are strings");

        final String accepted;

        Kind(String accepted) {
            this.accepted = accepted;
        }

        /** An empty list is rejected, because a script that selected no topics would otherwise fail over all of them. */
        boolean accepts(JsonNode value) {
            return switch (this) {
                case FLAG -> value.isBoolean();
                case NUMBER -> value.isIntegralNumber() && value.canConvertToLong() && value.asLong() >= 0;
                case TEXT -> value.isTextual();
                case LIST ->
                    value.isArray() && !value.isEmpty() && value.valueStream().allMatch(JsonNode::isTextual);
                case MAP -> value.isObject() && value.valueStream().allMatch(JsonNode::isTextual);
            };
        }
    }

    final Kind kind;
    final String description;

    /** The name in JSON and in a query. */
    final String key;

    Field(Kind kind, String description) {
        this.kind = kind;
        this.description = description;
        this.key = Pattern.compile("_(.)")
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
