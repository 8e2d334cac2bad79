// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds other Java installations on this machine. Thread-safe. */
public final class Jdks {
    private Jdks() {}

    /**
     * Returns the home of a feature release such as 25. Searches the running JDK, the environment variables that start with
     * {@code JAVA_HOME} (GitHub's runners set {@code JAVA_HOME_25_X64}), and the folders next to the running JDK.
     */
    public static Optional<Path> find(int feature) throws IOException {
        return find(feature, Path.of(System.getProperty("java.home")), System.getenv());
    }

    static Optional<Path> find(int feature, Path running, Map<String, String> environment) throws IOException {
        List<Path> homes = new ArrayList<>(List.of(running));
        new TreeMap<>(environment).forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME")) {
                homes.add(Path.of(value));
            }
        });
        try (Stream<Path> siblings = Files.list(running.resolve(".."))) {
            siblings.sorted().forEach(homes::add);
        }
        Pattern version = Pattern.compile("(?m)^JAVA_VERSION=\"" + feature + "\\D");
        for (Path home : homes) {
            Path release = home.resolve("release");
            if (Files.isRegularFile(release)
                    && version.matcher(Files.readString(release)).find()) {
                return Optional.of(home.toRealPath());
            }
        }
        return Optional.empty();
    }
}
