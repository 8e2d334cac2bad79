// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.assessment;

/** Conditions that rule out "healthy", most urgent first. The names are in JSON output and in metric labels. */
public enum FindingCode {
    SOURCE_UNREACHABLE(Health.CRITICAL, "to preview a failover, run `mirrorctl plan failover %s`"),
    SWITCHOVER_UNFINISHED(Health.CRITICAL, "run `mirrorctl switchover %s` again, with the same options"),
    RPO_EXCEEDED(
            Health.CRITICAL,
            "restore replication, or fail back if the mirror was failed over. Only if it was not, you can give up the limit: run `mirrorctl rpo release %s` on the destination or, if that cluster is lost, with --force on the source"),
    RPO_RELEASED(
            Health.CRITICAL,
            "restore replication, which enforces the limit again. If the mirror was failed over, both clusters accept writes: run `mirrorctl failback %s`"),
    RPO_ORPHANED(
            Health.CRITICAL,
            "`mirrorctl list` on the source names the limit's destination. If that was rebuilt or is lost, and was not failed over, run `mirrorctl rpo release %s --force` on the source"),
    PARTITION_FAILED(Health.CRITICAL, "run `mirrorctl describe %s --failed`"),
    TOPIC_MISSING(Health.CRITICAL, "follow the advice of `mirrorctl describe %s` for each topic, or exclude it"),
    REPLICA_DIFFERS(Health.CRITICAL, "run `mirrorctl verify %s`"),
    DISK_LOW(
            Health.CRITICAL,
            "free or add disk space, or reassign the replicas; replication then resumes automatically"),
    UNDER_MIN_ISR(Health.CRITICAL, "start brokers until min.insync.replicas is met; do not lower it"),
    BRIDGE_NOT_LINKED(
            Health.CRITICAL,
            "stop the broker; its log names the cause, such as an unsupported Kafka version or another Java agent"),
    RPO_AT_RISK(
            Health.WARNING,
            "restore replication before the source rejects writes; run `mirrorctl describe %s` on the destination"),
    RPO_NOT_IN_FORCE(
            Health.WARNING, "run `mirrorctl rpo set %s` again, or `mirrorctl rpo release %s`, for these topics"),
    UNVERIFIED(
            Health.WARNING,
            "run `mirrorctl verify %s`; the daemons do so automatically once replication has caught up"),
    DAEMON_DOWN(Health.WARNING, "start the daemon on the broker's host, or read its log"),
    NOT_IN_DESIRED_STATE(Health.WARNING, "run `mirrorctl describe %s` for the reason"),
    DRILL_RUNNING(Health.WARNING, "when the drill is over, run `mirrorctl end-drill %s`"),
    PAUSED(Health.WARNING, "to continue replication, run `mirrorctl resume %s`"),
    LAGGING(Health.WARNING, "run `mirrorctl lag %s` for the trend"),
    YIELDING(
            Health.WARNING,
            "to catch up at full speed, at the cost of produce latency on the destination, set"
                    + " fetch.yields.to.clients=false in the daemons' files; no restart is needed"),
    NO_RECOVERY_POINT(
            Health.WARNING, "run `mirrorctl plan failover %s --consistent` for the current reason and its remedies"),
    OLD_RECOVERY_POINT(
            Health.WARNING, "run `mirrorctl plan failover %s --consistent` for the affected topics and the loss"),
    WRITTEN_AT_SOURCE(Health.WARNING, "move the producers that still write to the source"),
    DISCOVERY_STALE(Health.WARNING, "run `mirrorctl sync %s`, and read the coordinator's log if it fails"),
    SYNC_STALE(Health.WARNING, "run `mirrorctl sync %s`, and read the coordinator's log if it fails"),
    NOT_SYNCED(Health.WARNING, "follow the advice of `mirrorctl describe %s --all` for each item"),
    LAG_UNKNOWN(Health.UNKNOWN, "retry in a few seconds; daemons of older releases do not report confirmations"),
    MIN_ISR_UNKNOWN(Health.UNKNOWN, "use a principal with DESCRIBE and DESCRIBE_CONFIGS permission on the topics"),
    SYNC_UNKNOWN(Health.UNKNOWN, "retry in a few seconds; daemons of older releases do not report their syncs");

    private final Health severity;
    private final String remedy;

    FindingCode(Health severity, String remedy) {
        this.severity = severity;
        this.remedy = remedy;
    }

    /** Returns the best health that a mirror with this finding can have; never {@link Health#HEALTHY}. */
    public Health severity() {
        return severity;
    }

    /** Returns what the operator of a mirror should do, as a clause. */
    public String remedy(String mirror) {
        return remedy.replace("%s", mirror);
    }
}
