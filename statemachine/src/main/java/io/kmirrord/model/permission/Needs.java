// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The permissions of one role on one cluster, as tests of single names, because an authorizer evaluates nothing else. A pattern is judged
 * by the existing names that it matches, so narrower ACLs than the pattern suffice. Without any, an invented name stands for it. Immutable.
 *
 * @param mirror whose journal is tested
 * @param topics existing topics of the mirror, as this cluster names them; they count even if no pattern of the scope matches them
 * @param groups existing groups that the mirror syncs
 */
public record Needs(Role role, Scope scope, String mirror, Collection<String> topics, Collection<String> groups) {
    /** Valid in a topic's name, and unlikely to continue the prefix of an ACL. */
    private static final String INVENTED = "-kmirrord-probe";

    public Needs {
        topics = topics.stream().sorted().toList();
        scope = scope.including(topics);
        if (role == Role.RECOVERY) {
            // A recovered topic joins the mirror automatically, and has no application writes to replay.
            topics = topics.stream()
                    .filter(topic -> !topic.endsWith(Scope.RECOVERED))
                    .toList();
            scope = scope.withoutRecovered();
        }
        // No ACL can name the others: kafka-acls.sh trims a name, and reads an asterisk as all groups.
        groups = groups.stream()
                .filter(id -> !id.isEmpty() && !id.equals(Resource.WILDCARD))
                .filter(id -> Printable.line(id.trim()).equals(id))
                .sorted()
                .toList();
    }

    /** Returns the needs of another role in the same scope. */
    public Needs of(Role other) {
        return new Needs(other, scope, mirror, topics, groups);
    }

    /** Returns the tests to run, each of one operation on one name. */
    public Set<Grant> tests() {
        Set<Grant> tests = new LinkedHashSet<>();
        for (Permission permission : permissions()) {
            for (Resource resource : scope.resources(permission.target())) {
                tests.add(test(permission, resource));
                tests.addAll(existing(permission, resource));
            }
        }
        return tests;
    }

    /**
     * Returns the fewest grants that supply what is missing, the required ones first.
     *
     * @param principal empty if it is not certain
     * @param denied the result of each of the {@link #tests}
     */
    public List<MissingGrant> missing(String principal, Predicate<Grant> denied) {
        List<Grant> required = new ArrayList<>();
        List<Grant> others = new ArrayList<>();
        for (Permission permission : permissions()) {
            boolean isRequired = permission.uses(role, scope).stream()
                    .anyMatch(use ->
                            use.feature().isRequired() && scope.features().contains(use.feature()));
            for (Resource resource : scope.resources(permission.target())) {
                (isRequired ? required : others).addAll(missing(permission, resource, denied));
            }
        }
        others.removeIf(grant -> required.stream()
                .anyMatch(wider -> wider.allows(grant.operations().iterator().next(), grant.resource())));
        return Stream.concat(
                        Grant.least(required).stream().map(grant -> new MissingGrant(role, principal, true, grant)),
                        Grant.least(others).stream().map(grant -> new MissingGrant(role, principal, false, grant)))
                .toList();
    }

    private List<Grant> missing(Permission permission, Resource resource, Predicate<Grant> denied) {
        List<Grant> existing = existing(permission, resource);
        List<Grant> lacking = existing.stream().filter(denied).toList();
        boolean whole = denied.test(test(permission, resource))
                && lacking.size() == existing.size()
                && (existing.isEmpty() || scope.isExact(permission.target(), resource));
        return whole ? List.of(Grant.of(permission.operation(), resource)) : lacking;
    }

    private List<Permission> permissions() {
        return Stream.of(Permission.values())
                .filter(permission -> !permission.uses(role, scope).isEmpty())
                .toList();
    }

    private static Grant test(Permission permission, Resource resource) {
        return permission.on(nameIn(resource));
    }

    /** Returns a name that only a resource pattern, or a wider one, is likely to match. */
    public static String nameIn(Resource resource) {
        return resource.isWildcard() ? INVENTED : resource.prefixed() ? resource.name() + INVENTED : resource.name();
    }

    private List<Grant> existing(Permission permission, Resource resource) {
        if (!resource.isPattern()) {
            return List.of();
        }
        Stream<String> names = switch (permission.target()) {
            case TOPICS -> topics.stream();
            case RECOVERED_TOPICS -> topics.stream().map(topic -> topic + Scope.RECOVERED);
            case GROUPS -> groups.stream();
            case JOURNALS -> Stream.of(Scope.JOURNAL + mirror);
            default -> Stream.empty();
        };
        return names.map(permission::on)
                .filter(grant -> resource.covers(grant.resource()))
                .toList();
    }
}
