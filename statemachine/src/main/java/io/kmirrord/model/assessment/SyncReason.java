// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.statemachine.RefusalCode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reasons for which a sync or a periodic check reports an item. The names are stored as text, and appear in JSON and in metric
 * labels. A reason without a rule is a note: intended behaviour, or a condition that another finding covers.
 *
 * <p>The reasons about groups block no move, because promote and switchover compare the group offsets of their own partitions.
 */
public enum SyncReason {
    // Records.
    HISTORY_DELETED(
            MoveRule.DAMAGED,
            "the destination's retention deleted older records that the source has",
            "raise the destination's retention and, while the source is the active cluster, replicate the topic from scratch"),
    BEGINNING_LOST(
            MoveRule.DAMAGED,
            "the destination lost older records that the source has",
            "while the source is the active cluster, replicate the topic from scratch"),
    RECORDS_REMOVED(
            MoveRule.DAMAGED,
            "a topic config on the destination may have deleted or compacted records that the source has",
            "repair the config, then run `mirrorctl verify MIRROR --topics TOPIC`"),
    OLDER_ON_SOURCE(
            "the source has records below the destination's log start offset",
            "no action is needed unless the topic also has BEGINNING_LOST"),

    // Topics.
    SOURCE_TOPIC_RECREATED(
            MoveRule.MISSING,
            "the source has another topic under the name of a stopped topic",
            "run `mirrorctl explain TOPIC`"),
    FEWER_REPLICAS(
            MoveRule.WEAKER,
            "the topic has fewer replicas than on the source",
            "add replicas with kafka-reassign-partitions.sh, or set replication.factor"),
    LOCAL_TOPIC(
            "the destination has a matching topic of its own, which a reverse mirror excludes", "no action is needed"),

    // Topic configs.
    RETAINS_LESS(
            MoveRule.HARMFUL_CONFIG,
            "a topic config on the destination removes records that the source retains",
            "restore the value that `mirrorctl diff MIRROR --only configs` shows"),
    BREAKS_CLIENTS(
            MoveRule.HARMFUL_CONFIG,
            "a topic config on the destination rejects or alters writes that the source accepts",
            "restore the value that `mirrorctl diff MIRROR --only configs` shows"),
    INHERITED_LESS(
            MoveRule.SURROUNDINGS,
            "a broker default on the destination retains less data, or accepts smaller records, than the source's",
            "set the config on the destination's topic or brokers, or declare it with topic.config.KEY"),
    INVALID_VALUE(
            MoveRule.SURROUNDINGS,
            "the destination rejects the value of a config",
            "change the value on the source, or exclude the key from the sync"),
    REMOTE_STORAGE(MoveRule.SURROUNDINGS, "a storage bridge is too old for tiered storage", "upgrade the named nodes"),
    SHRINK_DELAYED(
            "a change that reduces retention waits for source.shrink.delay.ms",
            "if the change was a mistake, revert it on the source"),
    SHRINK_KEPT(
            "a change that reduces retention is not applied, because of on.source.shrink=keep",
            "if the change is intended, apply it to the destination's topic"),
    OWN_RETENTION(
            "a former source retains more than the source, and does not follow its deletions", "no action is needed"),
    LARGE_BATCHES(
            "segment.bytes is smaller than an existing batch, so the destination uses a larger value",
            "no action is needed"),
    UNSUPPORTED_KEY("the destination's Kafka version does not know the config", "no action is needed"),
    NO_LEADER("a change of min.insync.replicas waits until every partition has a leader", "start the topic's brokers"),
    SOURCE_UNCLEAN_ELECTION(
            "the source allows unclean leader elections, and can lose replicated records",
            "disable unclean.leader.election.enable on the source if you can"),
    OTHER_MIRROR("another mirror now has the topic", "no action is needed"),

