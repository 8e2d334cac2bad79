// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The other sites of docs/start/setup.md in one: clusters without security, a destination that uses the archives, and a source that never
 * runs kmirrord. The administrator types the commands of the generated README.
 */
@Tag("packages")
final class SetupMigrationIT {
    private static final String ORDERS = "orders";
    private static final TopicPartition FIRST = new TopicPartition(ORDERS, 0);
    private static final String NO_AUTHORIZER = "authorizer.class.name=\n";

    @TempDir
    Path folder;

    private String shell = "export PATH=$PATH:/opt/kmirrord/bin; ";

    @Test
    @Timeout(900)
    void theGeneratedFilesSufficeForAOneWayMigrationFromTheArchivesWithoutSecurity() throws Exception {
        Host.assumePossible(folder);
        try (KafkaHost west = KafkaHost.boot(folder, "west", 1);
                KafkaHost east = KafkaHost.boot(folder, "east", 1)) {
            west.installKafka(NO_AUTHORIZER);
            east.installKafka(NO_AUTHORIZER);
            unpackArchives(east.host());
            west.awaitInSync();
            east.awaitInSync();
            west.createTopic(ORDERS, 2);
            west.write(FIRST, 100, "before the migration");
            west.commitEnds("shop", ORDERS);

            type(
                    east,
                    "mirrorctl setup --cluster east --bootstrap-server " + east.bootstrapServers()
                            + " --peer west --peer-bootstrap-server " + west.bootstrapServers()
                            + " --topics orders --offset-gap 0 --archives --one-way --out site");
            assertThat(east.host().ok("ls -d site* site/*")).doesNotContain("secrets", "west");
            followTheReadme(east, west);

            west.write(FIRST, 10, "after the drill");
            east.awaitSame(west, ORDERS);
            east.awaitPrinted(east.tool("consumer-groups") + "--list", "shop");
            List<String> records = west.read(ORDERS);
            west.host().ok("systemctl kill --signal=KILL kafka");
            type(east, "mirrorctl --cluster east failover west --yes");
            east.write(FIRST, 1, "after the failover");
            assertThat(east.read(ORDERS)).hasSize(111).startsWith(records.toArray(String[]::new));
        }
    }

    private static void unpackArchives(Host host) throws IOException, InterruptedException {
        for (String name : Packages.NAMES) {
            Files.copy(Packages.tar(name), host.path("/root/" + name + ".tar.gz"));
            host.ok("mkdir /opt/%1$s && tar -xzf %1$s.tar.gz --strip-components=1 -C /opt/%1$s".formatted(name));
        }
    }

    private void followTheReadme(KafkaHost east, KafkaHost west) throws Exception {
        String readme = Files.readString(east.host().path("/root/site/README.md"));
        List<String> commands = found("(?m)^   ([a-z].*)", readme);
        assertThat(commands).as(readme).noneMatch(command -> command.contains("switchover"));
        String variable = found("(?m)^(JDK_JAVA_OPTIONS=\\S+)", type(east, commands.get(0)))
                .get(0);
        type(east, commands.get(1));
        restart(
                east,
                variable,
                found("run `(.*?)` as the user kmirrord", readme).get(0));
        for (String command : commands.subList(2, commands.size() - 1)) {
            if (command.contains("--drill")) {
                east.awaitSame(west, ORDERS);
            }
            type(east, command.replace("TOPIC", ORDERS));
        }
        east.awaitPrinted(shell + commands.get(commands.size() - 1), "\nReady for a disaster");
    }

    /** Takes the steps that are left to the node's service manager. */
    private static void restart(KafkaHost node, String variable, String daemon) throws Exception {
        Files.writeString(
                Files.createDirectories(node.host().path("/etc/systemd/system/kafka.service.d"))
                        .resolve("bridge.conf"),
                "[Service]\nEnvironment=" + variable + "\n");
        node.host().ok("systemctl daemon-reload && systemctl restart kafka");
        node.awaitInSync();
        // All simulated hosts share one loopback device.
        node.host().ok("echo http.listen=" + node.address() + ":9464 >>/opt/kmirrord/etc/main.properties");
        node.host().ok("systemd-run --unit kmirrord --uid kmirrord " + daemon);
    }

    private static List<String> found(String pattern, String text) {
        List<String> all = Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(all).as("%s in %s", pattern, text).isNotEmpty();
        return all;
    }

    private String type(KafkaHost node, String command) throws IOException, InterruptedException {
        Tool screen = node.host().type(shell + command);
        System.out.println("$ " + command + "\n" + screen.output());
        assertThat(screen.exitCode())
                .as(() -> "$ " + command + "\n" + screen.output())
                .isZero();
        assertThat(screen.output()).doesNotContain("/usr/share/doc");
        if (command.startsWith("export ")) {
            shell += command + "; ";
        }
        return screen.output();
    }
}
