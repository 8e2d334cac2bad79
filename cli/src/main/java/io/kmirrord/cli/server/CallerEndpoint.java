// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.List;
import java.util.Optional;

/**
 * The served cluster, from which a reversal can reach only the peer on which its caller was authorized. Immutable.
 */
record CallerEndpoint(Endpoint served, Endpoint authorized) implements Endpoint {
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
        if (!peers().contains(name)) {
            throw CliError.API_FORBIDDEN.withRemedy(
                    "set the field peer to " + name + ", so that the server checks your permission on that cluster",
                    Route.Role.ADMINISTRATOR_OF_BOTH.needs);
        }
        return authorized;
    }

    @Override
    public List<String> peers() {
        return authorized.name().stream().toList();
    }
}
