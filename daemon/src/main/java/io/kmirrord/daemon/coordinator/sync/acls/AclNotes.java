// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.Skipped;
import org.apache.kafka.common.acl.AclBinding;

/** Reports about ACLs that are not synced. They stay the same as long as nothing changes, so that each is written once. Pure. */
final class AclNotes {
    private static final String ALL = Skipped.ALL;

    private AclNotes() {}

    static Skipped blocked(AclBinding acl, SyncReason reason) {
        String text = switch (reason) {
            case RESOURCE_NEVER_SYNCED ->
                "is a permission on the cluster, users or tokens, which each cluster manages separately";
            case INTERNAL_TOPIC -> "applies to internal topics of Kafka or kmirrord";
            case DENY_EVERYONE -> "would lock out every principal on the destination, including brokers and daemons";
            case DENY_DAEMONS ->
                "could lock out the daemons on the destination, which depend on its principal's permissions"
                        + " and could not undo the change";
            case ADDRESS_RANGE ->
                "applies to an address range, which the destination would store but never match: this requires"
                        + " Kafka 4.4 and metadata.version 4.4 (kafka-features upgrade --release-version 4.4)";
            case WITHOUT_EFFECT ->
                "applies to an address range, which the source stores but never matches, so it has no effect"
                        + " on the source";
            default -> "has a type that this daemon's release does not support";
        };
        return acl(
                acl,
                reason,
                text
                        + "; it is not synced: add it manually if the destination needs it, or exclude it with acls.exclude");
    }

    static Skipped writesOtherTopics(AclBinding acl) {
        return acl(
                acl,
                SyncReason.WRITES_OTHER_TOPICS,
                "would also allow writes to topics that are not mirrored, so acls.write.scope=mirrored does not add it:"
                        + " grant it on the mirror topics alone, or exclude it with acls.exclude");
    }

    static Skipped tooBroad(AclBinding acl) {
        return acl(
                acl,
                SyncReason.TOO_BROAD,
                "would also affect the daemons or other clients of the destination, so it is not synced: add a narrower"
                        + " ACL on the source, add it manually, or exclude it with acls.exclude");
    }

    static Skipped recordFull(AclBinding acl) {
        return acl(
                acl,
                SyncReason.RECORD_FULL,
                "is not synced, because its resource has more ACLs than one state record can hold: kmirrord limits that record to "
                        + RecordSize.MAX_BYTES + " bytes; add it manually, or exclude it with acls.exclude");
    }

    static Skipped vanished(AclBinding acl, String kept) {
        return acl(acl, SyncReason.ACLS_VANISHED, "vanished on the source with most other ACLs: " + kept);
    }

    static Skipped notAllowed(AclBinding acl, SourcePolicy policy) {
        return acl(
                acl,
                SyncReason.NOT_ALLOWED,
                "is not within acls.allowed in " + policy.where()
                        + ", so it is neither added nor removed on the destination: add it to acls.allowed on every"
                        + " node's host, or exclude it with acls.exclude");
    }

    static Skipped limited(AclBinding allow, AclBinding deny) {
        return acl(
                allow,
                SyncReason.LIMITED_AT_SOURCE,
                "would grant more on the destination than on the source, where it is restricted by '"
                        + AclTexts.of(deny)
                        + "', which is not synced; it is not added, and is kept if it already exists: add the required"
                        + " ACLs manually");
    }

    static Skipped refused(AclBinding acl, boolean added, String text) {
        return acl(
                acl,
                SyncReason.REFUSED,
                (added ? "was not added" : "was not removed") + " on the destination: " + text);
    }

    /** @param waiting the number of changes that grant permissions */
    static Skipped waits(int waiting) {
        return all(
                SyncReason.REFUSED,
                Plural.of(waiting, "change that grants permissions is", "changes that grant permissions are")
                        + " postponed until the changes that revoke permissions succeed; see the other ACL entries");
    }

    static Skipped unknownPrincipal(String principal) {
        return new Skipped(
                "principal",
                principal,
                SyncReason.PRINCIPAL_UNKNOWN.name(),
                "has synced ACLs but no SCRAM credential on the destination, so it cannot authenticate; create"
                        + " one with kafka-configs --alter --add-config 'SCRAM-SHA-512=[password=...]' --entity-type users");
    }

    static Skipped usersUnreadable(boolean atSource, String text) {
        return all(
                SyncReason.USERS_UNREADABLE,
                (atSource ? "the source's users" : "the destination's users") + " cannot be read: " + text
                        + "; " + toList(atSource)
                        + ", or unknown principals are not reported");
    }

    /** Returns the message for a cluster whose ACLs cannot be read. */
    static Skipped unreadable(boolean atSource, AclRefusal refusal) {
        String side = atSource ? "the source" : "the destination";
        return switch (refusal.kind()) {
            case NO_AUTHORIZER ->
                all(
                        SyncReason.NO_AUTHORIZER,
                        side + " has no authorizer, so no ACLs are added or removed; set authorizer.class.name on that"
                                + " cluster, or set acls.sync.enabled=false");
            case DENIED ->
                all(
                        atSource ? SyncReason.SOURCE_UNAUTHORIZED : SyncReason.DESTINATION_UNAUTHORIZED,
                        "the ACLs of " + side + " cannot be read: " + refusal.text() + "; " + toList(atSource));
            default -> all(SyncReason.UNSUPPORTED, "the ACLs of " + side + " cannot be read: " + refusal.text());
        };
    }

    static Skipped notAlterable(String text) {
        return all(
                SyncReason.DESTINATION_UNAUTHORIZED,
                "ACLs cannot be changed on the destination: " + text + "; "
                        + Permission.ALTER_CLUSTER.onCluster().advice(Role.DAEMON));
    }

    private static String toList(boolean atSource) {
        return Permission.DESCRIBE_CLUSTER.onCluster().advice(atSource ? Role.MIRROR : Role.DAEMON);
    }

    private static Skipped acl(AclBinding acl, SyncReason reason, String text) {
        return new Skipped("acl", AclTexts.of(acl), reason.name(), text);
    }

    private static Skipped all(SyncReason reason, String text) {
        return new Skipped("acls", ALL, reason.name(), text);
    }
}
