// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.security.SecretFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

/** Finds the commands in a report, and runs them through a shell's word splitting and Kafka's own tools. */
final class PrintedAdvice {
    private static final Map<String, String> TOOLS = Map.of(
            "kafka-acls.sh", "org.apache.kafka.tools.AclCommand",
            "kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand",
            "kafka-features.sh", "org.apache.kafka.tools.FeatureCommand");

    private PrintedAdvice() {}

    /** Returns the first group of each match. */
    static List<String> printed(String report, String pattern) {
        return Pattern.compile(pattern)
                .matcher(report)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    static List<String> words(String command) throws Exception {
        return new ArrayList<>(ToolRun.program("sh", "-c", "PASSWORD=" + Shop.PASSWORD + "; printf '%s\\n' " + command)
                .out()
                .lines()
                .toList());
    }

    /** Runs one of Kafka's tools as the super user, with the connection options after its name. */
    static void tool(SecuredDestination site, String command) throws Exception {
        Path config = site.cluster().dir().resolve("users").resolve(UUID.randomUUID() + ".properties");
        List<String> words = words(command);
        words.set(0, Objects.requireNonNull(TOOLS.get(words.get(0)), command));
        words.addAll(
                1,
                List.of(
                        "--bootstrap-server",
                        site.cluster().bootstrapServers(),
                        "--command-config",
                        SecretFile.write(config, site.cluster().client()).toString()));
        List<Path> classPath =
                new ArrayList<>(KafkaClassPath.broker(site.cluster().version()));
        classPath.addAll(KafkaClassPath.tools(site.cluster().version()));
        ToolRun run = ToolRun.main(classPath, "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC", words.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s: %s", command, run).isZero();
    }
}
