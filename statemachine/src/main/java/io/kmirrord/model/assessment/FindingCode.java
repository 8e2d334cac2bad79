// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.assessment.Finding.Name;
import io.kmirrord.model.assessment.Finding.Scope;
import io.kmirrord.model.assessment.Finding.Subject;
import io.kmirrord.model.assessment.Finding.Text;
import java.util.Optional;
import java.util.stream.Stream;

/** Conditions that rule out "healthy", most urgent first. The names are in JSON output and in metric labels. */
public enum FindingCode {
    SOURCE_UNREACHABLE(
            Health.CRITICAL,
            MoveRule.NO_SOURCE,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "the source does not respond",
            "to preview a failover, run `mirrorctl plan failover MIRROR{topics}`"),
    SWITCHOVER_UNFINISHED(
            Health.CRITICAL,
            MoveRule.HELD,
            Scope.ITEMS,
            Subject.withRemedies(UnfinishedSwitchover.SUBJECT),
            Name.CODE,
            Text.SHORT,
            "the source keeps the topics read-only until the switchover is run again",
            "run `mirrorctl switchover MIRROR{topics}` again, with the same options"),
    FORMER_SOURCE(
            Health.CRITICAL,
            MoveRule.TWO_WRITERS,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "another cluster has taken these topics over with a failover, and they have not been failed back",
            "run `mirrorctl {source} list`, which prints the commands to fail back, to close the topics or to reopen them"),
    RPO_EXCEEDED(
            Health.CRITICAL,
            MoveRule.RPO,
            Scope.ITEMS,
            Subject.of("rpo-exceeded"),
            Name.CODE,
            Text.SHORT,
            "the source rejects writes, because it has reached its RPO limit",
            "restore replication, or fail back if the mirror was failed over. Only if it was not, you can give up the limit: run `mirrorctl {destination} rpo release MIRROR{topics}` on the destination or, if that cluster is lost, with --force on the source. A source without a working daemon or state topic needs `kmirrord --release-rpo MIRROR{source topics}` on a broker host"),
    RPO_RELEASED(
            Health.CRITICAL,
            MoveRule.RPO,
            Scope.ITEMS,
            Subject.of("rpo-released"),
            Name.CODE,
            Text.SHORT,
            "the source reopened automatically, so its RPO limit no longer holds",
            "restore replication, which enforces the limit again. If the mirror was failed over, both clusters accept writes: run `mirrorctl {destination} failback MIRROR{topics}`"),
    RPO_ORPHANED(
            Health.CRITICAL,
            MoveRule.RPO,
            Scope.ITEMS,
            Subject.withRemedies(RpoEvidence.ORPHANED),
            Name.CODE,
            Text.SHORT,
            "the source enforces an RPO limit that no destination confirms",
            "`mirrorctl {source} list` names the limit's destination. If that was rebuilt or is lost, and was not failed over, run `mirrorctl {source} rpo release MIRROR{source topics} --force`"),
    PARTITION_FAILED(
            Health.CRITICAL,
            MoveRule.FAILED,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.REASON,
            Text.SHORT,
            "replication has failed",
            "run `mirrorctl describe MIRROR --failed`"),
    TOPIC_MISSING(
            Health.CRITICAL,
            MoveRule.MISSING,
            Scope.TOPICS,
            Subject.NONE,
            Name.CODE,
            Text.LONG,
            "the destination lacks the topic, or some of its partitions",
            "follow the advice of `mirrorctl describe MIRROR` for each topic, or exclude it"),
    REPLICA_DIFFERS(
            Health.CRITICAL,
            MoveRule.DAMAGED,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "the last verification found a replica, on either cluster, that differs from the source's leader",
            "run `mirrorctl verify MIRROR{topics}`"),
    DISK_LOW(
            Health.CRITICAL,
            MoveRule.WEAKER,
            Scope.ITEMS,
            Subject.of(MirrorReports.DISKS),
            Name.CODE,
            Text.LONG,
            "a log directory has reached disk.floor.bytes, which stops replication into it",
            "free or add disk space, or reassign the replicas; replication then resumes automatically"),
    UNDER_MIN_ISR(
            Health.CRITICAL,
            MoveRule.NOT_READY,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "fewer replicas are in sync than min.insync.replicas",
            "start brokers until min.insync.replicas is met; do not lower it"),
    BRIDGE_NOT_LINKED(
            Health.CRITICAL,
            MoveRule.NO_FENCE,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "a broker without the storage bridge neither fences nor opens partitions",
            "stop the broker; its log names the cause, such as an unsupported Kafka version or another Java agent"),
    REHEARSAL_FAILED(
            Health.CRITICAL,
            MoveRule.NO_FAILOVER,
            Scope.ITEMS,
            Subject.of(Rehearsals.SUBJECT),
            Name.CODE,
            Text.QUOTATION,
            "a failover could fail, because its rehearsal did",
            "run `mirrorctl check MIRROR` for the cause and its remedy"),
    WIDER_ACCESS(
            Health.CRITICAL,
            MoveRule.SURROUNDINGS,
            Scope.ITEMS,
            Subject.of(MirrorReports.ACCESS),
            Name.CODE,
            Text.LONG,
            "principals whom the source denies can read the topic on the destination",
            "add the ACLs that `mirrorctl describe MIRROR --all` prints, or accept it with `mirrorctl config MIRROR --set acls.wider.access.accepted=true`"),
    RPO_AT_RISK(
            Health.WARNING,
            MoveRule.RPO,
            Scope.ITEMS,
            Subject.of("rpo-at-risk"),
            Name.CODE,
            Text.SHORT,
            "the source has used half of its RPO limit",
            "restore replication before the source rejects writes; run `mirrorctl {destination} describe MIRROR` on the destination"),
    RPO_NOT_IN_FORCE(
            Health.WARNING,
            MoveRule.RPO,
            Scope.ITEMS,
            Subject.of("rpo-not-in-force"),
            Name.CODE,
            Text.SHORT,
            "the RPO limit is not in force, so it does not bound the loss",
            "run `mirrorctl {destination} rpo set MIRROR{topics}` again, or `mirrorctl {destination} rpo release MIRROR{topics}`, for these topics"),
    UNVERIFIED(
            Health.WARNING,
            MoveRule.UNVERIFIED,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "keys may have other values than on the source until a verification rules that out",
            "run `mirrorctl verify MIRROR{topics}`; the daemons do so automatically once replication has caught up"),
    BRIDGE_DEGRADED(
            Health.WARNING,
            MoveRule.WEAKER,
            Scope.ITEMS,
            Subject.of(NodeReports.BRIDGES),
            Name.CODE,
            Text.LONG,
            "a hook of the storage bridge has failed, or a feature did not link",
            "read the bridge's errors in that broker's log, and look up their effect in docs/reference/bridge-hooks.md"),
    DAEMON_DOWN(
            Health.WARNING,
            MoveRule.WEAKER,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "a running broker has no working daemon",
            "start the daemon on the broker's host, or read its log"),
    NOT_IN_DESIRED_STATE(
            Health.WARNING,
            MoveRule.NOT_READY,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "a partition has not reached its desired state, or has no leader or daemon",
            "run `mirrorctl describe MIRROR` for the reason"),
    DRILL_RUNNING(
            Health.WARNING,
            MoveRule.DRILL,
            Scope.ITEMS,
            Subject.of(MirrorReports.DRILL),
            Name.CODE,
            Text.SHORT,
            "the topic is open for a drill, and may have test records",
            "when the drill is over, run `mirrorctl end-drill MIRROR{topics}`"),
    PAUSED(
            Health.WARNING,
            MoveRule.PAUSED,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "replication was paused, so recent records may be missing",
            "to continue replication, run `mirrorctl resume MIRROR{topics}`"),
    LAGGING(
            Health.WARNING,
            MoveRule.LAG,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "replication has not caught up with the source",
            "run `mirrorctl lag MIRROR` for the trend"),
    YIELDING(
            Health.WARNING,
            MoveRule.LAG,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "replication is slowed down by yielding to producers on the destination",
            "to catch up at full speed, at the cost of produce latency on the destination, set"
                    + " fetch.yields.to.clients=false in the daemons' files; no restart is needed"),
    NO_RECOVERY_POINT(
            Health.CRITICAL,
            MoveRule.RECOVERY_POINT,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.QUOTATION,
            "no consistent recovery point has been found",
            "run `mirrorctl plan failover MIRROR{topics} --consistent` for the current reason and its remedies"),
    OLD_RECOVERY_POINT(
            Health.WARNING,
            MoveRule.RECOVERY_POINT,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.QUOTATION,
            "the newest consistent recovery point is old, or will soon be lost",
            "run `mirrorctl plan failover MIRROR{topics} --consistent` for the affected topics and the loss"),
    WRITTEN_AT_SOURCE(
            Health.WARNING,
            MoveRule.TWO_WRITERS,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "the source has later records, which a failback counts and salvages",
            "move the producers that still write to the source"),
    FAILBACK_DEADLINE(
            Health.WARNING,
            MoveRule.DEADLINE,
            Scope.ITEMS,
            Subject.withRemedies(MirrorReports.DEADLINES),
            Name.CODE,
            Text.SHORT,
            "tombstones will soon expire, after which a failback must replicate the topic from scratch",
            "fail back now, or pause the topic's compaction with the command that `mirrorctl describe MIRROR` prints"),
    DISCOVERY_STALE(
            Health.WARNING,
            MoveRule.STALE,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "new topics and partitions of the source may not have been started",
            "run `mirrorctl sync MIRROR`, and read the coordinator's log if it fails"),
    SYNC_STALE(
            Health.WARNING,
            MoveRule.STALE,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "recent changes of group offsets, configs or ACLs may not have been synced",
            "run `mirrorctl sync MIRROR`, and read the coordinator's log if it fails"),
    NOT_SYNCED(
            Health.WARNING,
            MoveRule.NOT_COMPARED,
            Scope.ITEMS,
            Subject.NONE,
            Name.REASON,
            Text.SHORT,
            "a daemon reports a reason that this release does not know",
            "follow the advice of `mirrorctl describe MIRROR --all` for each item"),
    LAG_UNKNOWN(
            Health.UNKNOWN,
            MoveRule.LAG,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "the source has not confirmed its end offset recently",
            "retry in a few seconds; if it persists, run `mirrorctl check MIRROR`"),
    MIN_ISR_UNKNOWN(
            Health.UNKNOWN,
            MoveRule.WEAKER,
            Scope.PARTITIONS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "the ISR or min.insync.replicas could not be read",
            "grant any permission that a warning names, or check the destination's brokers"),
    SYNC_UNKNOWN(
            Health.UNKNOWN,
            MoveRule.STALE,
            Scope.ITEMS,
            Subject.NONE,
            Name.CODE,
            Text.SHORT,
            "no coordinator has reported a completed sync",
            "retry in a few seconds; if it persists, run `mirrorctl check MIRROR`");

