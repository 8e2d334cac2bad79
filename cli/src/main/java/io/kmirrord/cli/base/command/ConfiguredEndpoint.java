// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster that the options and the environment name. Immutable. */
public record ConfiguredEndpoint(ClusterOptions options, Map<String, String> environment) implements Endpoint {
    @Override
    public Optional<String> name() {
        return options.cluster();
    }

    @Override
    public StateTopicConfig config() {
        return options.destination(environment);
    }

    @Override
    public CliException naming(CliException failure) {
        return options.naming(failure, environment);
    }

    @Override
    public Endpoint peer(String name) {
        return new ConfiguredEndpoint(ClusterOptions.of(NamedCluster.read(name, environment)), environment);
    }

    @Override
    public List<String> peers() {
        return NamedCluster.names(environment).stream()
                .filter(other -> !name().equals(Optional.of(other)))
                .toList();
    }
}