    // Groups.
    CONNECT_ON_BOTH(
            MoveRule.SURROUNDINGS,
            "a sink connector runs on both clusters, and can deliver every record twice",
            "stop the Connect workers on the standby, or add the group to groups.exclude"),
    DELETED_ON_SOURCE(
            MoveRule.SURROUNDINGS,
            "the destination keeps group offsets that the source no longer has",
            "delete the offsets on the destination, or add the group to groups.exclude"),
    DELETION_UNCONFIRMED(
            MoveRule.SURROUNDINGS,
            "the destination keeps group offsets until the source confirms their deletion",
            "resolve the error that `mirrorctl describe MIRROR --all` shows"),
    OFFSETS_VANISHED(
            MoveRule.SURROUNDINGS,
            "the destination keeps group offsets that the source may have lost",
            "check __consumer_offsets on the source before source.shrink.delay.ms ends"),
    GROUP_CONFIGS_VANISHED(
            MoveRule.SURROUNDINGS,
            "the destination keeps group configs that the source may have lost",
            "if they are needed, restore them on the source before source.shrink.delay.ms ends"),
    OTHER_KIND(
            MoveRule.SURROUNDINGS,
            "a group is not synced, because the destination has a group of another type with its id",
            "rename one of the two groups"),
    LOG_UNREADABLE(
            MoveRule.SURROUNDINGS,
            "group offsets are not synced, because the partition's offsets cannot be read on the destination",
            "check the partition's leader on the destination"),
    SOURCE_LOG_UNREADABLE(
            MoveRule.SURROUNDINGS,
            "group offsets are not synced, because the source does not report the partition's older records",
            "run `mirrorctl check MIRROR`"),
    STREAMS_TOPICS_MISSING(
            MoveRule.SURROUNDINGS,
            "the internal topics of a Kafka Streams application are not mirrored",
            "start them in a mirror without a prefix"),
    STREAMS_TOPICS_PREFIXED(
            MoveRule.SURROUNDINGS,
            "the prefix renames the internal topics of a Kafka Streams application, which will not find them",
            "move them to a mirror without a prefix"),
    GROUP_ON_BOTH(
            MoveRule.SURROUNDINGS,
            "a group runs on both clusters, so the sync does not advance it",
            "delete its offsets on the destination to return it to the sync, or add it to groups.exclude"),
    AWAITS_RECORDS(
            "group offsets do not advance until the destination has the records that the source had when they were read",
            "no action is needed unless the topic's lag persists"),
    AHEAD_OF_COPY("the group has consumed records that are not replicated yet", "no action is needed"),
    GROUP_ACTIVE(
            "the group has members on the destination, so its offsets are not synced",
            "stop those consumers, or add the group to groups.exclude"),
    LOCAL_AHEAD(
            "the destination keeps group offsets that are ahead of the source's, or that its own clients committed",
            "if they are not needed, delete those offsets on the destination"),
    LOG_MOVED(
            "the partition's log changed while its offsets were read, so its groups wait for the next sync",
            "no action is needed"),
    NOT_MIRRORING("the partition is not being replicated, so its group offsets are not synced", "no action is needed"),

    // ACLs and users.
    ACLS_VANISHED(
            MoveRule.SURROUNDINGS,
            "the destination keeps ACLs that the source may have lost",
            "if they are needed, restore them on the source before source.shrink.delay.ms ends"),
    DENY_KEPT(
            MoveRule.SURROUNDINGS,
            "the destination keeps a DENY of READ that the source no longer has",
            "remove it with the command that `mirrorctl describe MIRROR --all` prints"),
    USERS_MISSING(
            MoveRule.SURROUNDINGS,
            "a SCRAM user of the source cannot authenticate on the destination",
            "create the credentials on the destination, or add the user to users.exclude"),
    USERS_UNREADABLE(
            MoveRule.SURROUNDINGS,
            "the SCRAM users could not be compared",
            "resolve the error that `mirrorctl describe MIRROR --all` shows"),
    RESOURCE_NEVER_SYNCED(
            "ACLs on the cluster, users and delegation tokens are never synced",
            "add the ACL manually if the destination needs it, or exclude it with acls.exclude"),
    INTERNAL_TOPIC(
            "the ACL covers internal topics of Kafka or kmirrord",
            "add the ACL manually if the destination needs it, or exclude it with acls.exclude"),
    WRITES_OTHER_TOPICS(
            "the ACL also allows writes to topics that are not mirrored, which acls.write.scope=mirrored rules out",
            "run `mirrorctl check MIRROR`, which prints the ACLs for the mirror topics alone"),
    TOO_BROAD(
            "an application's ACL would also affect the daemons or other clients of the destination",
            "add a narrower ACL on the source, or add the ACL manually, or exclude it with acls.exclude"),
    RECORD_FULL(
            MoveRule.SURROUNDINGS,
            "the ACLs of one resource exceed the size of the state record in which the sync lists them",
            "add the remaining ACLs manually, or exclude them with acls.exclude"),
    DENY_EVERYONE(
            "a DENY for all principals would lock out brokers and daemons",
            "add the ACL manually if the destination needs it, or exclude it with acls.exclude"),
    DENY_DAEMONS(
            "a DENY could lock out the daemons",
            "add the ACL manually if the destination needs it, or exclude it with acls.exclude"),
    ADDRESS_RANGE(
            "the destination would never match the ACL's address range",
            "raise the destination's metadata.version to 4.4"),
    WITHOUT_EFFECT("the source never matches the ACL's address range", "no action is needed"),
    LIMITED_AT_SOURCE(
            "the ALLOW is limited by a DENY that is not synced",
            "add both ACLs manually if the destination needs them"),
    NOT_ALLOWED(
            "the source profile does not allow the ACL",
            "allow it in the profile on every host, or exclude it with acls.exclude"),
    UNSUPPORTED(
            "the daemon cannot read or interpret the ACL",
            "add the ACL manually if the destination needs it, or exclude it with acls.exclude"),
    PRINCIPAL_UNKNOWN(
            "the ACL was added, but its SCRAM user is missing on the destination",
            "create the credentials on the destination"),
    NO_AUTHORIZER(
            "a cluster has no authorizer, so ACLs are not synced",
            "configure an authorizer, or set acls.sync.enabled=false"),

