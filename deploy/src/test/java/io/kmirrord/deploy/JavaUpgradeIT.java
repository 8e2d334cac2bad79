// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.Jdks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The released daemon runs on a host that has only Java 17, and the operator upgrades its package. */
@Tag("packages")
final class JavaUpgradeIT {
    private static final String RELEASE = "a52cd787f4ab3eba580b6d99e62e95f5f0a157bb";
    private static final String DAEMON = "systemctl show --property MainPID,ActiveState kmirrord@main";
    private static final String FILES = "cksum /usr/share/kmirrord/bin/* /usr/share/kmirrord/lib/*";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"deb", "rpm"})
    @Timeout(900)
    void anUpgradeWithoutJava25ChangesNothingAndSucceedsOnceTheServiceHasIt(String format) throws Exception {
        Host.assumePossible(folder);
        Path java17 =
                Jdks.find(17).orElseGet(() -> Assumptions.abort("No JDK 17 found: install one and set JAVA_HOME_17"));
        try (Host host = Host.boot(folder.resolve("host"))) {
            copyPackages(host);
            leaveOnly(java17, host);
            // The released packages depend on a package of Java, and no package owns this host's.
            String install = format.equals("deb") ? "dpkg --install --force-depends " : "rpm --upgrade --nodeps ";
            host.ok(install + "released/*." + format);
            host.ok("""
                    cd /etc/kmirrord
                    install -m 0640 -g kmirrord example.properties main.properties
                    sed -i 's/^bootstrap.servers=.*/bootstrap.servers=127.0.0.1:1/' main.properties
                    systemctl start kmirrord@main
                    """);
            String daemon = host.ok(DAEMON);
            String files = host.ok(FILES);
            assertThat(daemon).contains("ActiveState=active");
            String upgrade = install + "next/*." + format;

            assertRejected(host.run(upgrade), "found no Java 25 or later", "is version 17");
            // The service does not inherit the environment of the operator's shell.
            assertRejected(host.run("JAVA_HOME=/opt/java25 " + upgrade), "found no Java 25 or later");
            host.ok("echo JAVA_HOME=/opt/java52 >/etc/kmirrord/main.env");
            assertRejected(host.run(upgrade), "JAVA_HOME is /opt/java52, which has no bin/java");
            assertThat(host.ok(DAEMON)).isEqualTo(daemon);
            assertThat(host.ok(FILES)).isEqualTo(files);

            Files.writeString(
                    host.path("/etc/kmirrord/main.env"), "# Not the broker's\r\nJAVA_HOME=\"/opt/java25\"\r\n");
            host.ok(upgrade);
            assertThat(host.ok(DAEMON)).contains("ActiveState=active").isNotEqualTo(daemon);

            host.ok("rm /etc/kmirrord/main.env; ln -s /opt/java25 /usr/lib/jvm/new; systemctl restart kmirrord@main");
            assertThat(host.ok("mirrorctl --version"))
                    .contains("Java " + Runtime.version().feature());
            assertThat(host.ok("java -fullversion")).contains("\"17.");
        }
    }

    private static void assertRejected(Tool upgrade, String... cause) {
        assertThat(upgrade.output()).contains(cause).contains("cannot upgrade, because kmirrord@main.service");
        assertThat(upgrade.exitCode()).isNotZero();
    }

    private void copyPackages(Host host) throws IOException, InterruptedException {
        Tool build = Tool.run(Map.of(), List.of("src/test/sh/build-release", RELEASE), Duration.ofMinutes(10));
        assertThat(build.exitCode()).as(build.output()).isZero();
        Path next = folder.resolve("kmirrord.deb");
        Tool.output("src/test/sh/newer-package", Packages.deb("kmirrord").toString(), next.toString());
        Path released = Path.of(build.output().strip(), "kmirrord.deb");
        // The release's own scripts build its RPM.
        Tool.output(
                "sh",
                "-c",
                "git -C .. archive " + RELEASE + " deploy/rpm LICENSE | tar -x -C \"$0\"",
                folder.toString());
        copy(released, folder.resolve("deploy/rpm/build"), host.path("/root/released"));
        copy(next, Path.of("rpm/build"), host.path("/root/next"));
    }

    private static void copy(Path deb, Path rpmBuild, Path directory) throws IOException, InterruptedException {
        Files.copy(deb, Files.createDirectory(directory).resolve("kmirrord.deb"));
        Tool.output(rpmBuild.toString(), deb.toString(), directory.toString());
    }

    /** Moves the JDK of the build to a directory that the launchers do not search, and hides all others. */
    private static void leaveOnly(Path java17, Host host) throws IOException, InterruptedException {
        host.ok("""
                mkdir /opt/java17 /opt/java25
                mount --bind '%s' /opt/java17
                mount --bind '%s' /opt/java25
                mkdir -p /usr/lib/jvm
                mount -t tmpfs tmpfs /usr/lib/jvm
                rm -f /usr/local/bin/java
                ln -sf /opt/java17/bin/java /usr/bin/java
                """.formatted(java17, System.getProperty("java.home")));
    }
}
