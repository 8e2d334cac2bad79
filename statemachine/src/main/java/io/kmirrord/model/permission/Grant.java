// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.Commands;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Operations on one resource pattern, which one run of {@code kafka-acls.sh} grants to a principal. Immutable.
 *
 * @param operations not empty; iterated in the order of their declaration
 */
public record Grant(Resource resource, Set<Operation> operations) {
    /** The shell variable for the client properties file of a principal that can change ACLs. */
    public static final String ADMIN_CONFIG = "ADMIN_CONFIG";

    /** Occurs in every printed command. */
    public static final String TOOL = "kafka-acls.sh";

    static final String ADD = " --add ";
    static final String PRINCIPAL = "--allow-principal ";

    public Grant {
        operations = Collections.unmodifiableSet(EnumSet.copyOf(operations));
    }

    public static Grant of(Operation operation, Resource resource) {
        return new Grant(resource, Set.of(operation));
    }

    /**
     * Returns the fewest ACLs that give one principal all the grants: one grant for each resource, in the order of first appearance, and
     * without an operation that another operation or a wider resource implies.
     */
    public static List<Grant> least(Collection<Grant> grants) {
        Map<Resource, Set<Operation>> merged = new LinkedHashMap<>();
        grants.forEach(grant -> merged.computeIfAbsent(grant.resource, resource -> EnumSet.noneOf(Operation.class))
                .addAll(grant.operations));
        List<Resource> wide =
                merged.keySet().stream().filter(Resource::isPattern).toList();
        List<Grant> least = new ArrayList<>();
        merged.forEach((resource, operations) -> {
            Set<Operation> kept = EnumSet.copyOf(operations);
            kept.removeIf(
                    operation -> operations.stream().anyMatch(other -> other != operation && other.implies(operation)));
            wide.stream()
                    .filter(wider -> !wider.equals(resource) && wider.covers(resource))
                    .flatMap(wider -> merged.getOrDefault(wider, Set.of()).stream())
                    .forEach(granted -> kept.removeIf(granted::implies));
            if (!kept.isEmpty()) {
                least.add(new Grant(resource, kept));
            }
        });
        return List.copyOf(least);
    }

    /** Returns whether this grant allows an operation on everything that a resource pattern matches. */
    public boolean allows(Operation operation, Resource other) {
        return resource.covers(other) && operations.stream().anyMatch(granted -> granted.implies(operation));
    }

    /** Returns a phrase, such as {@code READ and WRITE on topic orders}. */
    public String text() {
        List<String> names = operations.stream().map(Operation::name).toList();
        int last = names.size() - 1;
        return (last == 0 ? "" : String.join(", ", names.subList(0, last)) + " and ") + names.get(last) + " on "
                + resource.text();
    }

    /**
     * Returns the options that follow {@code kafka-acls.sh --add}, quoted for a POSIX shell.
     *
     * @param principal such as {@code User:alice}
     */
    public String options(String principal) {
        return optionsFor(Commands.word(principal));
    }

    /**
     * Returns the whole command, for a POSIX shell in which {@link #ADMIN_CONFIG} is set.
     *
     * @param principal a shell word, such as a {@link Role#placeholder}
     */
    public String command(String bootstrapServers, String principal) {
        return tool(bootstrapServers) + ADD + optionsFor(principal);
    }

    static String tool(String bootstrapServers) {
        String servers = bootstrapServers.isEmpty() ? "\"${BOOTSTRAP_SERVERS:?}\"" : Commands.word(bootstrapServers);
        return TOOL + " --bootstrap-server " + servers + " --command-config \"${" + ADMIN_CONFIG + ":?}\"";
    }

    /** See {@link Grants#advice(Role)}. */
    public String advice(Role role) {
        return new Grants(List.of(this)).advice(role);
    }

    String optionsFor(String word) {
        return PRINCIPAL + word
                + operations.stream()
                        .map(operation -> " --operation " + operation.word())
                        .collect(Collectors.joining())
                + " " + resource.options();
    }
}
