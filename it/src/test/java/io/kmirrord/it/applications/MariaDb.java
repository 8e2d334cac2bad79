// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Debian's MariaDB with a binary log, on a loopback port. Not thread-safe. */
final class MariaDb implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final int port = FreePorts.pick(1, new Random()).get(0);
    private final Path dir;
    private final SupervisedProcess server;

    MariaDb(Path dir) throws IOException {
        this.dir = Files.createDirectories(dir).toAbsolutePath();
        String data = "--datadir=" + this.dir.resolve("data");
        run(
                "mariadb-install-db",
                "--no-defaults",
                data,
                "--auth-root-authentication-method=normal",
                "--skip-name-resolve",
                "--skip-test-db");
        server = start(
                "server",
                "/usr/sbin/mariadbd",
                "--no-defaults",
                data,
                "--user=" + System.getProperty("user.name"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=socket",
                "--skip-name-resolve",
                "--server-id=1",
                "--log-bin=binlog",
                "--binlog-format=ROW");
    }

    int port() {
        return port;
    }

    /** Runs statements as root, once the server is up. */
    void execute(String sql) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(dir.resolve("server.log")).content().contains("ready for connections"));
        run("mariadb", "--no-defaults", "--host=127.0.0.1", "--port=" + port, "--user=root", "--execute=" + sql);
    }

    private void run(String... command) {
        try (SupervisedProcess process = start("tools", command)) {
            assertThat(process.awaitExit(PATIENCE)).as(command[0] + " ended").isTrue();
            assertThat(process.exitCode().orElseThrow())
                    .as(LogTail.of(dir.resolve("tools.log"), 30))
                    .isZero();
        }
    }

    private SupervisedProcess start(String name, String... command) {
        return SupervisedProcess.start(
                new ProcessSpec("mariadb-" + name, List.of(command), Map.of(), dir, dir.resolve(name + ".log")));
    }

    @Override
    public void close() {
        server.close();
    }
}
