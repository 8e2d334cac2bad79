// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.sync.acls.AclTexts;
import io.kmirrord.daemon.coordinator.sync.acls.TopicGrants;
import io.kmirrord.daemon.coordinator.sync.acls.WriteScope;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Releases;
import io.kmirrord.statetopic.AclScope;
import io.kmirrord.statetopic.ApplicationAcls;
import io.kmirrord.statetopic.access.FollowedAcls;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * Finds the ACLs that the mirror's applications have only on the source, and the settings that sync them. An application is a
 * principal with an ACL on one of the mirror's topics. Blocks.
 */
record AclRules(Reads reads) {

    ReadinessItem acls() {
        Optional<Set<AclBinding>> source = reads.acls(Place.SOURCE);
        Optional<Set<AclBinding>> local = reads.acls(Place.DESTINATION);
        TopicNames names = reads.facts.settings().topicNames();
        NavigableMap<String, String> topics = new TreeMap<>();
        reads.facts.running().forEach(topic -> topics.put(names.source(topic).orElse(topic), topic));
        List<AclBinding> needed = ofApplications(source.orElse(Set.of()), topics);
        if (local.isEmpty()) {
            return item(Risk.NO_AUTHORIZER, needed, topics, acl -> false);
        }
        if (needed.isEmpty() || names.hasPrefix()) {
            return ReadinessItem.of(Risk.ACLS_NOT_COMPARABLE);
        }
        AclSettings stored = reads.facts.settings().acls();
        if (needsNoRules()) {
            needed = followed(needed, local.get());
            stored = stored.declaredOrAll();
        }
        AclSettings settings = stored.withoutMigrationExcludes().orElse(stored);
        WriteScope writes = writeScope(settings);
        NarrowGrants narrow = new NarrowGrants(
                reads.facts.running(),
                local.get(),
                acl -> applications().includesOurs(acl.pattern()) || writes.isExceededBy(acl));
        List<AclBinding> lacking = needed.stream()
                .filter(acl -> !local.get().contains(acl) && !narrow.isReplaced(acl))
                .toList();
        Predicate<AclBinding> excluded = excludedBy(settings);
        List<AclBinding> missing = lacking.stream().filter(excluded.negate()).toList();
        Map<String, String> changes = new TreeMap<>();
        if (missing.stream().anyMatch(excludedBy(stored))) {
            changes.put(
                    "acls.exclude",
                    settings.excludes().stream().map(AclRule::text).collect(Collectors.joining(",")));
            changes.put(AclSettings.WRITE_SCOPE, "mirrored");
        }
        return advice(missing, settings, narrow, changes, topics)
                .withIntended(lacking.stream()
                        .filter(acl -> ApplicationAcls.isAllow(acl) && excluded.test(acl))
                        .map(AclTexts::of)
                        .toList());
    }

    /** Rules that exist are extended, because a sync without them would remove the ACLs that only they select. */
    private boolean needsNoRules() {
        AclSettings stored = reads.facts.settings().acls();
        long nowMs = reads.calls.nowMs();
        return stored.includes().isEmpty()
                && (stored.enabled() || reads.calls.state().readOwn(view -> Releases.isUpgraded(view, nowMs)));
    }

    private static Predicate<AclBinding> excludedBy(AclSettings settings) {
        AclScope others = new AclScope(new AclSettings(false, List.of(), settings.excludes(), 0).declaredOrAll());
        return acl -> !others.means(acl);
    }

    /** Returns the ACLs in the form in which a sync without rules adds them, and those that it leaves out. */
    private List<AclBinding> followed(List<AclBinding> needed, Set<AclBinding> local) {
        FollowedAcls followed = FollowedAcls.of(
                applications(),
                Set.copyOf(needed),
                new TreeSet<>(reads.facts.running()),
                new FollowedAcls.Destination(local, destinationTopics().others(), () -> false));
        return Stream.concat(followed.acls().stream(), followed.leftOut().stream())
                .toList();
    }

    private WriteScope writeScope(AclSettings settings) {
        return settings.writes() == AclSettings.Writes.ALL ? WriteScope.UNRESTRICTED : destinationTopics();
    }

    private WriteScope destinationTopics() {
        Set<String> listed =
                reads.destination(Reads.Permission.TOPICS, parts -> parts.acls().topics());
        Set<String> mirrored = reads.state(view -> WriteScope.mirroredTopics(view, reads.calls.mirror()));
        return WriteScope.of(
                mirrored,
                listed,
                List.of(reads.calls.parts().stateTopic(), reads.calls.parts().progressTopic()));
    }

