// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import static io.kmirrord.model.permission.Feature.ACL_SYNC;
import static io.kmirrord.model.permission.Feature.BASIC;
import static io.kmirrord.model.permission.Feature.CONSISTENT_FAILOVER;
import static io.kmirrord.model.permission.Feature.GROUP_CONFIGS;
import static io.kmirrord.model.permission.Feature.GROUP_SYNC;
import static io.kmirrord.model.permission.Feature.ON_DEMAND;
import static io.kmirrord.model.permission.Feature.SAFEGUARDS;
import static io.kmirrord.model.permission.Feature.SOURCE_CLOSURE;
import static io.kmirrord.model.permission.Role.CALLER;
import static io.kmirrord.model.permission.Role.DAEMON;
import static io.kmirrord.model.permission.Role.MIRROR;
import static io.kmirrord.model.permission.Role.OPERATOR;
import static io.kmirrord.model.permission.Role.RECOVERY;
import static io.kmirrord.model.permission.Role.VIEWER;

import io.kmirrord.model.settings.TopicNames;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The table of all Kafka permissions that the product uses: each operation on each target, with the roles that need it and why. */
public enum Permission {
    READ_STATE(
            Operation.READ,
            Target.STATE_TOPIC,
            new Use(DAEMON, BASIC, "all state"),
            new Use(MIRROR, BASIC, "loop detection and failback, even if the topic does not exist"),
            new Use(OPERATOR, BASIC, "all commands"),
            new Use(VIEWER, BASIC, "all reports"),
            new Use(RECOVERY, BASIC, "finding salvages and the active cluster")),
    WRITE_STATE(
            Operation.WRITE,
            Target.STATE_TOPIC,
            new Use(DAEMON, BASIC, "partition states and heartbeats"),
            new Use(OPERATOR, BASIC, "changes and requests to the daemons"),
            new Use(RECOVERY, BASIC, "recording a replay in the history")),
    DESCRIBE_STATE_CONFIGS(
            Operation.DESCRIBE_CONFIGS,
            Target.STATE_TOPIC,
            new Use(DAEMON, BASIC, "validating the topic"),
            new Use(MIRROR, BASIC, "validating the topic"),
            new Use(OPERATOR, BASIC, "validating the topic"),
            new Use(VIEWER, BASIC, "validating the topic"),
            new Use(RECOVERY, BASIC, "validating the topic")),
    CREATE_STATE(
            Operation.CREATE,
            Target.STATE_TOPIC,
            new Use(DAEMON, SOURCE_CLOSURE, "preparing the way back"),
            new Use(OPERATOR, BASIC, "the first `create`, and `state import`")),
    DELETE_STATE(
            Operation.DELETE,
            Target.STATE_TOPIC,
            new Use(OPERATOR, ON_DEMAND, "replacing a state topic that a broker created automatically")),
    ALTER_STATE_CONFIGS(
            Operation.ALTER_CONFIGS,
            Target.STATE_TOPIC,
            new Use(OPERATOR, ON_DEMAND, "updating the `min.insync.replicas` of an old state topic")),
    READ_PROGRESS(
            Operation.READ,
            Target.PROGRESS_TOPIC,
            new Use(DAEMON, BASIC, "the last known offsets after a restart"),
            new Use(OPERATOR, BASIC, "offsets and replication lag"),
            new Use(VIEWER, BASIC, "offsets and replication lag")),
    WRITE_PROGRESS(
            Operation.WRITE, Target.PROGRESS_TOPIC, new Use(DAEMON, BASIC, "publishing offsets and replication lag")),
    DESCRIBE_PROGRESS_CONFIGS(
            Operation.DESCRIBE_CONFIGS,
            Target.PROGRESS_TOPIC,
            new Use(DAEMON, SOURCE_CLOSURE, "validating the topic"),
            new Use(OPERATOR, BASIC, "`create`")),
    CREATE_PROGRESS(
            Operation.CREATE,
            Target.PROGRESS_TOPIC,
            new Use(DAEMON, SOURCE_CLOSURE, "preparing the way back"),
            new Use(OPERATOR, BASIC, "the first `create`, and `state import`")),
    WRITE_TRANSACTIONS(
            Operation.WRITE,
            Target.OWN_TRANSACTIONS,
            new Use(DAEMON, BASIC, "writing partition states and group offsets")),
    DESCRIBE_MIRROR(Operation.DESCRIBE, Target.MIRROR_ACL, new Use(CALLER, ON_DEMAND, "seeing a mirror")),
    ALTER_MIRROR(Operation.ALTER, Target.MIRROR_ACL, new Use(CALLER, ON_DEMAND, "changing it")),
    READ_TOPICS(
            Operation.READ,
            Target.TOPICS,
            new Use(DAEMON, BASIC, "group sync, `verify`"),
            new Use(MIRROR, BASIC, "replication"),
            new Use(RECOVERY, BASIC, "finding the records that a replay must omit")),
    WRITE_TOPICS(Operation.WRITE, Target.TOPICS, new Use(RECOVERY, ON_DEMAND, "`salvage replay --to-original`")),
    DELETE_TOPICS(Operation.DELETE, Target.TOPICS, new Use(DAEMON, ON_DEMAND, "`start --replace-empty`")),
    ALTER_TOPICS(
            Operation.ALTER,
            Target.TOPICS,
            new Use(DAEMON, BASIC, "adding partitions"),
            new Use(CALLER, ON_DEMAND, "changing a topic's replication")),
    DESCRIBE_TOPICS(
            Operation.DESCRIBE,
            Target.TOPICS,
            new Use(DAEMON, BASIC, "leaders and topic ids"),
            new Use(MIRROR, BASIC, "leaders, discovery"),
            new Use(OPERATOR, BASIC, "leaders, topic ids and offsets"),
            new Use(VIEWER, BASIC, "leaders"),
            new Use(CALLER, ON_DEMAND, "seeing and naming a topic")),
    DESCRIBE_ALL_TOPICS(
            Operation.DESCRIBE,
            Target.ALL_TOPICS,
            new Use(MIRROR, SAFEGUARDS, "finding the topics of synced applications that no mirror has")),
    ALTER_TOPIC_CONFIGS(
            Operation.ALTER_CONFIGS,
            Target.TOPICS,
            new Use(DAEMON, BASIC, "config sync"),
            new Use(RECOVERY, BASIC, "extending the failback deadline of compacted topics")),
    DESCRIBE_TOPIC_CONFIGS(
            Operation.DESCRIBE_CONFIGS,
            Target.TOPICS,
            new Use(DAEMON, BASIC, "config sync"),
            new Use(MIRROR, BASIC, "topic creation, config sync"),
            new Use(OPERATOR, BASIC, "the minimum ISR, and the plans of a failover and a failback"),
            new Use(VIEWER, BASIC, "the minimum ISR"),
            new Use(RECOVERY, BASIC, "the configs of the original topic")),
    CREATE_RECOVERED(Operation.CREATE, Target.RECOVERED_TOPICS, new Use(RECOVERY, BASIC, "`salvage replay`")),
    READ_RECOVERED(Operation.READ, Target.RECOVERED_TOPICS, new Use(RECOVERY, BASIC, "`salvage replay`")),
    WRITE_RECOVERED(Operation.WRITE, Target.RECOVERED_TOPICS, new Use(RECOVERY, BASIC, "`salvage replay`")),
    ALTER_RECOVERED(
            Operation.ALTER,
            Target.RECOVERED_TOPICS,
            new Use(RECOVERY, ON_DEMAND, "a replay to an existing topic with too few partitions")),
    DESCRIBE_RECOVERED_CONFIGS(
            Operation.DESCRIBE_CONFIGS, Target.RECOVERED_TOPICS, new Use(RECOVERY, BASIC, "`salvage replay`")),
    READ_GROUPS(Operation.READ, Target.GROUPS, new Use(DAEMON, GROUP_SYNC, "committing offsets")),
    DELETE_GROUPS(
            Operation.DELETE,
            Target.GROUPS,
            new Use(DAEMON, CONSISTENT_FAILOVER, "removing offsets that are newer than the recovery point"),
            new Use(DAEMON, ON_DEMAND, "removing a deleted group's offsets completely, and a share group's at all")),
    DESCRIBE_GROUPS(
            Operation.DESCRIBE,
            Target.GROUPS,
            new Use(DAEMON, GROUP_SYNC, "reading offsets"),
            new Use(MIRROR, GROUP_SYNC, "reading offsets")),
    ALTER_GROUP_CONFIGS(Operation.ALTER_CONFIGS, Target.GROUPS, new Use(DAEMON, GROUP_CONFIGS, "group config sync")),
    DESCRIBE_GROUP_CONFIGS(
            Operation.DESCRIBE_CONFIGS,
            Target.GROUPS,
            new Use(DAEMON, GROUP_CONFIGS, "group config sync"),
            new Use(MIRROR, GROUP_CONFIGS, "group config sync")),
    DESCRIBE_ALL_GROUPS(
            Operation.DESCRIBE,
            Target.ALL_GROUPS,
            new Use(DAEMON, SAFEGUARDS, "finding consumers before a truncation"),
            new Use(OPERATOR, SAFEGUARDS, "finding consumers in `failback` and `end-drill`; `explain`")),
    DESCRIBE_ALL_TRANSACTIONS(
            Operation.DESCRIBE,
            Target.ALL_TRANSACTIONS,
            new Use(MIRROR, SAFEGUARDS, "naming the producers to restart after a switchover")),
    CREATE_JOURNALS(Operation.CREATE, Target.JOURNALS, new Use(DAEMON, CONSISTENT_FAILOVER, "the journal")),
    READ_JOURNALS(Operation.READ, Target.JOURNALS, new Use(DAEMON, CONSISTENT_FAILOVER, "the journal")),
    WRITE_JOURNALS(Operation.WRITE, Target.JOURNALS, new Use(DAEMON, CONSISTENT_FAILOVER, "the journal")),
    DELETE_JOURNALS(Operation.DELETE, Target.JOURNALS, new Use(DAEMON, CONSISTENT_FAILOVER, "the journal")),
    READ_TRANSACTION_LOG(
            Operation.READ, Target.TRANSACTION_LOG, new Use(MIRROR, CONSISTENT_FAILOVER, "following transactions")),
    READ_OFFSETS_LOG(
            Operation.READ,
            Target.OFFSETS_LOG,
            new Use(MIRROR, CONSISTENT_FAILOVER, "following transactional offset commits")),
    DESCRIBE_OFFSETS_LOG(
            Operation.DESCRIBE,
            Target.OFFSETS_LOG,
            new Use(MIRROR, SAFEGUARDS, "distinguishing lost group offsets from deleted ones")),
    ALTER_CLUSTER(
            Operation.ALTER,
            Target.CLUSTER,
            new Use(DAEMON, ACL_SYNC, "changing ACLs"),
            new Use(
                    DAEMON,
                    SAFEGUARDS,
                    "moving leadership away from a dead daemon; adding replicas to the state topic"),
            new Use(CALLER, ON_DEMAND, "every request on every mirror; a reversal needs it on both clusters")),
    DESCRIBE_CLUSTER(
            Operation.DESCRIBE,
            Target.CLUSTER,
            new Use(DAEMON, BASIC, "the quorum, disks, truncation checks, ACLs and users"),
            new Use(MIRROR, ACL_SYNC, "reading ACLs"),
            new Use(MIRROR, SAFEGUARDS, "comparing ACLs and users"),
            new Use(OPERATOR, SAFEGUARDS, "predicting truncations and the space for salvages; listing all groups")),
    DESCRIBE_CLUSTER_CONFIGS(
            Operation.DESCRIBE_CONFIGS,
            Target.CLUSTER,
            new Use(DAEMON, SAFEGUARDS, "replication factors, broker settings and quotas"),
            new Use(MIRROR, SAFEGUARDS, "comparing broker settings and quotas")),
    IDEMPOTENT_WRITE(
            Operation.IDEMPOTENT_WRITE,
            Target.CLUSTER,
            new Use(DAEMON, ON_DEMAND, "producer ids, if the authorizer does not derive that from WRITE on a topic")),
    CLUSTER_ACTION(
            Operation.CLUSTER_ACTION,
            Target.CLUSTER,
            new Use(MIRROR, ON_DEMAND, "comparing leader epochs on a source before Kafka 2.3"));

