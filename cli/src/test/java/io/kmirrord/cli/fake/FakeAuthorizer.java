// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.model.permission.AclList;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.statetopic.permission.Authorizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.NetworkException;

/** The authorizers of clusters, by their bootstrap servers. A cluster without ACLs has none. Confined to one thread. */
public final class FakeAuthorizer implements Authorizer {
    /** The principal of every client. */
    public static final String CALLER = "User:ANONYMOUS";

    public final Set<String> unreachable = new HashSet<>();
    public final Set<String> contacted = new HashSet<>();

    private final Map<Object, Map<String, List<Grant>>> acls = new HashMap<>();

    /** Replaces the ACLs of a principal. */
    public void allow(String bootstrapServers, String principal, List<Grant> grants) {
        acls.computeIfAbsent(bootstrapServers, cluster -> new HashMap<>()).put(principal, grants);
    }

    @Override
    public Optional<Set<Grant>> denied(Map<String, Object> client, Set<Grant> tests) {
        return topicAcls(client)
                .map(list -> list.allowed().getOrDefault(CALLER, List.of()))
                .map(own -> tests.stream()
                        .filter(test -> own.stream()
                                .noneMatch(grant -> grant.allows(
                                        test.operations().iterator().next(), test.resource())))
                        .collect(Collectors.toSet()));
    }

    @Override
    public Optional<AclList> topicAcls(Map<String, Object> client) {
        String servers = String.valueOf(client.get("bootstrap.servers"));
        contacted.add(servers);
        if (unreachable.contains(servers)) {
            throw new NetworkException("no connection to " + servers);
        }
        return Optional.ofNullable(acls.get(servers)).map(allowed -> new AclList(allowed, Map.of()));
    }
}
