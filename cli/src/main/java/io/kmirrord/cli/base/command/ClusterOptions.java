// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ClientFiles;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.statetopic.StateTopicConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import picocli.CommandLine.Option;

/** Options of every verb that connects to a cluster; accepted before the verb and after it. Filled by the parser. */
public final class ClusterOptions {
    static final String BOOTSTRAP_VARIABLE = "MIRRORCTL_BOOTSTRAP_SERVER";
    static final String CONFIG_VARIABLE = "MIRRORCTL_COMMAND_CONFIG";
    /** Timeout for opening and for each call. Longer than the 25 s for which a dead writer may leave a transaction open. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "A cluster of ~/.config/kmirrord/clusters.properties, or of the file $"
                    + NamedCluster.FILE_VARIABLE + "; replaces --bootstrap-server and its variables.")
    private Optional<String> cluster = Optional.empty();

    @Option(
            names = "--bootstrap-server",
            paramLabel = "H:P[,H:P]",
            description = "Bootstrap servers of the destination cluster; default $" + BOOTSTRAP_VARIABLE + ".")
    private Optional<String> bootstrap = Optional.empty();

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Kafka client properties file, for example with security settings; default $"
                    + CONFIG_VARIABLE + ".")
    private Optional<Path> commandConfig = Optional.empty();

    @Option(
            names = "--state-topic",
            paramLabel = "NAME",
            description = "Name of the state topic; default " + StateTopicConfig.DEFAULT_STATE_TOPIC + ".")
    private Optional<String> stateTopic = Optional.empty();

    @Option(
            names = "--progress-topic",
            paramLabel = "NAME",
            description = "Name of the progress topic; default " + StateTopicConfig.DEFAULT_PROGRESS_TOPIC + ".")
    private Optional<String> progressTopic = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: table, json or yaml; default table. Progress is written to stderr.")
    private Optional<OutputFormat> output = Optional.empty();

    /** The definition of {@link #cluster}, once it has been read. */
    private Optional<NamedCluster> named = Optional.empty();

    /** Returns the options that were set in this instance, as they are written. */
    public List<String> given() {
        return Stream.of(
                        cluster.map(value -> "--cluster"),
                        bootstrap.map(value -> "--bootstrap-server"),
                        commandConfig.map(value -> "--command-config"),
                        stateTopic.map(value -> "--state-topic"),
                        progressTopic.map(value -> "--progress-topic"),
                        output.map(value -> "--output"))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns these options, with missing values taken from the other options. */
    ClusterOptions or(ClusterOptions other) {
        var merged = new ClusterOptions();
        merged.cluster = cluster.or(() -> other.cluster);
        merged.bootstrap = bootstrap.or(() -> other.bootstrap);
        merged.commandConfig = commandConfig.or(() -> other.commandConfig);
        merged.stateTopic = stateTopic.or(() -> other.stateTopic);
        merged.progressTopic = progressTopic.or(() -> other.progressTopic);
        merged.output = output.or(() -> other.output);
        return merged;
    }

    /**
     * Returns these options, completed from the definition of {@code --cluster}.
     *
     * @throws CliException CONTRADICTION, and those of {@link NamedCluster#read}
     */
    ClusterOptions resolved(Map<String, String> environment) {
        if (cluster.isEmpty()) {
            return this;
        }
        if (bootstrap.isPresent()) {
            throw CliError.CONTRADICTION.with("--cluster", "--bootstrap-server");
        }
        ClusterOptions defined = of(NamedCluster.read(cluster.get(), environment));
        ClusterOptions merged = or(defined);
        merged.named = defined.named;
        return merged;
    }

    /** Like {@link #resolved}, but {@code --cluster} can also name a new cluster that the other options describe. */
    public ClusterOptions resolvedIfDefined(Map<String, String> environment) {
        boolean described = bootstrap.isPresent()
                || (commandConfig.isPresent()
                        && cluster.filter(NamedCluster.names(environment)::contains)
                                .isEmpty());
        return described ? this : resolved(environment);
    }

    /** Returns the options of a second cluster, as if they had been parsed. */
    public static ClusterOptions of(String cluster, Optional<String> bootstrap, Optional<Path> commandConfig) {
        ClusterOptions options = new ClusterOptions();
        options.cluster = Optional.of(cluster);
        options.bootstrap = bootstrap;
        options.commandConfig = commandConfig;
        return options;
    }

    /** Returns the options that connect to a named cluster. */
    static ClusterOptions of(NamedCluster definition) {
        ClusterOptions options = new ClusterOptions();
        options.cluster = Optional.of(definition.name());
        options.named = Optional.of(definition);
        options.bootstrap = Optional.of(definition.bootstrap());
        options.commandConfig = definition.commandConfig();
        options.stateTopic = definition.stateTopic();
        options.progressTopic = definition.progressTopic();
        return options;
    }

    /** Returns the value of {@code --cluster}. */
    public Optional<String> cluster() {
        return cluster;
    }

    OutputFormat output() {
        return output.orElse(OutputFormat.TABLE);
    }

    /** Returns the topics that are internal by these options. {@link #destination} rejects equal names. */
    public Set<String> reserved() {
        return Set.copyOf(List.of(
                stateTopic.orElse(StateTopicConfig.DEFAULT_STATE_TOPIC),
                progressTopic.orElse(StateTopicConfig.DEFAULT_PROGRESS_TOPIC)));
    }

    public Optional<Path> commandConfig(Map<String, String> environment) {
        if (cluster.isPresent()) {
            // The variable may hold the credentials of another cluster.
            return commandConfig;
        }
        return commandConfig.or(() -> Optional.ofNullable(environment.get(CONFIG_VARIABLE))
                .filter(name -> !name.isBlank())
                .map(Path::of));
    }

    /** Returns the failure, with a remedy that names the files and the cluster that are in use. */
    CliException naming(CliException failure, Map<String, String> environment) {
        CliException withFile = commandConfig(environment)
                .map(file -> failure.filling(CliException.CONFIG, file.toString()))
                .orElse(failure);
        return named.map(definition -> definition.naming(withFile)).orElse(withFile);
    }

    /**
     * Returns how to reach the destination.
     *
     * @throws io.kmirrord.cli.base.io.CliException NO_BOOTSTRAP, BAD_FILE, BAD_TOPIC_NAME
     */
    StateTopicConfig destination(Map<String, String> environment) {
        var properties = new HashMap<String, Object>();
        commandConfig(environment)
                .ifPresent(file -> properties.putAll(TextFiles.read(file, () -> ClientFiles.readWithKey(file))));
        bootstrap
                .or(() -> properties.containsKey("bootstrap.servers")
                        ? Optional.empty()
                        : Optional.ofNullable(environment.get(BOOTSTRAP_VARIABLE)))
                .ifPresent(servers -> properties.put("bootstrap.servers", servers));
        if (properties.getOrDefault("bootstrap.servers", "").toString().isBlank()) {
            throw CliError.NO_BOOTSTRAP.with();
        }
        // No tool reads the client metrics of a command, and registering them slows its start.
        properties.putIfAbsent(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        properties.putIfAbsent(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, "false");
        try {
            return new StateTopicConfig(
                    properties,
                    stateTopic.orElse(StateTopicConfig.DEFAULT_STATE_TOPIC),
                    progressTopic.orElse(StateTopicConfig.DEFAULT_PROGRESS_TOPIC),
                    CALL_TIMEOUT,
                    Optional.empty());
        } catch (IllegalArgumentException e) {
            throw CliError.BAD_TOPIC_NAME.with(e.getMessage());
        }
    }
}
