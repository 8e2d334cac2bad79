// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Map;
import java.util.stream.Stream;

/**
 * The cause of a missing or old recovery point. The texts name no topic, group or transactional id, so a mirror's team may read them. The
 * names of the constants are stored in outcomes, and are never shown.
 */
public enum RecoveryCause {
    NONE(""),
    /** The cause for a coordinator of another release. */
    UNKNOWN("the coordinator gave its reason only as text, which an administrator can read"),
    NOT_ENABLED("the mirror's transactions have not been recorded"),
    BAD_SETTINGS("the mirror's settings or the request's patterns are invalid"),
    NO_RUNNING_TOPIC("none of the selected topics is being mirrored"),
    IN_PROGRESS("another consistent failover is in progress"),
    TIMED_OUT("the search for a recovery point took too long"),
    DESTINATION_NOT_READY("a partition, broker or daemon of the destination is not ready"),
    NOT_RECORDED("the journal has no usable recording of a topic"),
    JOURNAL_GAP("the journal has a gap between the recovery point of these topics and that of the others"),
    LAG("a partition lags behind every recovery point that remains"),
    NOT_REPLICATED("a topic of the source matches the mirror, but is not replicated"),
    OPEN_TRANSACTION("a transaction has been open for too long"),
    RECORDS_MISSING("records that a recovery point needs are missing or unreadable on the destination"),
    MARKERS_UNMATCHED("transaction markers cannot be matched with the source's transaction log"),
    ORDER("no recovery point satisfies consistent.failover.order"),
    ACTIVE_GROUP("a consumer group whose offsets must be set has active members on the destination"),
    PART_OF_SET("transactions connect these topics to others that are not rewound with them"),
    DIVERGED("a topic has records that the source has lost or replaced, which are never rewound"),
    TOO_LARGE("the journal or the plan exceeds a limit"),
    OLD_POINT(
            "the recovery point is old or passes an RPO limit, or input that follows it has expired, so its loss must be confirmed");

    /** Key among the details of a rejection that has no sets. */
    private static final String DETAIL = "cause";

    private final String text;

    RecoveryCause(String text) {
        this.text = text;
    }

    /** Reads the cause of a rejection that has no sets. */
    public static RecoveryCause in(Rejection rejection) {
        return of(rejection.facts().getOrDefault(DETAIL, ""));
    }

    /** Returns the rejection of a consistent failover for this cause. */
    public Rejection rejection() {
        return new Rejection(DaemonRequest.ConsistentFailover.NO_RECOVERY_POINT, Map.of(DETAIL, name()));
    }

    /** Returns a clause. */
    public String text() {
        return text;
    }

    /** Reads a stored name; accepts any text. */
    public static RecoveryCause of(String name) {
        return Stream.of(values())
                .filter(cause -> cause.name().equals(name))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
