// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.settings;

import java.util.List;
import java.util.stream.Stream;

/**
 * A feature of the daemon that earlier releases lack. A daemon lists every capability in its heartbeat, and
 * {@code DaemonSupport} evaluates that list. The listed strings are a released format.
 */
public enum Capability {
    SURVEY("SurveyRequest", "0.2.0"),
    SETTINGS_OF_0_2(SURVEY),
    PROMOTION_CHECK("PromotionCheck", "0.2.0"),
    SWITCHOVER("SwitchoverCheck", "0.2.0"),
    /** Listed only after the daemon has found that its bridge supports it. */
    CONSISTENT_FAILOVER("ConsistentFailover", "0.2.0"),
    /** Listed until the daemon finds that its bridge is too old. */
    TIERED_STORAGE("TieredStorage", "0.2.0"),
    /** A consistent failover with exclusions or a confirmed loss. Listed together with {@link #CONSISTENT_FAILOVER}. */
    SCOPED_FAILOVER("ScopedFailover", "0.3.0"),
    PROGRESS_SNAPSHOTS("ProgressSnapshots", "0.3.0"),
    RPO_LIMIT("RpoLimit", "0.3.0"),
    /** Pending limits, automatic releases, and reports of a source's limits. */
    RPO_POLICY("RpoPolicy", "0.4.0"),
    /** Continues a stop that omitted the mark. */
    UNMARKED_STOPS("UnmarkedStops", "0.4.0"),
    OFFSET_GAP("OffsetGap", "0.4.0"),
    SETTINGS_OF_0_4(OFFSET_GAP),
    WRITE_CHECK("WriteCheck", "0.4.0"),
    READINESS("ReadinessRequest", "0.5.0"),
    FETCH_ROUNDS(READINESS),
    REHEARSAL("Rehearsal", "0.6.0"),
    DRILL_END_WITHOUT_SOURCE(REHEARSAL),
    SALVAGE_SCOPE(REHEARSAL),
    FORGOTTEN_TOPICS_ITEM(REHEARSAL),
    ACL_WRITE_SCOPE("AclWriteScope", "0.7.0"),
    BROKER_SETTINGS_ITEM("BrokerSettings", "0.7.0"),
    PERMISSION_CHECK("PermissionCheck", "0.7.0"),
    STANDBY_ALERT("StandbyAlert", "0.7.0"),
    MARK_ITEM("MarkItem", "0.7.0");

    private final String listed;
    private final String release;

    Capability(String listed, String release) {
        this.listed = listed;
        this.release = release;
    }

    /** Declares a capability that was released without a string of its own, together with another one. */
    Capability(Capability releasedWith) {
        this(releasedWith.listed, releasedWith.release);
    }

    /** Returns the string in a heartbeat. */
    public String listed() {
        return listed;
    }

    /** Returns the first release whose daemons have this capability, such as {@code 0.4.0}. */
    public String release() {
        return release;
    }

    /** Returns the strings of all capabilities, each once. */
    public static List<String> allListed() {
        return Stream.of(values()).map(Capability::listed).distinct().toList();
    }
}