    /**
     * A role's need for a permission.
     *
     * @param purpose a phrase for the security reference
     */
    public record Use(Role role, Feature feature, String purpose) {}

    private final Operation operation;
    private final Target target;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of records.
    private final List<Use> uses;

    Permission(Operation operation, Target target, Use... uses) {
        this.operation = operation;
        this.target = target;
        this.uses = List.of(uses);
    }

    /** Returns the fewest ACLs with which one principal can act in all the given roles on one cluster. */
    public static List<Grant> grants(Scope scope, Role... roles) {
        return Grant.least(Stream.of(values())
                .filter(permission -> Stream.of(roles)
                        .anyMatch(role -> !permission.uses(role, scope).isEmpty()))
                .flatMap(permission ->
                        permission.resources(scope, roles).map(resource -> Grant.of(permission.operation, resource)))
                .toList());
    }

    /** A recovered topic is mirrored with its topic. That is optional, so no check asks for these grants. */
    private Stream<Resource> resources(Scope scope, Role... roles) {
        boolean follows = target == Target.TOPICS
                && Stream.of(roles)
                        .anyMatch(role -> role != RECOVERY && !uses(role, scope).isEmpty());
        return (follows ? Stream.of(target, Target.RECOVERED_TOPICS) : Stream.of(target))
                .flatMap(one -> scope.resources(one).stream());
    }

