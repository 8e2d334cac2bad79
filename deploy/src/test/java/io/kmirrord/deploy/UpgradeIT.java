// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.compare.ClusterReader;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadAudit;
import io.kmirrord.testkit.workload.LoadResult;
import io.kmirrord.testkit.workload.LoadSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The packages of the previous release are installed by its own guides, then upgraded and removed by the current guides, on a
 * host that replicates a topic all the time.
 */
@Tag("packages")
final class UpgradeIT {
    private static final String TOPIC = "orders";
    private static final String BRIDGE = "/usr/share/kmirrord/bridge";
    private static final List<String> SETTINGS =
            List.of("/etc/kmirrord/jvm.options", "/etc/kmirrord/bridge.properties");
    private static final String PURGE = "apt-get purge --yes kmirrord-bridge";

    /** A page of the previous release's manual, and so no input of this shard. */
    private static final String PREVIOUS_GUIDE = "start/first-mirror.md";

    @TempDir
    Path folder;

    @Test
    @Timeout(1800)
    void noRecordIsLostWhilePackagesAreUpgradedAndRemoved() throws Exception {
        Host.assumePossible(folder);
        Tool build = Tool.run(Map.of(), List.of("src/test/sh/build-release", Release.PREVIOUS), Duration.ofMinutes(10));
        assertThat(build.exitCode()).as(build.output()).isZero();
        Path previous = Path.of(build.output().strip());
        try (KafkaHost west = KafkaHost.start(folder, "west");
                KafkaHost east = KafkaHost.start(folder, "east")) {
            west.createTopic(TOPIC, 3);
            LoadResult written;
            Guide operator = new Guide(east.host(), false);
            LoadSpec spec = new LoadSpec(TOPIC, 3, 1, 200, 100, 20);
            try (ContinuousLoad load = ContinuousLoad.start(west.bootstrapServers(), spec)) {
                installPrevious(east, previous);
                east.host().ok("mkdir -p site");
                east.host().ok("echo east.bootstrap.servers=kafka-1.east:9092 > site/clusters.properties");
                upgrade(operator, east);
                written = load.stop();
            }
            east.awaitSame(west, TOPIC);
            remove(operator, east);
            try (ClusterReader reader = new ClusterReader("east", east.bootstrapServers())) {
                LoadAudit audit = LoadAudit.check(reader, written);
                assertThat(audit.problems()).isEmpty();
                assertThat(audit.checked())
                        .isGreaterThanOrEqualTo(written.acknowledged().size());
            }
        }
    }

    private static void installPrevious(KafkaHost east, Path release) throws Exception {
        for (String name : Packages.NAMES) {
            Files.copy(
                    release.resolve(name + ".deb"),
                    east.host().path("/root/" + name + ".deb"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        Guide.install(east, false, release.resolve("docs"));
        new Guide(east.host(), false, release.resolve("docs")).follow(PREVIOUS_GUIDE, Map.of());
    }

    private void upgrade(Guide operator, KafkaHost east) throws Exception {
        Host host = east.host();
        for (String file : SETTINGS) {
            Files.writeString(host.path(file), Files.readString(host.path(file)) + "# Ours\n");
        }
        for (String name : Packages.NAMES) {
            String newer = folder.resolve(name + ".deb").toString();
            Tool.output("src/test/sh/newer-package", Packages.deb(name).toString(), newer);
            Files.move(
                    Path.of(newer),
                    Files.createDirectories(host.path("/root/new")).resolve(name + ".deb"));
        }
        host.ok("mv new/*.deb .");
        String broker = mainProcess(host, "kafka");
        String daemon = mainProcess(host, "kmirrord@main");
        Guide.Event jarIsGone = () -> {
            assertThat(host.ok("ls " + BRIDGE)).isEqualTo("storage-bridge-9.0.jar\nstorage-bridge.jar\n");
            east.awaitMore(TOPIC);
            assertThat(mainProcess(host, "kafka")).isEqualTo(broker);
        };
        operator.follow("runbooks/upgrade.md", Map.of("systemctl restart kafka", jarIsGone));

        assertThat(mainProcess(host, "kmirrord@main")).isNotEqualTo(daemon);
        assertThat(host.ok("dpkg-query --show --showformat '${Version} ' kmirrord kmirrord-bridge"))
                .isEqualTo("9.0 9.0 ");
        for (String file : SETTINGS) {
            assertThat(Files.readString(host.path(file))).endsWith("# Ours\n").doesNotContain("New in 9.0");
            assertThat(Files.readString(host.path(file + ".dpkg-dist"))).endsWith("# New in 9.0\n");
        }
        east.awaitMore(TOPIC);
        assertThat(host.ok("journalctl --no-pager"))
                .as("programs whose jars were replaced while they ran")
                .doesNotContain("NoClassDefFound", "ClassNotFound", "ZipException");
    }

    private static String mainProcess(Host host, String unit) throws Exception {
        return host.ok("systemctl show --property MainPID --value " + unit);
    }

    /** The bridge stays installed as long as a node needs it, even if the node is stopped. */
    private static void remove(Guide operator, KafkaHost east) throws Exception {
        Host host = east.host();
        Guide.Event tooEarly = () -> {
            refused(host, "uses the bridge");
            host.ok("systemctl stop kafka");
            refused(host, "kafka.service.d/kmirrord-bridge.conf tells a node to load the bridge");
            host.ok("systemctl start kafka");
        };
        Guide.Event notRestarted = () -> refused(host, "uses the bridge");
        operator.follow(
                "start/install.md",
                "Uninstall",
                Map.of(
                        "rm /etc/systemd/system/kafka.service.d/kmirrord-bridge.conf", tooEarly,
                        "systemctl restart kafka", notRestarted,
                        "apt purge kmirrord kmirrord-bridge", east::awaitServing));

        assertThat(host.ok("find /etc /usr /var -xdev -path '*kmirrord*'")).isEmpty();
        assertThat(host.ok("systemctl is-active kafka")).isEqualTo("active\n");
    }

    private static void refused(Host host, String reason) throws Exception {
        Tool purge = host.run(PURGE);
        assertThat(purge.exitCode()).as(purge.output()).isNotZero();
        assertThat(purge.output()).contains(reason);
        assertThat(host.path(BRIDGE + "/storage-bridge-9.0.jar")).isRegularFile();
    }
}
