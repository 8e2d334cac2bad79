// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Searches everything that leaves a daemon for secrets. */
record Leaks(MirrorFixture fixture, List<String> secrets) {

    void requireNone() throws IOException, InterruptedException {
        Map<String, String> texts = new TreeMap<>();
        for (String command : List.of("list", "describe", "config", "check")) {
            String[] verb = command.equals("list")
                    ? new String[] {command, "-o", "json"}
                    : new String[] {command, fixture.mirror(), "-o", "json"};
            Console run = Console.at(fixture.destination(), verb);
            texts.put("mirrorctl " + command, run.out() + run.err());
        }
        Path export = fixture.destination().dir().resolve("export.jsonl");
        assertThat(Console.at(fixture.destination(), "state", "export", export.toString())
                        .exitCode())
                .isZero();
        texts.put("state topic", Files.readString(export));
        for (DaemonProcess daemon : fixture.daemons().byNode().values()) {
            texts.put("log of " + daemon.name(), Files.readString(daemon.logFile()));
            for (String path : List.of("/metrics", "/healthz", "/readyz")) {
                texts.put(path + " of " + daemon.name(), DaemonPages.read(daemon, path));
            }
            Path process = Path.of("/proc", String.valueOf(daemon.process().pid()));
            texts.put(
                    "ps of " + daemon.name(),
                    Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1));
            texts.put(
                    "environment of " + daemon.name(),
                    Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1));
        }
        files(fixture.site().salvage(), texts);
        files(fixture.destination().dir().resolve("daemons").resolve("data-1"), texts);
        assertThat(texts)
                .hasSizeGreaterThan(8)
                .allSatisfy((where, text) -> assertThat(text).as(where).isNotEmpty());
        for (String secret : secrets) {
            texts.forEach((where, text) -> assertThat(text).as(where).doesNotContain(secret));
        }
    }

    private static void files(Path folder, Map<String, String> texts) throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                texts.put(file.toString(), file + Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
    }
}