    private final Health severity;
    private final MoveRule rule;
    private final Scope scope;

    @SuppressWarnings("ImmutableEnumChecker") // A record of a string and a boolean.
    private final Subject subject;

    private final Name namedBy;
    private final Text text;
    private final String meaning;
    private final String remedy;

    FindingCode(
            Health severity,
            MoveRule rule,
            Scope scope,
            Subject subject,
            Name namedBy,
            Text text,
            String meaning,
            String remedy) {
        this.severity = severity;
        this.rule = rule;
        this.scope = scope;
        this.subject = subject;
        this.namedBy = namedBy;
        this.text = text;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Returns the code of all items in the reports of a subject; empty for discovery, the syncs and unknown subjects. */
    static Optional<FindingCode> ofSubject(String name) {
        return Stream.of(values())
                .filter(code -> !code.subject.equals(Subject.NONE)
                        && code.subject.name().equals(name))
                .findFirst();
    }

    MoveRule rule() {
        return rule;
    }

    Scope scope() {
        return scope;
    }

    Subject subject() {
        return subject;
    }

    Name namedBy() {
        return namedBy;
    }

    /** Returns the kind of the finding's text in reports. */
    public Text text() {
        return text;
    }

    /** Returns the best health that a mirror with this finding can have; never {@link Health#HEALTHY}. */
    public Health severity() {
        return severity;
    }

    /** Returns a description of the condition, as a clause. */
    public String meaning() {
        return meaning;
    }

    /** Returns the remedy for the operator of a mirror, as a clause. */
    public String remedy(String mirror) {
        return remedy(CommandTarget.of(mirror));
    }

    /** Returns the same for some of its topics, or for its source. */
    public String remedy(CommandTarget target) {
        return target.fill(remedy);
    }

    String template() {
        return remedy;
    }
}
