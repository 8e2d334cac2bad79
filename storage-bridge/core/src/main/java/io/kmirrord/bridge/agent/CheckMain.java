// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.Adapter;
import io.kmirrord.bridge.link.ClassBytes;
import io.kmirrord.bridge.link.LinkReport;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The main class of the agent jar, used without a broker. It runs the link check against a directory of broker jars before an upgrade (exit
 * code 0 linked, 1 not supported or not readable, 2 usage), or runs {@link TransactionIndexCommand}.
 */
public final class CheckMain {
    private static final int OK = 0;
    private static final int NOT_LINKED = 1;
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
        if (words.size() != 2 || !words.get(0).equals("check")) {
            usage(err);
            return USAGE;
        }
        Path libs = Path.of(arguments[1]);
        try {
            List<URL> jars = jars(libs);
            if (jars.isEmpty()) {
                err.println(
                        "no jar in " + libs + "; specify the directory of the broker's jars, such as /opt/kafka/libs");
                return USAGE;
            }
            return print(ClassBytes.ofJars(jars), out);
        } catch (IOException e) {
            err.println("cannot read the jars in " + libs + ": " + e);
            return NOT_LINKED;
        }
    }

    private static void usage(PrintStream err) {
        err.println("usage: java [-D" + Adapter.PROPERTY + "=LINE] -jar storage-bridge.jar check LIBS_DIR");
        err.println("  LINE      for a vendor build, the Apache Kafka version that it is based on: " + Adapter.known());
        err.println("  LIBS_DIR  directory of the broker's jars, such as /opt/kafka/libs");
        err.println("Reports whether this storage bridge supports that broker. Exit code 0: yes, 1: no, 2: usage"
                + " error.");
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
        return jars;
    }

    private static int print(ClassBytes broker, PrintStream out) throws IOException {
        LinkReport report = OwnClasses.check(broker);
        // First, so that the verdict stays on the screen.
        Footprint.print(out);
        out.println("bridge:  " + BridgeVersion.CURRENT + ", broker lines " + Adapter.known());
        out.println("broker:  " + report.brokerVersion());
        Adapter adapter = report.adapter();
        out.println("adapter: " + (adapter == null ? "none" : adapter.line()));
        report.overrideWarning().ifPresent(warning -> out.println("warning: " + warning));
        KnownFaults.of(report).forEach(fault -> out.println("warning: " + fault));
        ReservedName.warning(broker).ifPresent(warning -> out.println("warning: " + warning));
        if (report.linked()) {
            OptionalHooks.warnings(report.unavailable()).forEach(warning -> out.println("warning: " + warning));
            out.println("linked:  yes, " + report.checked() + " classes and members checked");
            return OK;
        }
        out.println("linked:  no, " + report.problems().size() + " missing:");
        report.problems().forEach(problem -> out.println("  " + problem));
        out.println("Do not upgrade brokers to this version before a bridge that supports it is installed.");
        return NOT_LINKED;
    }
}
