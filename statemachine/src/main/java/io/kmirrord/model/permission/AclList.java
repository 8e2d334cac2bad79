// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The ACLs of a cluster, whatever their hosts. They show the permissions of principals whose credentials the caller does not have, except
 * those of super users. Immutable.
 *
 * @param allowed the ALLOW entries by principal
 * @param denied the DENY entries by principal
 */
public record AclList(Map<String, List<Grant>> allowed, Map<String, List<Grant>> denied) {
    private static final String EVERYONE = "User:*";

    public AclList {
        allowed = Map.copyOf(allowed);
        denied = Map.copyOf(denied);
    }

    /**
     * Returns what the principal that comes closest to the recovery role lacks. Such a principal can use the state topic, unlike an
     * application, and can create or write a recovered topic, unlike a daemon. Empty if there is none.
     */
    public Optional<List<MissingGrant>> missingForRecovery(Needs needs) {
        List<Resource> state = needs.scope().resources(Target.STATE_TOPIC);
        List<Resource> recovered = needs.scope().resources(Target.RECOVERED_TOPICS);
        return allowed.keySet().stream()
                .filter(principal -> !principal.equals(EVERYONE))
                .filter(principal -> hasAny(principal, state, Operation.READ, Operation.WRITE)
                        && hasAny(principal, recovered, Operation.CREATE, Operation.WRITE))
                .sorted()
                .map(principal -> needs.missing(principal, test -> !allows(principal, test)))
                .min(Comparator.comparingInt(List::size));
    }

    private boolean hasAny(String principal, List<Resource> resources, Operation one, Operation other) {
        return entries(allowed, principal)
                .filter(grant ->
                        grant.operations().contains(one) || grant.operations().contains(other))
                .anyMatch(grant -> resources.stream()
                        .anyMatch(resource -> grant.resource().covers(resource) || resource.covers(grant.resource())));
    }

    private boolean allows(String principal, Grant test) {
        Predicate<Operation> isAllowed =
                operation -> entries(allowed, principal).anyMatch(grant -> grant.allows(operation, test.resource()))
                        && entries(denied, principal)
                                .noneMatch(grant -> grant.resource().covers(test.resource())
                                        && grant.operations().contains(operation));
        return test.operations().stream().allMatch(isAllowed);
    }

    private static Stream<Grant> entries(Map<String, List<Grant>> byPrincipal, String principal) {
        return Stream.of(principal, EVERYONE).flatMap(name -> byPrincipal.getOrDefault(name, List.of()).stream());
    }
}
