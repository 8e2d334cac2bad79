// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.link.Adapter;
import io.kmirrord.bridge.link.ClassBytes;
import io.kmirrord.bridge.link.LinkReport;
import io.kmirrord.bridge.server.PropertyReader;
import io.kmirrord.bridge.server.ServerConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The main class of the agent jar, used without a broker. It runs the link check against a directory of broker jars and validates a settings file
 * (exit code 0 linked and valid, 1 not supported, invalid or not readable, 2 usage), or runs {@link TransactionIndexCommand}.
 */
public final class CheckMain {
    private static final String HOOKS = "--hooks";
    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private CheckMain() {}

    public static void main(String[] arguments) {
        System.exit(run(arguments, System.out, System.err));
    }

    static int run(String[] arguments, PrintStream out, PrintStream err) {
        List<String> words = List.of(arguments);
        boolean repair = words.size() > 1 && words.get(1).equals(TransactionIndexCommand.REPAIR);
        if (words.size() > (repair ? 2 : 1) && words.get(0).equals(TransactionIndexCommand.NAME)) {
            List<Path> logDirs =
                    words.stream().skip(repair ? 2 : 1).map(Path::of).toList();
            return new TransactionIndexCommand(repair, out, err).run(logDirs);
        }
        List<String> operands =
                words.stream().filter(word -> !word.equals(HOOKS)).toList();
        if (operands.size() < 2
                || operands.size() > 3
                || !operands.get(0).equals("check")
                || operands.stream().anyMatch(word -> word.startsWith("--"))) {
            usage(err);
            return USAGE;
        }
        Path libs = Path.of(operands.get(1));
        try {
            List<URL> jars = jars(libs);
            if (jars.isEmpty()) {
                err.println(
                        "no jar in " + libs + "; specify the directory of the broker's jars, such as /opt/kafka/libs");
                return USAGE;
            }
            int exitCode = print(
                    ClassBytes.ofJars(jars),
                    operands.stream().skip(2).findFirst().map(Path::of),
                    out);
            if (words.contains(HOOKS)) {
                out.println();
                Footprint.print(out);
            }
            return exitCode;
        } catch (IOException e) {
            err.println("cannot read the jars in " + libs + ": " + e);
            return FAILED;
        }
    }

    private static void usage(PrintStream err) {
        err.println("usage: java [-D" + Adapter.PROPERTY
                + "=LINE] -jar storage-bridge.jar check [--hooks] LIBS_DIR [SETTINGS]");
        err.println("  LINE      for a vendor build, the Apache Kafka version that it is based on: " + Adapter.known());
        err.println("  LIBS_DIR  directory of the broker's jars, such as /opt/kafka/libs");
        err.println("  SETTINGS  a bridge.properties file to validate");
        err.println("  --hooks   also lists the hooks, private members and requests that the bridge uses");
        err.println("Reports whether this storage bridge supports that broker and accepts the settings.");
        err.println("Exit code 0: yes, 1: no, 2: usage error.");
        err.println();
        err.println("usage: java -jar storage-bridge.jar txnindex [--repair] LOG_DIR...");
        err.println("  LOG_DIR   log directory of a broker, such as /var/lib/kafka/data");
        err.println("  --repair  corrects the files; the broker must be stopped");
        err.println("Lists transaction indexes that expose aborted records to read_committed consumers.");
        err.println("Exit code 0: none remain, 1: some remain, or a file could not be read.");
    }

    private static List<URL> jars(Path libs) throws IOException {
        if (!Files.isDirectory(libs)) {
            return List.of();
        }
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(libs)) {
            for (Path jar :
                    files.filter(f -> f.toString().endsWith(".jar")).sorted().toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        return Collections.unmodifiableList(jars);
    }

    /** Prints the verdicts and warnings first, because they decide whether the operator may restart the node. */
    private static int print(ClassBytes broker, Optional<Path> settings, PrintStream out) throws IOException {
        LinkReport report = OwnClasses.check(broker);
        out.println(
                report.linked()
                        ? "linked:  yes, " + report.checked() + " classes and members checked"
                        : "linked:  no, " + report.problems().size() + " missing");
        if (!report.linked()) {
            out.println("Do not upgrade brokers to this version before a bridge that supports it is installed.");
        }
        boolean valid = settings.map(file -> printSettings(file, out)).orElse(true);
        report.overrideWarning().ifPresent(warning -> out.println("warning: " + warning));
        KnownFaults.of(report).forEach(fault -> out.println("warning: " + fault));
        ReservedName.warning(broker).ifPresent(warning -> out.println("warning: " + warning));
        if (report.linked()) {
            OptionalHooks.warnings(report.unavailable()).forEach(warning -> out.println("warning: " + warning));
        }
        out.println("bridge:  " + BridgeVersion.CURRENT + ", broker lines " + Adapter.known());
        out.println("broker:  " + report.brokerVersion());
        Adapter adapter = report.adapter();
        out.println("adapter: " + (adapter == null ? "none" : adapter.line()));
        report.problems().forEach(problem -> out.println("missing: " + problem));
        return report.linked() && valid ? OK : FAILED;
    }

    /** Reads a file as a node would, and returns whether the node would open its socket. */
    private static boolean printSettings(Path file, PrintStream out) {
        try {
            PropertyReader reader =
                    new PropertyReader(AgentSettings.read(file.toAbsolutePath().toString()));
            OperationSettings.read(reader);
            ServerConfig config = ServerConfig.parse(reader, OperationSettings.KEYS);
            out.println("settings: valid, " + file);
            config.allowedUsers().stream()
                    .filter(user -> !exists(user))
                    .forEach(user -> out.println("warning: allowed.users names '" + user
                            + "', which is not a user on this host; that is harmless only on a node without a daemon"));
            return true;
        } catch (IOException | IllegalArgumentException e) {
            out.println("settings: invalid, " + file + ": " + e.getMessage());
            out.println("Correct the file before you restart the node, or the bridge opens no socket.");
            return false;
        }
    }

    private static boolean exists(String user) {
        try {
            FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(user);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
