// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.sync.acls.AclTexts;
import io.kmirrord.daemon.sync.acls.TopicGrants;
import io.kmirrord.daemon.sync.acls.WriteScope;
import io.kmirrord.statemachine.assessment.ReadinessItem;
import io.kmirrord.statemachine.assessment.ReadinessItem.Place;
import io.kmirrord.statemachine.assessment.ReadinessItem.Step;
import io.kmirrord.statemachine.assessment.Risk;
import io.kmirrord.statemachine.settings.AclRule;
import io.kmirrord.statemachine.settings.AclSettings;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.settings.TopicNames;
import io.kmirrord.statetopic.AclScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Finds the ACLs that the mirror's applications have only on the source, and the narrowest sync that adds them. An application is a
 * principal with an ACL on one of the mirror's topics. Blocks.
 */
record AclRules(Reads reads) {
    private static final String ANY = "*";
    private static final String EVERYONE = "User:*";

    /** Names that a rule and a properties file can hold without a backslash. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9 ._:@=,/*+$-]{1,250}");

    /** Characters of one pattern, below the limit of {@code TopicPatterns}. */
    private static final int LONGEST_PATTERN = 900;

    /** Characters of all rules, well below the limits of a setting and an outcome. */
    private static final int LONGEST_RULES = 50_000;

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
        AclSettings settings = stored.withoutMigrationExcludes().orElse(stored);
        WriteScope writes = writeScope(settings);
        NarrowGrants narrow = new NarrowGrants(
                reads.facts.running(), local.get(), acl -> includesOurs(acl.pattern()) || writes.isExceededBy(acl));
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
                        .filter(acl -> isAllow(acl) && excluded.test(acl))
                        .map(AclTexts::of)
                        .toList());
    }

    private static Predicate<AclBinding> excludedBy(AclSettings settings) {
        AclScope others = new AclScope(new AclSettings(false, List.of(), settings.excludes(), 0).declaredOrAll());
        return acl -> !others.means(acl);
    }

    private WriteScope writeScope(AclSettings settings) {
        if (settings.writes() == AclSettings.Writes.ALL) {
            return WriteScope.UNRESTRICTED;
        }
        Set<String> listed =
                reads.destination(Reads.Permission.TOPICS, parts -> parts.acls().topics());
        Set<String> mirrored = reads.destination(
                Reads.Permission.TOPICS,
                parts -> parts.topic().read(view -> WriteScope.mirroredTopics(view, reads.calls.mirror())));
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
        Predicate<AclBinding> safe = acl -> isSyncable(acl) && !narrow.isBroad(acl);
        List<AclBinding> unsynced = missing.stream()
                .filter(safe)
                .filter(acl -> !settings.enabled() || !scope.means(acl) || !policy.allows(acl))
                .toList();
        String rules = rules(unsynced, reads.acls(Place.SOURCE).orElse(Set.of()));
        String included = reads.facts.config().getOrDefault("acls.include", "");
        if (!unsynced.isEmpty() && rules.length() + included.length() > LONGEST_RULES) {
            return item(Risk.ACLS_TOO_MANY, missing, topics, narrow::isBroad).resolvedBy(List.of(), repair);
        }
        List<Step> steps = new ArrayList<>();
        if (!unsynced.stream().allMatch(policy::allows)) {
            steps.add(new Step(Place.PROFILE, "acls.allowed=" + rules));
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

    private List<AclBinding> ofApplications(Set<AclBinding> source, NavigableMap<String, String> topics) {
        Set<String> principals = principals(
                source.stream().filter(acl -> !matching(acl.pattern(), topics).isEmpty()));
        // Mirrors, daemons and operators do not move, and each of them is allowed to read the state topic.
        principals.removeAll(principals(source.stream()
                .filter(acl -> isAllow(acl)
                        && acl.pattern().name().equals(reads.calls.parts().stateTopic()))));
        reads.principal(Place.SOURCE).ifPresent(principals::remove);
        principals.add(EVERYONE);
        return source.stream()
                .filter(acl -> principals.contains(acl.entry().principal()))
                .filter(acl -> acl.pattern().resourceType() == ResourceType.GROUP
                        || acl.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID
                        || !matching(acl.pattern(), topics).isEmpty())
                .toList();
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
                                principals(acls.stream()).stream(),
                                acls.stream().filter(named).map(AclTexts::of))
                        .toList());
    }

    /** @param topics the destination's names by the source's */
    private static Collection<String> matching(ResourcePattern pattern, NavigableMap<String, String> topics) {
        return TopicGrants.matching(pattern, topics.navigableKeySet()).stream()
                .map(topics::get)
                .toList();
    }

    /** The sync never adds a DENY for everyone. */
    private boolean isSyncable(AclBinding acl) {
        boolean harmful = isAllow(acl)
                ? includesOurs(acl.pattern())
                : acl.entry().principal().equals(EVERYONE);
        return !harmful
                && PLAIN.matcher(acl.pattern().name()).matches()
                && PLAIN.matcher(acl.entry().principal()).matches();
    }

    /** An ALLOW on such a pattern would let an application change internal topics or fence the daemons. */
    private boolean includesOurs(ResourcePattern pattern) {
        String name = pattern.name();
        List<String> ours = switch (pattern.resourceType()) {
            case TOPIC ->
                List.of(
                        "__",
                        reads.calls.parts().stateTopic(),
                        reads.calls.parts().progressTopic());
            case TRANSACTIONAL_ID -> List.of("kmirrord-");
            default -> List.of();
        };
        return ours.stream()
                .anyMatch(own -> name.equals(ANY)
                        || name.startsWith(own)
                        || (pattern.patternType() == PatternType.PREFIXED && own.startsWith(name)));
    }

    /** Selects the principals' DENYs too, without which an ALLOW would grant more than on the source. */
    private static String rules(List<AclBinding> acls, Set<AclBinding> source) {
        List<String> rules = new ArrayList<>();
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            List<AclBinding> ofType = acls.stream()
                    .filter(acl -> acl.pattern().resourceType() == type)
                    .toList();
            if (ofType.isEmpty()) {
                continue;
            }
            String word = type.name().toLowerCase(Locale.ROOT).replace('_', '-');
            Set<String> principals = principals(ofType.stream());
            List<String> names = alternatives(ofType.stream()
                    .filter(AclRules::isAllow)
                    .map(AclBinding::pattern)
                    .map(pattern ->
                            escaped(pattern.name()) + (pattern.patternType() == PatternType.PREFIXED ? ".*" : ""))
                    .distinct()
                    .sorted());
            for (String some : anyOf(principals)) {
                names.forEach(pattern -> rules.add(word + ";" + pattern + ";*;*;" + some));
            }
            Set<String> denied =
                    principals(source.stream().filter(acl -> acl.pattern().resourceType() == type && !isAllow(acl)));
            if (!principals.contains(EVERYONE)) {
                denied.removeIf(principal -> !principals.contains(principal) && !principal.equals(EVERYONE));
            }
            if (!denied.isEmpty()) {
                (principals.contains(EVERYONE) ? List.of(ANY) : anyOf(denied))
                        .forEach(some -> rules.add(word + ";*;*;deny;" + some));
            }
        }
        return String.join(",", rules);
    }

    private static List<String> anyOf(Set<String> principals) {
        return alternatives(principals.stream().map(AclRules::escaped));
    }

    /** Joins patterns into as few as their length allows. */
    private static List<String> alternatives(Stream<String> patterns) {
        List<String> joined = new ArrayList<>();
        for (String pattern : patterns.toList()) {
            int last = joined.size() - 1;
            if (last < 0 || joined.get(last).length() + pattern.length() >= LONGEST_PATTERN) {
                joined.add(pattern);
            } else {
                joined.set(last, joined.get(last) + "|" + pattern);
            }
        }
        return joined;
    }

    private static String escaped(String name) {
        return name.replaceAll("[.*+$]", "[$0]");
    }

    private static boolean isAllow(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.ALLOW;
    }

    private static Set<String> principals(Stream<AclBinding> acls) {
        return acls.map(acl -> acl.entry().principal()).collect(Collectors.toCollection(TreeSet::new));
    }
}
