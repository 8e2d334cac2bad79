// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.daemon.config.ConfigFile;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.datapath.partition.EffectObserver;
import io.kmirrord.daemon.node.rescue.LocalFailover;
import io.kmirrord.daemon.node.rescue.LocalRelease;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.statetopic.kafka.Threads;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.logging.log4j.LogManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * {@code io.kmirrord.daemon.Main FILE}: runs until SIGTERM, and ends within 10 s of it. Exit code 2, with every problem on stderr, when the
 * file cannot be used; 1 when it must not continue, as when a second daemon runs for the same node.
 */
public final class Main {
    static final int USAGE = 2;
    private static final int FATAL = 1;
    private static final long CLOSE_MS = 8_000;
    private static final String HELP = """
            Usage: kmirrord FILE
                   kmirrord --failover MIRROR [--topics PATTERNS] [--offset-gap N]
                            [--accept TORN_TRANSACTIONS] [--yes] FILE
                   kmirrord --release-rpo MIRROR [--topics PATTERNS] [--yes] FILE
                   kmirrord --help | --version

            Runs the mirroring daemon for the Kafka broker on this host until it receives SIGTERM.
            Use mirrorctl to create and manage mirrors.

              FILE            Properties file with the daemon settings. bootstrap.servers and
                              bridge.socket are required; see example.properties.
              --failover      Fail over without the state topic: make the mirror's partitions that
                              this broker leads writable, and exit. Run it on every broker host.
              --release-rpo   On any broker host of a source, release the mirror's RPO limits without
                              the state topic, and exit. The destination is not told.
              --accept        Open the partitions although their transactions can be torn.
              --topics        Comma-separated topic names or RE2 patterns; default all.
              --offset-gap    Offsets to leave unused in each partition; default 1000000000. This
                              command cannot read the mirror's failover.offset.gap.
              --yes           Confirm the change. Without it, what would change is only listed.
              -h, --help      Print this help and exit.
              -V, --version   Print the version and the commit, and exit.

            Environment:
              JAVA_HOME          Java 25 or later. Default: the first on PATH or in /usr/lib/jvm.
              KMIRRORD_OPTIONS   File of JVM options, one per line. Default: etc/jvm.options of
                                 the installation, or /etc/kmirrord/jvm.options.
              KMIRRORD_LOGGING   Log4j 2 configuration file. Default: log to stdout.

            Exit codes:
              1   Fatal error, such as a second daemon for the same broker.
              2   Invalid arguments or settings.
              3   --failover: the broker has no replica of the mirror, or its bridge is not linked.
                  --release-rpo: the cluster has no such limit.
              5   The storage bridge is unreachable.
              7   --failover: some partitions are still fenced. --release-rpo: a limit remains.
            """;

    private Main() {}

    public static void main(String[] args) throws InterruptedException {
        List<String> arguments = List.of(args);
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.print(HELP);
        } else if (arguments.contains("--version") || arguments.contains("-V")) {
            System.out.println("kmirrord " + Version.BUILD.version());
            System.out.println("Java " + Runtime.version());
            System.out.println("commit " + Version.BUILD.commit());
        } else if (arguments.contains(LocalFailover.OPTION) || arguments.contains(LocalRelease.OPTION)) {
            System.exit(rescue(arguments));
        } else {
            run(args, EffectObserver.NONE);
        }
    }

    private static int rescue(List<String> arguments) {
        try {
            return arguments.contains(LocalRelease.OPTION)
                    ? LocalRelease.run(arguments, System.out)
                    : LocalFailover.run(arguments, System.out);
        } catch (SettingsException e) {
            report(e.problems(), System.err);
            return USAGE;
        }
    }

    /**
     * Runs a daemon as {@link #main} does, for a program that observes its effects.
     *
     * @param observer called with the effects of all partitions
     */
    public static void run(String[] args, EffectObserver observer) throws InterruptedException {
        try {
            ConfigFile file = file(args);
            DaemonConfig config = file.read();
            Logger log = LoggerFactory.getLogger(Main.class);
            // The bridge client and the HTTP server log through the JDK, whose own handler escapes nothing.
            SLF4JBridgeHandler.removeHandlersForRootLogger();
            SLF4JBridgeHandler.install();
            log.info(
                    "kmirrord starts: bridge {}, destination {}, version {}",
                    config.append().bridgeSocket(),
                    config.destination().client().get("bootstrap.servers"),
                    Version.BUILD.text());
            // A signal can arrive as soon as the first part runs.
            CompletableFuture<Optional<Assembly>> started = new CompletableFuture<>();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(log, started), "kmirrord-stop"));
            try {
                started.complete(Optional.of(Assembly.start(config, file, observer, reason -> die(reason))));
            } finally {
                started.complete(Optional.empty());
            }
        } catch (SettingsException e) {
            report(e.problems(), System.err);
            System.exit(USAGE);
            return;
        } catch (IOException e) {
            report(List.of(String.valueOf(e.getMessage())), System.err);
            System.exit(USAGE);
            return;
        }
        new CountDownLatch(1).await();
    }

    /** Ends the process; never waits for the shutdown, which waits for the caller's thread. */
    private static void die(String reason) {
        LoggerFactory.getLogger(Main.class).error("ends: {}", reason);
        Threads.start("kmirrord-exit", () -> System.exit(FATAL));
    }

    private static ConfigFile file(String[] args) throws SettingsException {
        if (args.length != 1) {
            throw new SettingsException(List.of(args.length
                    + " arguments; accepted: exactly one, the path of a properties file. Run `kmirrord --help`."));
        }
        if (args[0].startsWith("-") && !Files.exists(Path.of(args[0]))) {
            throw new SettingsException(
                    List.of(
                            "Unknown option '" + args[0]
                                    + "'; accepted: --help, --version, --failover, --release-rpo, or the path of a properties file. Run `kmirrord --help`."));
        }
        return new ConfigFile(Path.of(args[0]), System.getenv());
    }

    private static void report(List<String> problems, PrintStream out) {
        problems.forEach(problem -> out.println("kmirrord: " + problem));
    }

    /** A hanging shutdown must not keep the process alive: the JVM exits when this returns. */
    private static void stop(Logger log, CompletableFuture<Optional<Assembly>> started) {
        log.info("stopping");
        Thread closer = Threads.start("kmirrord-close", () -> started.join().ifPresent(Assembly::close));
        try {
            closer.join(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        log.info(closer.isAlive() ? "stopped, some connections were left to the system" : "stopped");
        LogManager.shutdown();
    }
}
