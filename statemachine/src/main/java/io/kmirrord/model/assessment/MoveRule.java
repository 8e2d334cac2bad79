// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.MoveEffect.BLOCKS;
import static io.kmirrord.model.assessment.MoveEffect.INCOMPLETE;
import static io.kmirrord.model.assessment.MoveEffect.IRRELEVANT;
import static io.kmirrord.model.assessment.MoveEffect.REPORTED;

/** The rows of the {@link MoveTable}: the effects on failover, promote, switchover and failback, and the reason for them. */
public enum MoveRule {
    MISSING(INCOMPLETE, BLOCKS, BLOCKS, REPORTED, "the destination lacks topics or partitions of the source"),
    WIDER(
            REPORTED,
            BLOCKS,
            BLOCKS,
            REPORTED,
            "the destination has more partitions than the source, so keys map to other partitions"),
    DAMAGED(REPORTED, BLOCKS, BLOCKS, REPORTED, "replication does not restore records that a replica lost or changed"),
    UNVERIFIED(
            REPORTED,
            BLOCKS,
            BLOCKS,
            REPORTED,
            "keys may have other values than on the source until a verification rules that out"),
    HARMFUL_CONFIG(
            REPORTED,
            BLOCKS,
            BLOCKS,
            REPORTED,
            "a topic config on the destination removes records or rejects clients, unlike the source's"),
    FAILED(REPORTED, BLOCKS, BLOCKS, BLOCKS, "replication has failed, so recent records may be missing"),
    DIVERGED(
            REPORTED,
            BLOCKS,
            BLOCKS,
            BLOCKS,
            "replication has failed, and the destination may have records that the source lacks"),
    PAUSED(REPORTED, BLOCKS, BLOCKS, REPORTED, "replication was paused, so recent records may be missing"),
    NOT_READY(
            REPORTED,
            BLOCKS,
            BLOCKS,
            REPORTED,
            "a partition needs a leader, its daemon and enough in-sync replicas to replicate or open"),
    NO_SOURCE(IRRELEVANT, BLOCKS, BLOCKS, REPORTED, "only a failover works without the source"),
    NOT_COMPARED(REPORTED, BLOCKS, BLOCKS, REPORTED, "the destination is not known to match the source"),
    SYNC_FAILED(
            REPORTED,
            BLOCKS,
            BLOCKS,
            REPORTED,
            "the last comparison of group offsets, configs, ACLs or log starts with the source failed"),
    NO_FENCE(
            REPORTED,
            BLOCKS,
            BLOCKS,
            REPORTED,
            "a broker without the storage bridge neither fences nor opens partitions"),
    NO_FAILOVER(REPORTED, BLOCKS, BLOCKS, REPORTED, "the partitions may stay read-only until the cause is removed"),
    DRILL(
            IRRELEVANT,
            BLOCKS,
            BLOCKS,
            BLOCKS,
            "the topics may have test records; only a failover takes a drill over, with its own warning"),
    HELD(
            REPORTED,
            REPORTED,
            IRRELEVANT,
            REPORTED,
            "the source keeps the topics read-only until the switchover is run again"),
    TWO_WRITERS(
            REPORTED,
            REPORTED,
            REPORTED,
            IRRELEVANT,
            "the source has later records, which a failback counts and salvages"),
    SURROUNDINGS(
            REPORTED,
            REPORTED,
            REPORTED,
            REPORTED,
            "applications may find other group offsets, configs, permissions or topics than on the source"),
    WEAKER(REPORTED, REPORTED, REPORTED, REPORTED, "the destination may tolerate fewer failures"),
    STALE(
            REPORTED,
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            "recent topics, group offsets or configs may be missing; only a failover does not sync them"),
    LAG(
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            "failover states the loss, promote and switchover wait for zero lag, and failback only starts replication"),
    RPO(
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            "the result states the bound of each RPO limit, or that it is not proven or has ended"),
    DEADLINE(
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            "a failback checks the deadline itself, and no other move depends on it"),
    RECOVERY_POINT(
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            IRRELEVANT,
            "a failover searches for its recovery points itself, and planned moves need none");

    private final MoveEffect failover;
    private final MoveEffect promote;
    private final MoveEffect switchover;
    private final MoveEffect failback;
    private final String why;

    MoveRule(MoveEffect failover, MoveEffect promote, MoveEffect switchover, MoveEffect failback, String why) {
        this.failover = failover;
        this.promote = promote;
        this.switchover = switchover;
        this.failback = failback;
        this.why = why;
    }

    /** Returns the effect on a move; never {@link MoveEffect#BLOCKS} for a failover. */
    public MoveEffect on(Move move) {
        return switch (move) {
            case FAILOVER -> failover;
            case PROMOTE -> promote;
            case SWITCHOVER -> switchover;
            case FAILBACK -> failback;
        };
    }

    /** Returns the reason for the effects, as a clause. */
    public String why() {
        return why;
    }

    /** Returns the group under which reports list the findings of this rule. */
    public Consequence consequence() {
        return switch (this) {
            case MISSING -> Consequence.UNAVAILABLE;
            case NOT_READY, NO_FENCE, NO_FAILOVER -> Consequence.NOT_READY;
            case HELD -> Consequence.SOURCE_CLOSED;
            case WIDER, DAMAGED, HARMFUL_CONFIG, DIVERGED, DRILL -> Consequence.DIFFERENT;
            case FAILED, PAUSED, NO_SOURCE, TWO_WRITERS, LAG -> Consequence.BEHIND;
            case UNVERIFIED, NOT_COMPARED, SYNC_FAILED, STALE -> Consequence.NOT_COMPARED;
            case SURROUNDINGS -> Consequence.SURROUNDINGS;
            case WEAKER, RPO, DEADLINE, RECOVERY_POINT -> Consequence.WEAKER;
        };
    }

    /** Returns whether routine events such as elections cause the finding, so that a planned move waits for its end. */
    public boolean isTransient() {
        return this == NOT_READY
                || this == NO_FAILOVER
                || this == NO_SOURCE
                || this == SYNC_FAILED
                || this == UNVERIFIED;
    }
}
