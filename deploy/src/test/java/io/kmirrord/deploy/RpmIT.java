// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The RPM packages under Debian's rpm and systemd. Their files are those of the .deb, which other tests run with Kafka. */
@Tag("packages")
final class RpmIT {
    private static final String MAIN_PID = "systemctl show --value --property MainPID kmirrord@main";
    private static final String ARCHIVES = "/usr/share/kmirrord/archive/*.jsa";
    private static final String BASE_SYSTEM = "rpmbuild/RPMS/noarch/base-system-1-1.noarch.rpm";
    private static final String DROP_INS = "/etc/systemd/system/kafka.service.d";

    @TempDir
    Path folder;

    @Test
    @Timeout(900)
    void installUpgradeAndRemove() throws IOException, InterruptedException {
        Tool.assumeThere("rpmbuild");
        Host.assumePossible(folder);
        try (Host host = Host.boot(folder.resolve("host"))) {
            build(host);
            install(host);
            startDaemon(host);
            upgrade(host);
            updateJava(host);
            removeDaemon(host);
            removeBridge(host);
        }
    }

    private void build(Host host) throws IOException, InterruptedException {
        host.ok("mkdir current next");
        for (String name : Packages.NAMES) {
            String current = Packages.deb(name).toString();
            String next = folder.resolve(name + ".deb").toString();
            Tool.output("src/test/sh/newer-package", current, next);
            Tool.output("rpm/build", current, host.path("/root/current").toString());
            Tool.output("rpm/build", next, host.path("/root/next").toString());
        }
        Files.copy(Path.of("src/test/rpm/base-system.spec"), host.path("/root/base-system.spec"));
        host.ok("rpmbuild -bb base-system.spec");
    }

    private static void install(Host host) throws IOException, InterruptedException {
        assertThat(host.run("rpm --install current/*.rpm").output()).contains("Failed dependencies", "systemd >= 246");
        host.ok("systemd-sysusers --inline 'u kafka -'; rpm --install " + BASE_SYSTEM);

        assertThat(host.ok("rpm --install current/*.rpm")).doesNotContain("warning", "kmirrord:", "kmirrord-bridge:");

        assertThat(host.ok("rpm --verify kmirrord kmirrord-bridge")).isEmpty();
        assertOwners(host);
        assertThat(host.ok("ls " + ARCHIVES)).hasLineCount(1);
        assertThat(host.ok("mirrorctl --version")).startsWith("mirrorctl ");
    }

    private static void assertOwners(Host host) throws IOException, InterruptedException {
        assertThat(host.ok("stat -c '%a %U:%G' /etc/kmirrord/{sources,secrets} /run/kmirrord-bridge")
                        .lines())
                .containsExactly("750 root:kmirrord", "750 root:kmirrord", "2750 kafka:kmirrord");
    }

    /** The daemon starts without a broker, and waits for it. */
    private static void startDaemon(Host host) throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.pick(2, new Random());
        Files.writeString(host.path("/root/main.properties"), """
                bootstrap.servers=127.0.0.1:%d
                bridge.socket=/run/kmirrord-bridge/bridge.sock
                http.listen=127.0.0.1:%d
                """.formatted(ports.get(0), ports.get(1)));
        host.ok("install -m 0640 -g kmirrord main.properties /etc/kmirrord/");
        host.ok("systemctl enable --now kmirrord@main || { journalctl -u kmirrord@main; false; }");
    }

    private static void upgrade(Host host) throws IOException, InterruptedException {
        host.ok("cp -r /usr/share/doc/kmirrord-bridge/kafka.service.d " + DROP_INS);
        host.ok("echo '# edited' | tee -a /etc/kmirrord/{jvm.options,bridge.properties}");
        String before = host.ok(MAIN_PID).strip();

        assertThat(host.ok("rpm --upgrade next/*.rpm")).doesNotContain("scriptlet", "kmirrord:", "kmirrord-bridge:");

        String after = host.ok(MAIN_PID).strip();
        assertThat(after).isNotIn(before, "0");
        assertThat(host.ok("find /proc/" + after + "/fd -lname '*/lib/kmirrord-*' -printf '%l\\n'")
                        .lines())
                .as("the restarted daemon has only the new jars")
                .isNotEmpty()
                .allMatch(jar -> jar.endsWith("-9.0.jar"));
        assertThat(host.ok("systemctl is-enabled kmirrord@main")).isEqualTo("enabled\n");
        assertThat(host.ok("tail -qn 1 /etc/kmirrord/{jvm.options,bridge.properties}{,.rpmnew}")
                        .lines())
                .containsExactly("# edited", "# New in 9.0", "# edited", "# New in 9.0");
        assertThat(host.ok("readlink -e /usr/share/kmirrord/bridge/storage-bridge.jar"))
                .endsWith("-9.0.jar\n");
        assertThat(host.ok("sh -x /usr/bin/mirrorctl --version")).contains("-XX:SharedArchiveFile=");
        assertOwners(host);
    }

    private static void updateJava(Host host) throws IOException, InterruptedException {
        host.ok("rm " + ARCHIVES + "; rpm --reinstall " + BASE_SYSTEM);
        assertThat(host.ok("ls " + ARCHIVES)).hasLineCount(1);
    }

    private static void removeDaemon(Host host) throws IOException, InterruptedException {
        host.ok("touch /var/lib/kmirrord/main/salvaged; rpm --erase kmirrord");
        assertThat(host.ok(MAIN_PID)).isEqualTo("0\n");
        assertThat(host.ok("find /etc/systemd/system -name 'kmirrord@*'")).isEmpty();
        assertThat(host.ok("ls /usr/share/kmirrord")).isEqualTo("bridge\n");
        assertThat(host.path("/var/lib/kmirrord/main/salvaged")).exists();
        assertThat(host.path("/etc/kmirrord/main.properties")).exists();
    }

    /** A node that is configured to load the bridge does not start without the jar. */
    private static void removeBridge(Host host) throws IOException, InterruptedException {
        Tool configured = host.run("rpm --erase kmirrord-bridge");
        assertThat(configured.exitCode()).isNotZero();
        assertThat(configured.output()).contains("tells a node to load the bridge");
        host.ok("rm -r " + DROP_INS);

        Tool loaded = host.run("exec 3</usr/share/kmirrord/bridge/storage-bridge.jar; rpm --erase kmirrord-bridge");
        assertThat(loaded.exitCode()).isNotZero();
        assertThat(loaded.output()).containsPattern("process \\d+ uses the bridge");

        host.ok("rpm --erase kmirrord-bridge");
        assertThat(host.path("/usr/share/kmirrord")).doesNotExist();
    }
}
