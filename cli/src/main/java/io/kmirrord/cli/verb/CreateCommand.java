// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.mirror.MirrorChanges;
import io.kmirrord.cli.plan.CreatePlan;
import io.kmirrord.cli.plan.Patterns;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "create",
        description = {
            "Defines a mirror of a source cluster.",
            "Replication does not start until you run start. The first mirror also creates the state topic."
        })
final class CreateCommand extends ClusterVerb {
    @Parameters(paramLabel = "MIRROR", description = "Mirror name: 1 to 100 of the characters a-z A-Z 0-9 . _ -")
    private String mirror = "";

    @Option(
            names = "--source",
            paramLabel = "PROFILE",
            description = "Name of the source profile, a file on the host of every daemon. If the daemons set"
                    + " sources.unlisted.allowed=true, also HOST:PORT[,HOST:PORT] of a PLAINTEXT source.")
    private Optional<String> source = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE", description = "Properties file with the mirror's settings.")
    private Optional<Path> config = Optional.empty();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A mirror setting. Overrides --config.")
    private List<String> set = List.of();

    @Option(
            names = "--topics",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "Topics that start replicates by default: comma-separated names or RE2 patterns that match the whole name.")
    private List<String> includes = List.of();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            split = ",",
            description = "Topics that are never replicated, in the format of --topics.")
    private List<String> excludes = List.of();

    @Option(
            names = "--check",
            description =
                    "Test connectivity and permissions on the source from every daemon, test what start needs on the destination, and create the mirror only if all"
                            + " checks pass. With --dry-run, only run the checks.")
    private boolean check;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Override
    int run() {
        change.timeout();
        var create = new CreatePlan(
                mirror,
                settings(),
                Patterns.withoutReserved(Patterns.parse(includes), options().reserved()),
                Patterns.parse(excludes));
        return print(new MirrorChanges(invocation(), change.mode()).create(create, check));
    }

    private Map<String, String> settings() {
        var values = new TreeMap<String, String>();
        config.ifPresent(file -> values.putAll(PropertyFiles.read(file)));
        values.putAll(PropertyFiles.assignments(set));
        return CreatePlan.withSource(values, source);
    }

    @Override
    String mirror() {
        return mirror;
    }
}
