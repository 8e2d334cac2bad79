// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Names;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;

/**
 * ACLs that a mirror's settings declare to be synced: those that a rule includes and none excludes. A rule whose resource name can be a
 * topic's name matches only that name, not names with that prefix; a pattern is compared with the name that the ACL has, prefixed or not.
 * Both mirrorctl and the daemons use this rule. Immutable.
 */
public final class AclScope {
    private final List<Rule> includes;
    private final List<Rule> excludes;

    /** @throws BadPatternException naming the first invalid pattern, and the reason */
    public AclScope(AclSettings settings) {
        includes = settings.includes().stream().map(Rule::new).toList();
        excludes = settings.excludes().stream().map(Rule::new).toList();
    }

    /** Throws {@link BadPatternException} for the first invalid pattern of these rules. */
    public static void check(List<AclRule> rules) {
        var _ = rules.stream().map(Rule::new).toList();
    }

    /** Returns whether any rule includes ACLs. */
    public boolean hasRules() {
        return !includes.isEmpty();
    }

    /** Returns whether an ACL is in scope. */
    public boolean means(AclBinding acl) {
        return includes.stream().anyMatch(rule -> rule.includes(acl))
                && excludes.stream().noneMatch(rule -> rule.excludes(acl));
    }

    private static final class Rule {
        private final AclRule rule;
        private final TopicPatterns names;
        private final TopicPatterns principals;

        Rule(AclRule rule) {
            this.rule = rule;
            names = patterns(rule.resourceName());
            String principal = rule.principal();
            principals = Names.isPrincipal(principal) ? TopicPatterns.literally(principal) : patterns(principal);
        }

        private static TopicPatterns patterns(String text) {
            return TopicPatterns.parse(text.equals(AclRule.ANY) ? List.of() : List.of(text));
        }

        /** A prefixed ACL covers more than the single name in a rule. */
        boolean includes(AclBinding acl) {
            return excludes(acl)
                    && (acl.pattern().patternType() == PatternType.LITERAL
                            || names.literals().isEmpty());
        }

        /** Ignores any other names that a prefix covers: an exclusion must exclude at least the resource that it names. */
        boolean excludes(AclBinding acl) {
            return is(rule.resourceType(), acl.pattern().resourceType().name())
                    && is(rule.operation(), acl.entry().operation().name())
                    && is(rule.permission(), acl.entry().permissionType().name())
                    && (names.isEmpty() || names.matches(acl.pattern().name()))
                    && (principals.isEmpty() || principals.matches(acl.entry().principal()));
        }

        private static boolean is(String wanted, String name) {
            return wanted.equals(AclRule.ANY) || wanted.equals(name);
        }
    }
}
