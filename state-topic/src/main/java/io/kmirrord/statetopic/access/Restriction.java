// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import static io.kmirrord.statetopic.access.OwnPrincipals.EVERYONE;

import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.permission.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * The literal ACLs that keep a topic from being more open than the topic whose records it has. They name no other topic, and allow only
 * what everyone was allowed before. Immutable; the factories are pure.
 *
 * @param own the ALLOWs of kmirrord's principals, if the topic gets its first ACL
 * @param copied the ACLs that follow from those of the other topic
 * @param wider whether a principal that the other topic denies can read this one without these ACLs
 * @param first whether the topic has no ACL yet
 */
public record Restriction(String topic, List<AclBinding> own, List<AclBinding> copied, boolean wider, boolean first) {
    /** DENYs first, because the ACLs take effect one by one. */
    private static final Comparator<AccessControlEntry> ORDER = Comparator.comparing(
                    (AccessControlEntry entry) -> entry.permissionType() != AclPermissionType.DENY)
            .thenComparing(AccessControlEntry::toString);

    public Restriction {
        own = List.copyOf(own);
        copied = List.copyOf(copied);
    }

    /**
     * The cluster of the topic.
     *
     * @param allowsEveryone whether a resource without an ACL is open
     */
    public record Site(AclIndex acls, boolean allowsEveryone, OwnPrincipals principals) {}

    /**
     * Returns the restriction of a mirror topic.
     *
     * @param unfinished whether an earlier attempt may have added only some of the first ACLs
     */
    public static Restriction of(String topic, TopicReaders source, Site site, boolean unfinished) {
        return of(topic, source, site, unfinished, site.principals().entries(Target.TOPICS));
    }

    /**
     * Returns the restriction of a topic's recovered topic, which is on the same cluster. The replaying principal gets no READ of its
     * own: it can read the original, so a request cannot name another one to give it access.
     *
     * @param replayer empty if it is unknown
     */
    public static Restriction ofRecovered(String original, Site site, String replayer) {
        Set<AccessControlEntry> own = site.principals().entries(Target.TOPICS, Target.RECOVERED_TOPICS);
        if (!replayer.isEmpty()) {
            OwnPrincipals.entries(replayer, Role.RECOVERY, Target.RECOVERED_TOPICS).stream()
                    .filter(entry -> entry.operation() != AclOperation.READ)
                    .forEach(own::add);
            own.add(OwnPrincipals.allow(replayer, AclOperation.ALTER));
        }
        TopicReaders readers = TopicReaders.of(site.acls().covering(AclIndex.topic(original)), !site.allowsEveryone());
        return of(original + Scope.RECOVERED, readers.readOnly(), site, false, own);
    }

    private static Restriction of(
            String topic, TopicReaders source, Site site, boolean unfinished, Set<AccessControlEntry> own) {
        Set<AccessControlEntry> present = site.acls().covering(AclIndex.topic(topic));
        Set<AccessControlEntry> copied = source.denies();
        copied.removeIf(deny -> site.principals().reads(deny.principal()) || isDenied(deny, present));
        boolean first = present.isEmpty();
        if (!site.allowsEveryone() || !(first || unfinished) || !source.isRestricted()) {
            boolean wider = copied.stream().anyMatch(deny -> isAllowed(deny, present));
            return new Restriction(topic, List.of(), bindings(topic, copied, present), wider, first);
        }
        copied.addAll(source.allows());
        copied.removeAll(own);
        return new Restriction(topic, bindings(topic, own, present), bindings(topic, copied, present), first, first);
    }

    private static boolean isDenied(AccessControlEntry deny, Set<AccessControlEntry> present) {
        return TopicReaders.reading(present, AclPermissionType.DENY)
                .anyMatch(other -> other.principal().equals(deny.principal())
                        && (other.host().equals("*") || other.host().equals(deny.host())));
    }

    private static boolean isAllowed(AccessControlEntry deny, Set<AccessControlEntry> present) {
        return TopicReaders.reading(present, AclPermissionType.ALLOW)
                .anyMatch(allow ->
                        allow.principal().equals(EVERYONE) || allow.principal().equals(deny.principal()));
    }

    private static List<AclBinding> bindings(
            String topic, Set<AccessControlEntry> entries, Set<AccessControlEntry> present) {
        return entries.stream()
                .filter(entry -> !present.contains(entry))
                .sorted(ORDER)
                .map(entry -> new AclBinding(AclIndex.topic(topic), entry))
                .toList();
    }

    /** Returns the ACLs to add, in the order in which they lock out none of kmirrord's principals. */
    public List<AclBinding> acls() {
        return Stream.concat(own.stream(), copied.stream()).toList();
    }

    /** Returns the copied ACLs that the other topic no longer has. None if it has lost all, which may be an accident. */
    public static List<AclBinding> outdated(Collection<AclBinding> copied, TopicReaders source) {
        Set<AccessControlEntry> current = new HashSet<>(source.allows());
        current.addAll(source.denies());
        List<AclBinding> outdated = new ArrayList<>(copied);
        outdated.removeIf(acl -> source.entries().isEmpty() || current.contains(acl.entry()));
        return outdated;
    }

    /**
     * Returns advice with the commands that add the ACLs.
     *
     * @param servers the cluster's bootstrap servers; empty if they are unknown
     */
    public String advice(String servers) {
        String commands = AclCommandLines.of("--add", acls(), servers);
        // A shortened report would end in the middle of a command.
        return commands.length() <= AclCommandLines.LONGEST
                ? "run " + commands
                : (own.isEmpty() ? "" : "run " + AclCommandLines.of("--add", own, servers) + ", then ")
                        + "add the other " + copied.size()
                        + " ACLs that `kafka-acls.sh --list --resource-pattern-type match`"
                        + " shows for the topic that the records come from";
    }
}
