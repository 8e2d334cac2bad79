// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Texts;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * One cluster of the user's file {@code clusters.properties}. Immutable.
 *
 * @param file where it is defined
 */
public record NamedCluster(
        String name,
        Path file,
        String bootstrap,
        Optional<Path> commandConfig,
        Optional<String> stateTopic,
        Optional<String> progressTopic) {

    public static final String FILE_VARIABLE = "MIRRORCTL_CLUSTERS";

    private static final String BOOTSTRAP = "bootstrap.servers";
    private static final String COMMAND_CONFIG = "command.config";
    private static final String STATE_TOPIC = "state.topic";
    private static final String PROGRESS_TOPIC = "progress.topic";
    private static final List<String> KEYS = List.of(BOOTSTRAP, COMMAND_CONFIG, STATE_TOPIC, PROGRESS_TOPIC);
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_-]{0,99}");

    /**
     * Reads a cluster from the file. The keys of other clusters are not checked, so that a mistake in one of them cannot
     * block a failover.
     *
     * @throws CliException UNKNOWN_CLUSTER, BAD_FILE, FILE_DENIED
     */
    static NamedCluster read(String name, Map<String, String> environment) {
        Path file = file(environment);
        if (!NAME.matcher(name).matches()) {
            throw CliError.UNKNOWN_CLUSTER.withRemedy(
                    "choose a name of 1 to 100 of the characters a-z A-Z 0-9 _ - that starts with a letter or digit",
                    name,
                    file,
                    "the name is invalid");
        }
        if (Files.notExists(file)) {
            CliException missing = CliError.UNKNOWN_CLUSTER.with(name, file, "the file does not exist");
            throw missing.withRemedyAfter("correct the path in MIRRORCTL_CLUSTERS, or ");
        }
        Map<String, String> own = new HashMap<>();
        Set<String> names = new TreeSet<>();
        PropertyFiles.read(file).forEach((key, value) -> {
            String[] parts = key.split("\\.", 2);
            names.add(parts[0]);
            if (parts[0].equals(name)) {
                if (parts.length < 2 || !KEYS.contains(parts[1])) {
                    throw CliError.BAD_FILE.with(
                            file,
                            "unknown key '" + key + "'; accepted after '" + name + ".': " + String.join(", ", KEYS));
                }
                own.put(parts[1], value.strip());
            }
        });
        if (own.isEmpty()) {
            throw CliError.UNKNOWN_CLUSTER.with(name, file, "its clusters are: " + Texts.some(names));
        }
        return new NamedCluster(
                name,
                file,
                nonBlank(own, BOOTSTRAP)
                        .orElseThrow(() -> CliError.UNKNOWN_CLUSTER.with(name, file, "it has no " + BOOTSTRAP)),
                nonBlank(own, COMMAND_CONFIG).map(path -> resolve(file, path, environment)),
                nonBlank(own, STATE_TOPIC),
                nonBlank(own, PROGRESS_TOPIC));
    }

    /** Returns the names in the file; none if it does not exist. */
    static List<String> names(Map<String, String> environment) {
        Path file = file(environment);
        return Files.notExists(file)
                ? List.of()
                : PropertyFiles.read(file).keySet().stream()
                        .map(key -> key.split("\\.", 2)[0])
                        .distinct()
                        .sorted()
                        .toList();
    }

    private static Path file(Map<String, String> environment) {
        return nonBlank(environment, FILE_VARIABLE)
                .map(Path::of)
                .orElseGet(() -> nonBlank(environment, "XDG_CONFIG_HOME")
                        .map(Path::of)
                        .orElseGet(() -> home(environment).resolve(".config"))
                        .resolve("kmirrord")
                        .resolve("clusters.properties"));
    }

    private static Path home(Map<String, String> environment) {
        return Path.of(nonBlank(environment, "HOME").orElseGet(() -> System.getProperty("user.home")));
    }

    private static Path resolve(Path file, String path, Map<String, String> environment) {
        try {
            return path.startsWith("~/") ? home(environment).resolve(path.substring(2)) : file.resolveSibling(path);
        } catch (InvalidPathException e) {
            throw CliError.BAD_FILE.with(file, "'" + path + "' is not a valid path for " + COMMAND_CONFIG);
        }
    }

    private static Optional<String> nonBlank(Map<String, String> values, String key) {
        return Optional.ofNullable(values.get(key)).filter(value -> !value.isBlank());
    }

    /** Returns a failure that names this cluster's settings instead of options, and whose commands connect to this cluster. */
    CliException naming(CliException failure) {
        return failure.filling(CliException.BOOTSTRAP, name + "." + BOOTSTRAP + " in " + file)
                .filling(CliException.CONFIG, name + "." + COMMAND_CONFIG + " in " + file)
                .on(name);
    }
}
