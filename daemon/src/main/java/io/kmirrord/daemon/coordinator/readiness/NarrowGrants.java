// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.sync.acls.AclTexts;
import io.kmirrord.daemon.coordinator.sync.acls.TopicGrants;
import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.settings.Commands;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Replaces the ALLOWs that are not synced because they cover more than mirror topics with ACLs on the mirror topics alone. Immutable; pure.
 */
final class NarrowGrants {
    /** Keeps a command readable, and the outcome small. A later check prints the remaining topics. */
    private static final int TOPICS_PER_COMMAND = 20;

    private final NavigableSet<String> topics;
    private final TopicGrants grants;
    private final Predicate<AclBinding> coversMore;

    /**
     * @param topics of the mirror
     * @param destination all of its ACLs
     * @param coversMore selects the ALLOWs that cover topics which must stay closed to the source's principals
     */
    NarrowGrants(Set<String> topics, Set<AclBinding> destination, Predicate<AclBinding> coversMore) {
        this.topics = new TreeSet<>(topics);
        this.grants = new TopicGrants(destination);
        this.coversMore = coversMore;
    }

    /** CREATE is meant for topics that do not exist yet, so no ACL on a mirror topic replaces it. */
    boolean isBroad(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.TOPIC
                && acl.entry().permissionType() == AclPermissionType.ALLOW
                && acl.entry().operation() != AclOperation.CREATE
                && coversMore.test(acl);
    }

    boolean isReplaced(AclBinding acl) {
        return isBroad(acl) && grants.lacking(acl, topics).isEmpty();
    }

    /**
     * Returns the commands for the broad ones among ACLs that the destination lacks. A topic is left out while the destination also lacks a
     * DENY that restricts the permission on the source.
     */
    List<Step> replacements(List<AclBinding> lacking) {
        List<AclBinding> denies = lacking.stream()
                .filter(acl -> acl.entry().permissionType() == AclPermissionType.DENY)
                .toList();
        List<Step> steps = new ArrayList<>();
        for (AclBinding acl :
                AclTexts.sorted(lacking.stream().filter(this::isBroad).toList())) {
            AccessControlEntry entry = acl.entry();
            String options = (entry.host().equals("*") ? "" : "--allow-host " + Commands.word(entry.host()) + " ")
                    + "--operation " + entry.operation().name().replace("_", "");
            List<String> names = grants.lacking(acl, topics).stream()
                    .filter(topic -> !TopicGrants.isLimited(acl, topic, denies))
                    .map(topic -> " --topic " + topic)
                    .toList();
            for (int from = 0; from < names.size(); from += TOPICS_PER_COMMAND) {
                List<String> some = names.subList(from, Math.min(names.size(), from + TOPICS_PER_COMMAND));
                steps.add(ToolCommands.grant(Place.DESTINATION, entry.principal(), options + String.join("", some)));
            }
        }
        return steps;
    }
}
