// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.statemachine.permission.Coverage;
import io.kmirrord.statemachine.permission.Resource;
import io.kmirrord.statemachine.settings.NameList;
import io.kmirrord.statetopic.ApplicationAcls;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The ACL sync that setup generates. Immutable.
 *
 * @param rules for the present ACLs of the mirror's applications; empty if setup generates no sync
 * @param notes name what is left out, and why
 */
record AclSelection(String rules, List<String> notes) {
    static final AclSelection NONE = new AclSelection("", List.of());

    private static final int MOST_NAMED = 20;

    /** @param wasOff whether an earlier run has written the mirror without a sync */
    static AclSelection of(Site site, boolean wasOff) {
        SetupOptions chosen = site.options();
        ClusterFacts destination = site.destination();
        boolean requested = chosen.mirror().acls().enabled();
        if (destination.acls().isEmpty()
                || chosen.settings().containsKey(Site.ACL_RULES)
                || (!requested && chosen.settings().containsKey(Site.ACL_SYNC))) {
            return NONE;
        }
        ApplicationAcls selection = new ApplicationAcls(destination.stateTopic(), destination.progressTopic());
        Set<AclBinding> all = site.source().acls().orElse(Set.of());
        List<AclBinding> needed = selection.among(
                all,
                mirrored(site),
                site.accounts(site.source()).stream().map(Account::principal).collect(Collectors.toSet()));
        String rules = ApplicationAcls.rules(
                needed.stream().filter(selection::isSyncable).toList(), all);
        if (rules.length() > ApplicationAcls.LONGEST_RULES) {
            return omitted("they are too many to list. Select them with patterns in `--set " + Site.ACL_RULES
                    + "=RULES`, and add `--set " + Site.ACL_SYNC + "=true`.");
        }
        // Otherwise the grants script asks for the value. A site that is already running might not repeat that script.
        if (!rules.isEmpty()
                && destination.mayAllowEveryone()
                && !requested
                && (wasOff || site.grants(destination).isEmpty())) {
            return omitted(destination.name() + " may have " + ClusterFacts.ALLOW_EVERYONE
                    + "=true, with which a synced ACL could lock out the daemons. If it is false, repeat this command with `--set "
                    + Site.ACL_SYNC + "=true`.");
        }
        List<String> leftOut = needed.stream()
                .filter(acl -> !selection.isSyncable(acl))
                .map(AclSelection::text)
                .toList();
        return new AclSelection(
                rules,
                leftOut.isEmpty()
                        ? List.of()
                        : List.of("These ACLs are not synced, because they would affect kmirrord's own resources or"
                                + " principals, or do not fit a rule: "
                                + NameList.sorted(leftOut, MOST_NAMED).text()
                                + ". Create what the applications need on "
                                + destination.name() + "; `check` lists them until then."));
    }

    private static AclSelection omitted(String why) {
        return new AclSelection("", List.of("The applications' ACLs are not synced, because " + why));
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