    // Any sync.
    ROUND_FAILED(
            MoveRule.SYNC_FAILED,
            "the last comparison of group offsets, configs, ACLs or log starts with the source failed",
            "run `mirrorctl sync MIRROR`, and read the coordinator's log if it fails"),
    SOURCE_UNAUTHORIZED(
            MoveRule.SURROUNDINGS,
            "the mirror's principal may not read groups, configs or ACLs on the source",
            "grant the permission that `mirrorctl describe MIRROR --all` names"),
    DESTINATION_UNAUTHORIZED(
            MoveRule.SURROUNDINGS,
            "the daemons may not read or change configs or ACLs on the destination",
            "grant the permission that `mirrorctl describe MIRROR --all` names"),
    UNREADABLE(
            MoveRule.SURROUNDINGS,
            "group offsets or configs are not synced, because they could not be read",
            "resolve the error that `mirrorctl describe MIRROR --all` shows"),
    REFUSED(
            MoveRule.SURROUNDINGS,
            "the destination rejected a group's offsets or an ACL",
            "resolve the error that `mirrorctl describe MIRROR --all` shows"),
    PROFILE_UNUSABLE(
            MoveRule.WEAKER,
            "a daemon cannot use the source profile on its host",
            "correct the profile that `mirrorctl describe MIRROR --all` names");

    /** The reasons that only repeat that the source is unreachable. */
    public static final Set<String> OUTAGE = Set.of(ROUND_FAILED.name(), RefusalCode.SOURCE_UNREACHABLE.name());

    /** The reasons of the items that count the records that only the source has. */
    public static final Set<String> SOURCE_ONLY = Set.of(OLDER_ON_SOURCE.name(), HISTORY_DELETED.name());

    private static final Map<String, SyncReason> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(Enum::name, reason -> reason));

    private final @Nullable MoveRule rule;
    private final String meaning;
    private final String remedy;

    SyncReason(String meaning, String remedy) {
        this(null, meaning, remedy);
    }

    SyncReason(@Nullable MoveRule rule, String meaning, String remedy) {
        this.rule = rule;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Looks up a stored reason; empty for one that this release does not know. */
    public static Optional<SyncReason> of(String stored) {
        return Optional.ofNullable(BY_NAME.get(stored));
    }

    /** Returns whether a stored reason needs the operator's attention. An unknown reason does, so that it is never ignored. */
    public static boolean isProblem(String stored) {
        return of(stored).map(reason -> reason.rule != null).orElse(true);
    }

    /** Returns whether a stored reason is this one. */
    public boolean is(String stored) {
        return name().equals(stored);
    }

    /** Returns the rule for moves; empty for a note. */
    public Optional<MoveRule> rule() {
        return Optional.ofNullable(rule);
    }

    /** Returns a description of the condition, as a clause. */
    public String meaning() {
        return meaning;
    }

    /** Returns what to do on a standby, as a clause in which MIRROR stands for the mirror's name. */
    public String remedy() {
        return remedy;
    }
}
