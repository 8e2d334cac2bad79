// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

/**
 * A result of one item of the readiness report. The texts name no topic, group or principal, so any caller may see them. The names of the
 * constants are stored in outcomes, and are never shown.
 */
public enum Risk {
    NONE(Status.READY, "", ""),
    ACCEPTED(Status.DISMISSED, "", ""),
    UNHEALTHY(
            Status.OPEN,
            "the mirror has findings, so a failover could be incomplete",
            "follow the advice of `mirrorctl describe MIRROR`"),
    SOURCE_UNUSABLE(
            Status.OPEN,
            "not every daemon can use the source, so replication could stop",
            "resolve the problems in the table"),
    REHEARSAL_FAILED(Status.OPEN, "a failover could fail", "remove each cause, and check again"),
    PERMISSIONS_MISSING(
            Status.OPEN,
            "a sync, a check or a step of the way back would be denied",
            "grant what is listed under Missing permissions"),
    FORGOTTEN_TOPICS(
            Status.OPEN,
            "synced groups also read topics that no mirror has",
            "add them with `mirrorctl start MIRROR --topics TOPIC`, or exclude them with `mirrorctl config MIRROR --add-exclude TOPIC`"),
    ORDER_INCOMPLETE(
            Status.OPEN,
            "the declared order omits these topics, or has entries that match none",
            "correct consistent.failover.order, which takes the destination's topic names"),
    ACLS_NOT_SYNCED(
            Status.OPEN,
            "applications would lack their ACLs",
            "sync the ACLs, which lets the source's administrators grant access on the destination"),
    ACLS_WRITES_EXCLUDED(
            Status.OPEN,
            "producers could not write, because acls.exclude has the rules that an earlier migrate-mm2 generated",
            "apply the settings below, and make the same change in the mirror's file if you use `mirrorctl apply`"),
    ACLS_MAY_LOCK_OUT(
            Status.OPEN,
            "applications would lack their ACLs",
            "sync them; if allow.everyone.if.no.acl.found is true, a first ACL locks out other clients, and one that you add by hand also the daemons"),
    ACLS_MISSING(
            Status.OPEN,
            "applications would lack their ACLs",
            "run `mirrorctl sync MIRROR`, and create what `mirrorctl diff MIRROR --only acls` still lists"),
    ACLS_MANUAL(
            Status.OPEN,
            "applications would lack ACLs that cannot be synced safely",
            "create them with kafka-acls.sh, but keep kmirrord's topics and transactional ids closed to applications"),
    ACLS_TOO_MANY(
            Status.OPEN,
            "applications would lack their ACLs, which are too many to list",
            "select them with patterns in acls.include, and enable the sync, as docs/operate/sync.md describes"),
    NO_AUTHORIZER(
            Status.OPEN,
            "the destination has no authorizer, so every client could read and write",
            "set authorizer.class.name on the destination's nodes"),
    USERS_MISSING(
            Status.OPEN,
            "these SCRAM users could not authenticate",
            "create each with its password in the shell variable PASSWORD, or list those that do not move in users.exclude"),
    WEAK_INTERNAL_TOPICS(
            Status.OPEN,
            "groups or transactions could fail on the destination, because Kafka's internal topics lack replicas",
            "follow each step, or add broker-settings:KEY to check.dismissed to accept it"),
    BROKERS_DIFFER(
            Status.OPEN,
            "applications could fail, because the destination's brokers have other settings",
            "follow each step, and add broker-settings:KEY to check.dismissed once no application relies on the source's value"),
    AUTO_CREATION(
            Status.OPEN,
            "a client could create a topic before the mirror does, which then is not replicated",
            "set auto.create.topics.enable=false on these destination brokers, and restart them"),
    QUOTAS_MISSING(Status.OPEN, "these clients would lack their quotas", "create the quotas"),
    NO_SOURCE_STATE(
            Status.OPEN,
            "the source has no state topic, so it cannot mirror this cluster",
            "run kmirrord on the source, with a source profile for this cluster; its daemons create the topic within a minute, or log why they cannot. With close.after.failover=false or a release before 0.8.0, create the reverse mirror on the source without starting it"),
    SOURCE_DAEMONS_DOWN(
            Status.OPEN,
            "source brokers have no working daemon, so the source cannot mirror this cluster",
            "install or start the storage bridge and the daemon on these brokers"),
    SOURCE_BRIDGES_REJECT(
            Status.OPEN,
            "storage bridges of the source do not allow these topics, so the source cannot mirror them back",
            "add them to topics.allowed on these nodes, upgrade a bridge before 0.8.0, and restart the nodes one at a time"),
    RENAMED_TOPICS(
            Status.OPEN,
            "running clients cannot move, because a prefix renames the topics",
            "plan to use promote and failback instead, and dismiss this item"),
    CHAINED_TOPICS(
            Status.OPEN,
            "the source itself mirrors these topics, so they cannot be switched over",
            "switch over the source's own mirror first, or dismiss this item"),
    STOPPED_TOPICS(
            Status.OPEN,
            "these stopped topics block a switchover of the whole mirror",
            "finish their drill or move, or exclude them with `mirrorctl config MIRROR --add-exclude TOPIC`"),
    TOO_MANY_TOPICS(
            Status.OPEN,
            "the mirror has too many topics for one switchover",
            "plan several steps with --topics, and dismiss this item"),
    BROKERS_DISAGREE(
            Status.OPEN,
            "some brokers apply configs to these topics that delete records or break clients",
            "set the expected values on the topics; `mirrorctl diff MIRROR --only configs` shows the causes"),
    NO_DRILL(
            Status.OPEN,
            "no drill is recorded, so the applications are untested on this cluster",
            "run `mirrorctl failover MIRROR --drill --topics TOPIC`, test, and run `mirrorctl end-drill MIRROR --topics TOPIC`"),
    HIDDEN_TOPICS(
            Status.UNKNOWN,
            "the source hides topics from the mirror, which synced applications may need",
            "grant the listed permission, which gives no access to records, or dismiss this item"),
    SOURCE_BRIDGES_UNKNOWN(
            Status.UNKNOWN,
            "storage bridges of the source have not reported which topics they allow",
            "upgrade them and their daemons, or compare their topics.allowed yourself and dismiss this item"),
    ACLS_NOT_COMPARABLE(
            Status.UNKNOWN,
            "the source's ACLs do not show what applications need on the destination",
            "grant their permissions with kafka-acls.sh, test them in a drill, and dismiss this item"),
    BROKERS_NOT_REPORTED(
            Status.UNKNOWN,
            "the source reports only a few of its broker settings",
            "compare the provider's limits with the destination's settings, and dismiss this item"),
    HEALTH_UNKNOWN(
            Status.UNKNOWN,
            "the evidence of the mirror's health is incomplete",
            "run `mirrorctl describe MIRROR` for the reason"),
    PERMISSIONS_UNTESTED(Status.UNKNOWN, "not all permissions were tested", "remove each cause, and check again"),
    NOT_REHEARSED(
            Status.UNKNOWN,
            "these daemons have not reported a rehearsal of the failover",
            "start them; if they run, their /readyz names the cause, such as rejected credentials or a missing permission"),
    SOURCE_UNAVAILABLE(Status.UNKNOWN, "the source cannot be read", "retry when the daemons can use the source"),
    SOURCE_UNREAD(Status.UNKNOWN, "a request to the source failed", "retry; the coordinator's log has the error"),
    SOURCE_TOO_OLD(
            Status.UNKNOWN,
            "the source's Kafka version cannot list them",
            "compare the clusters yourself, and dismiss this item"),
    SOURCE_DENIED(
            Status.UNKNOWN,
            "the mirror's principal lacks a permission on the source",
            "grant it, or dismiss this item"),
    DESTINATION_UNREAD(
            Status.UNKNOWN,
            "a part of the destination cannot be read",
            "retry when its brokers and mirror topics are available"),
    DESTINATION_DENIED(
            Status.UNKNOWN,
            "the daemons' principal lacks a permission on the destination",
            "grant it, or dismiss this item"),
    BAD_SETTINGS(Status.UNKNOWN, "the mirror's settings are invalid", "correct them with `mirrorctl config MIRROR`"),
    NO_TOPICS(Status.UNKNOWN, "the mirror has no running topic", "check again when it replicates topics"),
    NO_COORDINATOR(
            Status.UNKNOWN,
            "the mirror's coordinator did not respond",
            "check the daemons with `mirrorctl describe MIRROR`, and retry"),
    NOT_REPORTED(
            Status.UNKNOWN,
            "the coordinator returned no usable result",
            "use the same release for mirrorctl and the daemons, and read the coordinator's log");

    /** The names are those of the JSON output. */
    public enum Status {
        OPEN,
        /** The evidence is missing, which never counts as ready. */
        UNKNOWN,
        READY,
        DISMISSED
    }

    private final Status status;
    private final String text;
    private final String remedy;

    Risk(Status status, String text, String remedy) {
        this.status = status;
        this.text = text;
        this.remedy = remedy;
    }

    public Status status() {
        return status;
    }

    /** Returns the consequence, or the reason why it is unknown, as a clause. */
    public String text() {
        return text;
    }

    /** Returns the remedy for the operator of a mirror, as a clause. */
    public String remedy(String mirror) {
        return remedy.replace("MIRROR", mirror);
    }
}
