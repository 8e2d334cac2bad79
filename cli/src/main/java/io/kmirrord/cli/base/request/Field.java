// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.request;

import java.util.Locale;
import java.util.regex.Pattern;

/** The names and types of options. {@code DRY_RUN} is {@code --dry-run} on the command line, and {@code dryRun} in the admin API. */
public enum Field {
    TOPICS(Kind.LIST),
    EXCLUDE(Kind.LIST),
    TIMEOUT(Kind.TEXT),
    DRY_RUN(Kind.FLAG),
    YES(Kind.FLAG),
    LAST(Kind.NUMBER),
    SOURCE(Kind.TEXT),
    SET(Kind.MAP),
    UNSET(Kind.LIST),
    CHECK(Kind.FLAG),
    ADD_TOPICS(Kind.LIST),
    REMOVE_TOPICS(Kind.LIST),
    ADD_EXCLUDE(Kind.LIST),
    REMOVE_EXCLUDE(Kind.LIST),
    FROM(Kind.TEXT),
    OVERWRITE_LOCAL(Kind.FLAG),
    REPLACE_EMPTY(Kind.FLAG),
    CONFIRM_CUT(Kind.FLAG),
    CONFIRM_LOSS(Kind.NUMBER),
    CONFIRM_CONSUMERS(Kind.FLAG),
    DEGRADED(Kind.FLAG),
    CONSISTENT(Kind.FLAG),
    OFFSET_GAP(Kind.NUMBER),
    QUIET_PERIOD(Kind.TEXT),
    ACCEPT(Kind.LIST),
    PEER(Kind.TEXT),
    ACTIVE(Kind.TEXT),
    MOVE_LISTENER(Kind.LIST),
    MOVE_PRINCIPAL(Kind.LIST),
    DRILL(Kind.FLAG),
    RATE(Kind.NUMBER),
    STOP(Kind.FLAG),
    ABORT(Kind.FLAG),
    FORCE(Kind.FLAG),
    STRICT(Kind.FLAG),
    NO_WAIT(Kind.FLAG),
    STATUS(Kind.FLAG),
    PREPARE(Kind.FLAG),
    FAILED(Kind.FLAG),
    ALL(Kind.FLAG);

    /** The type of a value. */
    public enum Kind {
        FLAG,
        NUMBER,
        TEXT,
        LIST,
        MAP
    }

    public final Kind kind;

    /** The name on the command line. */
    public final String flag;

    /** The name in JSON and in a query. */
    public final String key;

    Field(Kind kind) {
        String words = name().toLowerCase(Locale.ROOT);
        this.kind = kind;
        this.flag = "--" + words.replace('_', '-');
        this.key = Pattern.compile("_(.)")
                .matcher(words)
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
