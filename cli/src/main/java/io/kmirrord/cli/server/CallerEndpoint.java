// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.operation.Endpoint;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.List;
import java.util.Optional;

/**
 * The served cluster, from which an operation can reach only the peer on which its caller was authorized. Immutable.
 *
 * @param authorized empty unless the route needs both clusters
 */
record CallerEndpoint(Endpoint served, Optional<Endpoint> authorized) implements Endpoint {
    @Override
    public Optional<String> name() {
        return served.name();
    }

    @Override
    public StateTopicConfig config() {
        return served.config();
    }

    @Override
    public CliException naming(CliException failure) {
        return served.naming(failure);
    }

    @Override
    public Endpoint peer(String name) {
        return authorized
                .filter(peer -> peer.name().equals(Optional.of(name)))
                .orElseThrow(() -> CliError.API_FORBIDDEN.with(Route.Role.ADMINISTRATOR_OF_BOTH.needs));
    }

    @Override
    public List<String> peers() {
        return authorized.flatMap(Endpoint::name).stream().toList();
    }
}
