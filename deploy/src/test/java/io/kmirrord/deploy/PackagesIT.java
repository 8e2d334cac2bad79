// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("push")
final class PackagesIT {
    private static final Map<String, String> JAVA = Map.of("JAVA_HOME", System.getProperty("java.home"));

    @TempDir
    Path folder;

    @Test
    void theProgramsOfTheTarRun() throws IOException, InterruptedException {
        Path root = Packages.unpackTar("kmirrord", folder);
        programsRun(root.resolve("bin"), root.resolve("etc"));
        for (String file : List.of(
                "LICENSE",
                "NOTICE",
                "README.md",
                "docs/start/install.md",
                "docs/reference/codes.md",
                "docs/runbooks/alerts.md",
                "etc/example.properties",
                "grafana/overview.json",
                "haproxy/haproxy.cfg",
                "haproxy/kmirrord.lua",
                "prometheus/kmirrord.rules.yml")) {
            assertThat(root.resolve(file)).isRegularFile();
        }
        assertThat(root.resolve("etc/sources/example.properties.sample")).isRegularFile();
        for (String file : List.of(
                "prometheus/kmirrord.rules.yml", "systemd/kmirrord@.service", "systemd/kmirrord-api@.service")) {
            assertThat(root.resolve(file))
                    .content()
                    .contains("/opt/kmirrord/docs/")
                    .doesNotContain("/usr/share/doc");
        }
    }

    @Test
    void theProgramsOfTheDebRunThroughTheirSymlinks() throws IOException, InterruptedException {
        Tool.assumeThere("dpkg-deb");
        Path root = Packages.unpackDeb("kmirrord", folder);
        programsRun(root.resolve("usr/bin"), root.resolve("etc/kmirrord"));
        assertThat(root.resolve("usr/share/kmirrord/prometheus/kmirrord.rules.yml"))
                .isRegularFile();
        assertThat(root.resolve("usr/share/kmirrord/grafana/overview.json")).isRegularFile();
        assertThat(root.resolve("usr/share/doc/kmirrord/runbooks/alerts.md"))
                .as("where runbook_url of the alerts leads to")
                .isRegularFile();
    }

    private static String commitLine() throws IOException {
        return "\ncommit " + Files.readString(Path.of("build-info/target/classes/io/kmirrord/commit.txt"));
    }

    private void programsRun(Path bin, Path etc) throws IOException, InterruptedException {
        Tool version = Tool.run(JAVA, List.of(bin.resolve("mirrorctl").toString(), "--version"));
        assertThat(version.output()).startsWith("mirrorctl 0.").endsWith(commitLine());
        assertThat(version.exitCode()).isZero();
        Path mirrorMaker = folder.resolve("mm2.properties");
        Files.writeString(mirrorMaker, "clusters=a,b\na->b.enabled=true\n");
        Tool mirrors =
                Tool.run(JAVA, List.of(bin.resolve("mirrorctl").toString(), "migrate-mm2", mirrorMaker.toString()));
        assertThat(mirrors.output()).as("YAML takes jars of its own").contains("    source: a\n");
        Path wrong = folder.resolve("wrong.properties");
        Files.writeString(wrong, "mirror=m\nshards=0\n");
        Tool daemon = Tool.run(
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "KMIRRORD_OPTIONS",
                        etc.resolve("jvm.options").toString()),
                List.of(bin.resolve("kmirrord").toString(), wrong.toString()));
        assertThat(daemon.output()).contains("kmirrord: bridge.socket is missing", "kmirrord: shards = '0'");
        assertThat(daemon.exitCode()).isEqualTo(2);
    }

    /** Uses only the jars of the package, some of which no class references. */
    @Test
    @Timeout(120)
    void theDaemonOfTheTarServesItsMetricsAndKeepsItsFilesPrivate() throws Exception {
        Path root = Packages.unpackTar("kmirrord", folder);
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path settings = Files.writeString(
                folder.resolve("main.properties"),
                "bootstrap.servers=127.0.0.1:1\nbridge.socket=" + folder.resolve("none.sock")
                        + "\nhttp.listen=127.0.0.1:" + port + "\n");
        ProcessBuilder command = new ProcessBuilder(root.resolve("bin/kmirrord").toString(), settings.toString());
        command.environment().putAll(JAVA);
        // Only newer JDKs warn about the native library that the daemon loads.
        command.environment().putAll(JAVA);
        command.environment().put("STATE_DIRECTORY", folder.toString());
        Path log = folder.resolve("daemon.log");
        Process daemon =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            URL metrics = URI.create("http://127.0.0.1:" + port + "/metrics").toURL();
            boolean served = Poll.until(
                    Duration.ofSeconds(90),
                    () -> !daemon.isAlive() || page(metrics).contains("# TYPE kmirrord_"));
            assertThat(served && daemon.isAlive()).as(Files.readString(log)).isTrue();
            assertThat(Files.readAllLines(Path.of("/proc", "" + daemon.pid(), "status")))
                    .contains("Umask:\t0077");
            assertThat(Files.readString(log))
                    .doesNotContain(
                            "ClassNotFound", "NoClassDef", "UnsatisfiedLink", "restricted method", "sun.misc.Unsafe");
        } finally {
            daemon.destroy();
            assertThat(daemon.waitFor(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Returns a page, or an empty string while the server does not respond. */
    private static String page(URL url) {
        try (InputStream body = url.openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    @Test
    void theProgramsReportMissingPrerequisites() throws IOException, InterruptedException {
        Path root = Packages.unpackTar("kmirrord", folder);
        for (String program : List.of("kmirrord", "mirrorctl")) {
            Tool noJava = Tool.run(
                    Map.of("JAVA_HOME", "/nowhere"),
                    List.of(root.resolve("bin").resolve(program).toString()));
            assertThat(noJava.output())
                    .startsWith("kmirrord: JAVA_HOME is /nowhere, which has no bin/java.")
                    .hasLineCount(1);
            assertThat(noJava.exitCode()).isEqualTo(1);
        }
        Tool noOptions = Tool.run(
                Map.of("JAVA_HOME", System.getProperty("java.home"), "KMIRRORD_OPTIONS", "/nowhere"),
                List.of(root.resolve("bin/kmirrord").toString()));
        assertThat(noOptions.output()).startsWith("kmirrord: /nowhere cannot be read: set KMIRRORD_OPTIONS");
        assertThat(noOptions.exitCode()).isEqualTo(1);
    }

    /** Only the bridge is installed on brokers. */
    @Test
    void theBridgeIsInAPackageOfItsOwn() throws IOException, InterruptedException {
        Path bridge = Packages.unpackTar("kmirrord-bridge", Files.createDirectory(folder.resolve("bridge")));
        Tool usage = Tool.run(
                System.getProperty("java.home") + "/bin/java",
                "-jar",
                bridge.resolve("bridge/storage-bridge.jar").toString());
        assertThat(usage.exitCode()).isEqualTo(2);
        Path rest = Packages.unpackTar("kmirrord", Files.createDirectory(folder.resolve("rest")));
        try (Stream<Path> jars = Files.list(rest.resolve("lib"))) {
            assertThat(jars.map(jar -> jar.getFileName().toString()))
                    .anyMatch(name -> name.startsWith("kmirrord-daemon"))
                    .noneMatch(name -> name.contains("storage-bridge"))
                    .noneMatch(name -> name.startsWith("kmirrord-bridge-core"))
                    .noneMatch(name -> name.startsWith("junit"));
        }
    }
}
