// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.upstream;

import java.io.IOException;
import java.io.PrintStream;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.MethodFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The program {@code SuiteMain MODE REPORT_FILE CLASS[#METHOD]...}, which runs on the class path of Kafka's tests. */
public final class SuiteMain {
    enum Mode {
        STOCK,
        HOOKED,
        FALSIFIED
    }

    /** The test that runs only if it is named, and not with its class. */
    static final String ISOLATED = "org.apache.kafka.server.log.remote.storage.RemoteLogManagerTest#testCopyQuota";

    private SuiteMain() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (!device.isLoopback()) {
                throw new IllegalStateException(
                        "Found network interface " + device.getName()
                                + ". Kafka's tests connect to invented hosts, so run them in a namespace that has only loopback");
            }
        }
        Mode mode = Mode.valueOf(arguments[0]);
        try (PrintStream out =
                new PrintStream(Files.newOutputStream(Path.of(arguments[1])), true, StandardCharsets.UTF_8)) {
            SuiteReport.Writer report = new SuiteReport.Writer(out);
            if (mode != Mode.STOCK) {
                HookSpy.install(mode == Mode.FALSIFIED, report);
            }
            run(List.of(arguments).subList(2, arguments.length), report);
        }
        // The tests leave threads and shutdown hooks behind.
        Runtime.getRuntime().halt(0);
    }

    private static void run(List<String> names, SuiteReport.Writer report) throws ClassNotFoundException {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .filters(TagFilter.excludeTags("flaky"))
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                // CPU-bound tests exceed their limits on a busy host. The process has a limit instead.
                .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled");
        if (!names.contains(ISOLATED)) {
            request.filters(MethodFilter.excludeMethodNamePatterns(Pattern.quote(ISOLATED)));
        }
        for (String name : names) {
            request.selectors(selector(name));
        }
        // Kafka's own filter selects tests by a catalogue of its build.
        LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .build())
                .execute(request.build(), report);
    }

    private static DiscoverySelector selector(String name) throws ClassNotFoundException {
        String[] parts = name.split("#", 2);
        Class<?> type = Class.forName(parts[0], false, ClassLoader.getSystemClassLoader());
        if (parts.length == 1) {
            return DiscoverySelectors.selectClass(type);
        }
        return DiscoverySelectors.selectMethod(
                type,
                Stream.of(type.getDeclaredMethods())
                        .filter(method -> method.getName().equals(parts[1]))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("Kafka has no test " + name)));
    }
}
