// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The grants that one message prints. Those that differ only in a name share a command. Immutable.
 *
 * @param all not empty
 */
public record Grants(List<Grant> all) {
    /** Stored messages have a limited length. */
    private static final int MOST = 10;

    public Grants {
        all = List.copyOf(all);
    }

    /** Returns a phrase, such as {@code READ on topic a and topic b, and DESCRIBE on the cluster}. */
    public String text() {
        return batches().stream()
                .map(batch -> batch.get(0).text()
                        + batch.stream()
                                .skip(1)
                                .map(grant -> " and " + grant.resource().text())
                                .collect(Collectors.joining()))
                .collect(Collectors.joining(", and "));
    }

    /**
     * Returns advice for a message whose author knows neither the principal nor the cluster's address. {@link Grantee#complete} adds both.
     *
     * @param cluster its name, or a phrase such as {@code the source}
     */
    public String advice(Role role, String cluster) {
        return "grant " + text() + " to " + role.text() + " on " + cluster + " with "
                + commands(Grant.TOOL, role.placeholder());
    }

    /** Like the other overload, for the roles of a daemon: MIRROR on the source, and DAEMON on the destination. */
    public String advice(Role role) {
        return advice(role, role.cluster());
    }

    /** @param principal a shell word */
    String commands(String tool, String principal) {
        return batches().stream()
                        .map(batch -> "`" + tool + Grant.ADD + batch.get(0).optionsFor(principal)
                                + batch.stream()
                                        .skip(1)
                                        .map(grant -> " " + grant.resource().options())
                                        .collect(Collectors.joining())
                                + "`")
                        .collect(Collectors.joining(" and "))
                + (all.size() > MOST ? ", and likewise for " + (all.size() - MOST) + " more" : "");
    }

    private Collection<List<Grant>> batches() {
        Map<Object, List<Grant>> batches = new LinkedHashMap<>();
        for (Grant grant : all.subList(0, Math.min(MOST, all.size()))) {
            Resource resource = grant.resource();
            // The tool accepts the pattern type only once.
            Object key = resource.prefixed() ? grant : List.of(grant.operations(), resource.type());
            batches.computeIfAbsent(key, first -> new ArrayList<>()).add(grant);
        }
        return batches.values();
    }
}