    /** @param repair the settings that replace the exclusions of an earlier migrate-mm2, if those hide a missing ACL */
    private ReadinessItem advice(
            List<AclBinding> missing,
            AclSettings settings,
            NarrowGrants narrow,
            Map<String, String> repair,
            NavigableMap<String, String> topics) {
        AclScope scope = new AclScope(settings);
        SourcePolicy policy = reads.sourceAdmin().acls().policy();
        Predicate<AclBinding> safe = acl -> applications().isSyncable(acl) && !narrow.isBroad(acl);
        List<AclBinding> unsynced = missing.stream()
                .filter(safe)
                .filter(acl -> !settings.enabled() || !scope.means(acl) || !policy.allows(acl))
                .toList();
        // A profile that an administrator has narrowed gets no wider rules than it needs.
        String rules = needsNoRules() && !policy.narrowsAcls()
                ? AclSettings.ALL
                : ApplicationAcls.rules(unsynced, reads.acls(Place.SOURCE).orElse(Set.of()));
        String included = reads.facts.config().getOrDefault("acls.include", "");
        if (!unsynced.isEmpty() && rules.length() + included.length() > ApplicationAcls.LONGEST_RULES) {
            return item(Risk.ACLS_TOO_MANY, missing, topics, narrow::isBroad).resolvedBy(List.of(), repair);
        }
        List<Step> steps = new ArrayList<>();
        if (!unsynced.stream().allMatch(policy::allows)) {
            steps.add(new Step(Place.PROFILE, "acls.allowed=" + rules.replace("\\", "\\\\")));
        }
        Map<String, String> changes = new TreeMap<>(repair);
        if (!unsynced.isEmpty() && !settings.enabled()) {
            changes.put("acls.sync.enabled", "true");
        }
        if (!unsynced.stream().allMatch(scope::means)) {
            changes.put("acls.include", settings.includes().isEmpty() ? rules : included + "," + rules);
        }
        List<Step> grants = narrow.replacements(missing);
        Risk risk;
        if ((!changes.isEmpty() || !grants.isEmpty()) && mayAllowEveryone()) {
            risk = Risk.ACLS_MAY_LOCK_OUT;
            if (!changes.isEmpty()) {
                StringBuilder command = new StringBuilder("mirrorctl config " + reads.calls.mirror());
                changes.forEach((key, value) -> command.append(" --set ").append(Commands.word(key + "=" + value)));
                steps.add(new Step(Place.DESTINATION, command.toString()));
                changes.clear();
            }
        } else if (!repair.isEmpty()) {
            risk = Risk.ACLS_WRITES_EXCLUDED;
        } else if (!unsynced.isEmpty()) {
            risk = Risk.ACLS_NOT_SYNCED;
        } else {
            risk = missing.stream().allMatch(safe) ? Risk.ACLS_MISSING : Risk.ACLS_MANUAL;
        }
        steps.addAll(grants);
        return item(risk, missing, topics, narrow::isBroad).resolvedBy(steps, changes);
    }

    /** The first ACL on a resource would then lock out the daemons. Kafka shows that this config is set, but hides its value. */
    private boolean mayAllowEveryone() {
        return Reads.optional(reads::brokers)
                .map(brokers -> brokers.values().stream()
                        .anyMatch(configs -> configs.containsKey("allow.everyone.if.no.acl.found")))
                .orElse(true);
    }

    private ApplicationAcls applications() {
        return new ApplicationAcls(
                reads.calls.parts().stateTopic(), reads.calls.parts().progressTopic());
    }

    private List<AclBinding> ofApplications(Set<AclBinding> source, NavigableMap<String, String> topics) {
        return applications()
                .among(
                        source,
                        pattern -> !matching(pattern, topics).isEmpty(),
                        reads.principal(Place.SOURCE).map(Set::of).orElse(Set.of()));
    }

    /** @param named selects the ACLs that are named in full; of the others, only the principal is */
    private static ReadinessItem item(
            Risk risk, List<AclBinding> acls, NavigableMap<String, String> topics, Predicate<AclBinding> named) {
        return ReadinessItem.ifAny(
                risk,
                acls.stream()
                        .map(AclBinding::pattern)
                        .distinct()
                        .flatMap(pattern -> matching(pattern, topics).stream())
                        .toList(),
                Stream.concat(
                                ApplicationAcls.principals(acls.stream()).stream(),
                                acls.stream().filter(named).map(AclTexts::of))
                        .toList());
    }

    /** @param topics the destination's names by the source's */
    private static Collection<String> matching(ResourcePattern pattern, NavigableMap<String, String> topics) {
        return TopicGrants.matching(pattern, topics.navigableKeySet()).stream()
                .map(topics::get)
                .toList();
    }
}