    /** Returns all that a role always needs on a mirrored topic, so that one denial does not follow another. */
    public static Grant onTopic(Role role, String topic) {
        Resource resource = Resource.literal(Resource.Type.TOPIC, topic);
        return Grant.least(Stream.of(values())
                        .filter(permission -> permission.target == Target.TOPICS)
                        .filter(permission ->
                                permission.uses.stream().anyMatch(use -> use.role() == role && use.feature() == BASIC))
                        .map(permission -> permission.on(resource))
                        .toList())
                .get(0);
    }

    /**
     * Returns the advice for a topic that the source does not list, because Kafka omits what a principal may not describe.
     *
     * @param topic as the destination names it
     */
    public static String ifHidden(String topic, TopicNames names) {
        return "if it exists, "
                + onTopic(MIRROR, names.source(topic).orElse(topic)).advice(MIRROR);
    }

    public Operation operation() {
        return operation;
    }

    public Target target() {
        return target;
    }

    public List<Use> uses() {
        return uses;
    }

    /** Returns the uses by a role that apply to the features of a scope; none if the role does not need this permission there. */
    public List<Use> uses(Role role, Scope scope) {
        return uses.stream()
                .filter(use -> use.role() == role && scope.has(use.feature()))
                .toList();
    }

    /** Returns this permission on the topic, group or transactional id with a name. */
    public Grant on(String name) {
        return Grant.of(operation, Resource.literal(target.type(), name));
    }

    /** Returns this permission on the resources that a pattern matches. */
    public Grant on(Resource resource) {
        return Grant.of(operation, resource);
    }

    /** Returns this permission on the topics or groups with these names, sorted; without any, on {@link Resource#UNNAMED}. */
    public Grants onAll(Collection<String> names) {
        return new Grants(
                (names.isEmpty() ? Stream.of(Resource.UNNAMED) : names.stream().sorted())
                        .map(this::on)
                        .toList());
    }

    /** Returns advice without any name, for a result of {@code check}, which prints the commands after its results. */
    public String hint(Role role) {
        return "grant " + operation + " on the " + target.type().word(' ') + " to " + role.text();
    }

    /** Returns this permission, whose target must be the cluster. */
    public Grant onCluster() {
        return Grant.of(operation, Resource.CLUSTER);
    }
}
