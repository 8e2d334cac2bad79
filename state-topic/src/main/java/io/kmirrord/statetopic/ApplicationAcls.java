// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Selects the ACLs of a mirror's applications, and writes the narrowest rules that sync them. An application is a principal with an ACL
 * on one of the mirror's topics. Pure.
 */
public record ApplicationAcls(String stateTopic, String progressTopic) {
    /** Characters of all rules, well below the limits of a setting and an outcome. */
    public static final int LONGEST_RULES = 50_000;

    private static final String ANY = "*";
    private static final String EVERYONE = "User:*";

    /** Characters of one pattern, below the limit of {@code TopicPatterns}. */
    private static final int LONGEST_PATTERN = 900;

    /**
     * Returns the applications' ACLs on the mirror's topics, on groups and on transactional ids.
     *
     * @param mirrored whether a pattern matches a topic of the mirror
     * @param own principals of kmirrord
     */
    public List<AclBinding> among(Set<AclBinding> source, Predicate<ResourcePattern> mirrored, Set<String> own) {
        Set<String> principals = principals(source.stream().filter(acl -> mirrored.test(acl.pattern())));
        // Mirrors, daemons and operators do not move, and each of them is allowed to read the state topic.
        principals.removeAll(principals(source.stream()
                .filter(acl -> isAllow(acl) && acl.pattern().name().equals(stateTopic))));
        principals.removeAll(own);
        principals.add(EVERYONE);
        return source.stream()
                .filter(acl -> principals.contains(acl.entry().principal()))
                .filter(acl -> acl.pattern().resourceType() == ResourceType.GROUP
                        || acl.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID
                        || mirrored.test(acl.pattern()))
                .toList();
    }

    /** Returns whether a generated rule may select an ACL. The sync never adds a DENY for everyone. */
    public boolean isSyncable(AclBinding acl) {
        boolean harmful = isAllow(acl)
                ? includesOurs(acl.pattern())
                : acl.entry().principal().equals(EVERYONE);
        return !harmful
                && fitsARule(acl.pattern().name())
                && fitsARule(acl.entry().principal());
    }

    private static boolean fitsARule(String name) {
        return !name.isBlank()
                && !name.contains(";")
                && Printable.line(name).equals(name)
                && escaped(name).length() < LONGEST_PATTERN;
    }

    /** An ALLOW on such a pattern would let an application change internal topics or fence the daemons. */
    public boolean includesOurs(ResourcePattern pattern) {
        String name = pattern.name();
        List<String> ours = switch (pattern.resourceType()) {
            case TOPIC ->
                Names.hasApplicationPrefix(name)
                        ? List.of(stateTopic, progressTopic)
                        : List.of("__", stateTopic, progressTopic);
            case TRANSACTIONAL_ID -> List.of("kmirrord-");
            default -> List.of();
        };
        return ours.stream()
                .anyMatch(own -> name.equals(ANY)
                        || name.startsWith(own)
                        || (pattern.patternType() == PatternType.PREFIXED && own.startsWith(name)));
    }

    /** Returns a value for {@code acls.include}. Selects the principals' DENYs too, without which an ALLOW would grant more than on the source. */
    public static String rules(List<AclBinding> acls, Set<AclBinding> source) {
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
                    .filter(ApplicationAcls::isAllow)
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
        return alternatives(principals.stream().map(ApplicationAcls::escaped));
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

    /** Returns a pattern of only this name. A semicolon would end a field of the rule, and a field loses its outer blanks. */
    private static String escaped(String name) {
        return name.replaceAll("[\\\\\\[\\]^]", "\\\\$0")
                .replaceAll("[.*+$?(){}|]", "[$0]")
                .replace(";", "\\x3b")
                .replace("\t", "\\t")
                .replaceAll("^ | $", "[ ]");
    }

    public static boolean isAllow(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.ALLOW;
    }

    public static Set<String> principals(Stream<AclBinding> acls) {
        return acls.map(acl -> acl.entry().principal()).collect(Collectors.toCollection(TreeSet::new));
    }
}
