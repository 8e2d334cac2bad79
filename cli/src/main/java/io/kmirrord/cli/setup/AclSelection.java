// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.permission.Coverage;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.statetopic.ApplicationAcls;
import io.kmirrord.statetopic.access.FollowedAcls;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The ACL sync that setup generates. It has no rules, so that it also covers later applications. Immutable.
 *
 * @param notes name what is left out, and why
 */
record AclSelection(boolean enabled, List<String> notes) {
    static final AclSelection NONE = new AclSelection(false, List.of());

    private static final int MOST_NAMED = 20;

    static AclSelection of(Site site) {
        SetupOptions chosen = site.options();
        ClusterFacts destination = site.destination();
        if (destination.acls().isEmpty()
                || site.source().acls().isEmpty()
                || chosen.settings().containsKey(Site.ACL_RULES)
                || (!chosen.mirror().acls().enabled() && chosen.settings().containsKey(Site.ACL_SYNC))) {
            return NONE;
        }
        ApplicationAcls selection = new ApplicationAcls(destination.stateTopic(), destination.progressTopic());
        List<String> leftOut = selection
                .among(
                        site.source().acls().get(),
                        mirrored(site),
                        site.accounts(site.source()).stream()
                                .map(Account::principal)
                                .collect(Collectors.toSet()))
                .stream()
                .filter(acl -> ApplicationAcls.isAllow(acl)
                        ? selection.includesOurs(acl.pattern()) && !FollowedAcls.canBeNarrowed(acl)
                        : acl.entry().principal().equals("User:*"))
                .map(AclSelection::text)
                .toList();
        return new AclSelection(
                true,
                leftOut.isEmpty()
                        ? List.of()
                        : List.of(
                                "These ACLs are not synced, because they would affect kmirrord's own resources or principals: "
                                        + NameList.sorted(leftOut, MOST_NAMED).text()
                                        + ". Create what the applications need on "
                                        + destination.name() + "; `check` lists them until then."));
    }

    private static String text(AclBinding acl) {
        return acl.entry().permissionType() + " " + acl.entry().operation() + " on "
                + acl.pattern().resourceType() + " " + acl.pattern().name()
                + (acl.pattern().patternType() == PatternType.PREFIXED ? " (prefixed)" : "") + " for "
                + acl.entry().principal();
    }

    /** Includes the topics that do not exist yet, unless the pattern is too complex to tell. */
    private static Predicate<ResourcePattern> mirrored(Site site) {
        NavigableSet<String> existing = site.source().topics().stream()
                .filter(site.options().topics()::matches)
                .collect(Collectors.toCollection(TreeSet::new));
        List<Resource> selected = site.options().topics().texts().stream()
                .map(pattern -> Coverage.of(Resource.Type.TOPIC, pattern))
                .filter(Coverage::exact)
                .flatMap(coverage -> coverage.resources().stream())
                .toList();
        return pattern -> OpenResources.resource(pattern)
                .filter(acl -> coversAny(acl, existing)
                        || selected.stream().anyMatch(topics -> topics.covers(acl) || acl.covers(topics)))
                .isPresent();
    }

    private static boolean coversAny(Resource acl, NavigableSet<String> topics) {
        String first = topics.ceiling(acl.isWildcard() ? "" : acl.name());
        return first != null && acl.covers(Resource.literal(Resource.Type.TOPIC, first));
    }
}
