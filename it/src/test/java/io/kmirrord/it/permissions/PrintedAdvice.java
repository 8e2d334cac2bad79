// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.security.SecretFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
        List<String> words = words(command);
        words.addAll(
                1,
                List.of(
                        "--bootstrap-server",
                        site.cluster().bootstrapServers(),
                        "--command-config",
                        adminConfig(site.cluster())));
        run(site.cluster(), words);
    }

    /** Runs the only grant in a message as it is printed, in a shell that has the documented variables. */
    static void grant(KafkaCluster cluster, String message) throws Exception {
        Set<String> commands = Set.copyOf(printed(message, "`(kafka-acls.sh [^`]+)`"));
        assertThat(commands).as(message).hasSize(1);
        ToolRun shell = ToolRun.program(
                "env",
                "BOOTSTRAP_SERVERS=" + cluster.bootstrapServers(),
                "ADMIN_CONFIG=" + adminConfig(cluster),
                "sh",
                "-c",
                "printf '%s\\n' " + commands.iterator().next());
        run(cluster, new ArrayList<>(shell.out().lines().toList()));
    }

    private static String adminConfig(KafkaCluster cluster) {
        return SecretFile.write(
                        cluster.dir().resolve("users").resolve(UUID.randomUUID() + ".properties"), cluster.client())
                .toString();
    }

    private static void run(KafkaCluster cluster, List<String> words) throws Exception {
        words.set(0, Objects.requireNonNull(TOOLS.get(words.get(0)), words::toString));
        List<Path> classPath = new ArrayList<>(KafkaClassPath.broker(cluster.version()));
        classPath.addAll(KafkaClassPath.tools(cluster.version()));
        ToolRun run = ToolRun.main(classPath, "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC", words.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s: %s", words, run).isZero();
    }
}
