// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The package's scripts restart and stop daemons only if the host's policy-rc.d allows it. */
final class ServicePolicyTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "postinst configure 0.1.0, 0, try-restart kmirrord@*.service",
        "postinst configure 0.1.0, 101,",
        "prerm remove, 0, stop kmirrord@*.service",
        "prerm remove, 101,"
    })
    void thePolicyDecides(String script, int verdict, String expected) throws IOException, InterruptedException {
        Tool.assumeThere("deb-systemd-invoke");
        assumeTrue(
                Tool.run("unshare", "--map-root-user", "--mount", "true").exitCode() == 0, "needs a mount namespace");
        Path calls = Files.createFile(root.resolve("calls"));
        program("usr/sbin/policy-rc.d", "exit " + verdict);
        program("bin/systemctl", "[ \"$1\" = daemon-reload ] || echo \"$*\" >>" + calls);
        for (String other :
                List.of("bin/systemd-sysusers", "bin/systemd-tmpfiles", "usr/share/kmirrord/bin/mirrorctl")) {
            program(other, "");
        }

        // The scripts take this directory as the sign of a running systemd.
        String booted = "mount -t tmpfs tmpfs /run && mkdir -p /run/systemd/system && sh deb/kmirrord/" + script;
        Tool run = Tool.run(
                Map.of("DPKG_ROOT", root.toString(), "PATH", root + "/bin:" + System.getenv("PATH")),
                List.of("unshare", "--map-root-user", "--mount", "sh", "-c", booted));

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(Files.readAllLines(calls))
                .isEqualTo(
                        expected == null
                                ? List.of()
                                : List.of(expected, expected.replace("kmirrord@", "kmirrord-api@")));
    }

    private void program(String name, String body) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
