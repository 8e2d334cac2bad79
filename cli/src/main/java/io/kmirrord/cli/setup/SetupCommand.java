// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.command.ClusterOptions;
import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.command.ConfiguredEndpoint;
import io.kmirrord.cli.base.command.PropertyFiles;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.statemachine.OffsetGaps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "setup",
        description = {
            "Writes the settings, users and ACLs that prepare two clusters.",
            "Reads both clusters with an administrator's client files, and changes neither. --cluster names the destination, and --peer the source. They need not be named clusters yet.",
            "A rerun keeps the passwords and the files that you have edited."
        })
public final class SetupCommand extends ClusterVerb {
    @Option(
            names = "--peer",
            paramLabel = "NAME",
            required = true,
            description = "Name of the source cluster, and of the mirror.")
    private String peer = "";

    @Option(
            names = "--peer-config",
            paramLabel = "FILE",
            description = "Kafka client properties file of an administrator of the source.")
    private Optional<Path> peerConfig = Optional.empty();

    @Option(
            names = "--peer-bootstrap-server",
            paramLabel = "H:P[,H:P]",
            description = "Bootstrap servers of the source, if its client file has none.")
    private Optional<String> peerBootstrap = Optional.empty();

    @Option(
            names = "--topics",
            paramLabel = "PATTERN",
            split = ",",
            required = true,
            description = "Topic names and RE2 patterns to mirror, separated by commas.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Directory for the files to review and commit. It receives no secret.")
    private Path out = Path.of("");

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            description = "Directory for the credentials; default: that of --out with the suffix -secrets.")
    private Optional<Path> secrets = Optional.empty();

    @Option(
            names = "--offset-gap",
            paramLabel = "OFFSETS",
            description =
                    "Offsets that a failover leaves unused, or 0 for none. Default: derived from each topic's rate.")
    private Optional<String> offsetGap = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting of the mirror, such as acls.sync.enabled=true; the grants follow it. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--topics-allowed",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Topics that the bridge allows, with * for any characters; default: those of an earlier run, or else all. A later change needs a rolling restart.")
    private List<String> allowed = new ArrayList<>();

    @Option(
            names = "--principal",
            paramLabel = "[CLUSTER.]ROLE=PRINCIPAL",
            description =
                    "An existing principal for the role daemon, mirror, operator or recovery, such as daemon=User:CN=kmirrord. Required without SCRAM. Repeatable.")
    private List<String> principals = new ArrayList<>();

    @Option(names = "--user-prefix", paramLabel = "TEXT", description = "Prefix for the names of new SCRAM users.")
    private String userPrefix = "";

    @Option(names = "--one-way", description = "The source cannot run kmirrord, so prepare no failback or switchover.")
    private boolean oneWay;

    @Option(names = "--archives", description = "The nodes use the archives in /opt instead of the packages.")
    private boolean archives;

    @Override
    protected ClusterOptions resolve(ClusterOptions given) {
        try {
            return given.resolvedIfDefined(context().environment());
        } catch (CliException e) {
            throw e.error() == CliError.UNKNOWN_CLUSTER
                    ? e.withRemedy(
                            "pass an administrator's client file with --command-config for the destination, and with --peer-config for the source."
                                    + " Without security, pass --bootstrap-server and --peer-bootstrap-server")
                    : e;
        }
    }

    @Override
    protected int run() {
        String name = options()
                .cluster()
                .orElseThrow(() -> CliError.BAD_SETUP.with("a destination without a name", "--cluster NAME"));
        Map<String, String> values = PropertyFiles.assignments(settings);
        OffsetGapPlan.parse(offsetGap).flag().ifPresent(gap -> values.put(OffsetGaps.SETTING, gap.toString()));
        SetupOptions chosen = new SetupOptions(
                name,
                peer,
                Patterns.withoutReserved(Patterns.parse(topics), options().reserved()),
                values,
                allowed,
                PropertyFiles.assignments(principals),
                userPrefix,
                oneWay,
                archives);
        Layout layout = Layout.of(out, secrets);
        ClusterOptions source = resolve(ClusterOptions.of(peer, peerBootstrap, peerConfig));
        Map<String, Path> adminFiles = new HashMap<>();
        options().commandConfig(Map.of()).ifPresent(file -> adminFiles.put(name, file));
        source.commandConfig(Map.of()).ifPresent(file -> adminFiles.put(peer, file));
        // The variables of the environment describe one cluster, and could be taken for the other.
        return print(new Setup(chosen, layout, adminFiles)
                .run(
                        new ConfiguredEndpoint(options(), Map.of()),
                        new ConfiguredEndpoint(source, Map.of()),
                        context().destinations(),
                        context().clock()));
    }
}
