// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Passes this JVM's JaCoCo agent, which the Maven profile {@code coverage} adds, to child processes. Stateless. */
final class Coverage {
    /** The JVM options that measure a child process; empty unless this JVM is measured. */
    static final List<String> OPTIONS =
            options(ManagementFactory.getRuntimeMXBean().getInputArguments());

    private Coverage() {}

    /** Returns the options for the children of a JVM with these arguments. Each child writes its own file beside that JVM's. */
    static List<String> options(List<String> jvmArguments) {
        Pattern jacoco = Pattern.compile("-javaagent:.*org\\.jacoco\\.agent.*=destfile=([^,]+).*");
        for (String argument : jvmArguments) {
            Matcher match = jacoco.matcher(argument);
            if (match.matches()) {
                Path directory = Path.of(match.group(1)).toAbsolutePath().resolveSibling("");
                return List.of(argument + ",output=none", "-javaagent:" + agentJar(directory) + "=" + directory);
            }
        }
        return List.of();
    }

    private static Path agentJar(Path directory) {
        String entry = CoverageAgent.class.getName().replace('.', '/') + ".class";
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", CoverageAgent.class.getName());
        try {
            Path jar = Files.createTempFile(Files.createDirectories(directory), "agent", ".jar");
            try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                    InputStream in = CoverageAgent.class.getResourceAsStream("/" + entry)) {
                out.putNextEntry(new JarEntry(entry));
                Objects.requireNonNull(in, entry).transferTo(out);
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the coverage agent to " + directory, e);
        }
    }
}
