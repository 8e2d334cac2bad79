// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A reader of the guides at a host. In a {@code console} block he types what follows a $ and compares the answer: … stands for
 * anything, and lines may be left out. In a {@code properties} block the first line names the file that he edits, and the others are
 * what it has to say. Not thread-safe.
 */
final class Guide {
    private static final Path PAGES = Path.of("..", "docs");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(console|properties)$(.*?)^ *```$");

    private final Host host;
    private final boolean exchanged;
    private final Path pages;
    /** Variables of the shell. */
    private final StringBuilder shell = new StringBuilder();

    /** @param exchanged whether he reads west for east, and east for west */
    Guide(Host host, boolean exchanged) {
        this(host, exchanged, PAGES);
    }

    /** @param pages the {@code docs} folder of the release that is installed */
    Guide(Host host, boolean exchanged, Path pages) {
        this.pages = pages;
        this.host = host;
        this.exchanged = exchanged;
    }

    /** Something that happens beside the reader. */
    interface Event {
        void happen() throws Exception;
    }

    /** Installs the packages at a host; exchanged as in the constructor. */
    static void install(KafkaHost at, boolean exchanged) throws Exception {
        install(at, exchanged, PAGES);
    }

    /** As the other, by the guide of another release. */
    static void install(KafkaHost at, boolean exchanged, Path pages) throws Exception {
        // All hosts have the same loopback device here.
        Event port = () -> {
            Path settings = at.host().path("/etc/kmirrord/main.properties");
            Files.writeString(settings, Files.readString(settings) + "\nhttp.listen=" + at.address() + ":9464\n");
        };
        // The manuals of 0.4.0 and earlier have no start/ directory.
        String page = Files.isDirectory(pages.resolve("start")) ? "start/install.md" : "install.md";
        new Guide(at.host(), exchanged, pages).follow(page, Map.of("systemctl enable --now kmirrord@main", port));
        at.awaitServing();
    }

    /**
     * Does what a page says, from its first command to its last; each must succeed and answer as the page says.
     *
     * @param before what happens just before a command, by command
     */
    void follow(String page, Map<String, Event> before) throws Exception {
        Matcher blocks = BLOCK.matcher(named(Files.readString(pages.resolve(page))));
        List<String> typed = new ArrayList<>();
        while (blocks.find()) {
            if (blocks.group(1).equals("properties")) {
                edit(blocks.group(2).strip().lines().map(String::strip).toList());
                continue;
            }
            for (String step : blocks.group(2).split("(?m)^ *\\$ ", -1)) {
                List<String> lines = plain(step);
                if (!lines.isEmpty()) {
                    before.getOrDefault(lines.get(0), () -> {}).happen();
                    type(lines.get(0), lines.subList(1, lines.size()));
                    typed.add(lines.get(0));
                }
            }
        }
        assertThat(typed).as(page).isNotEmpty().containsAll(before.keySet());
    }

    private String named(String text) {
        return exchanged ? text.replace("west", "WEST").replace("east", "west").replace("WEST", "east") : text;
    }

    private void type(String command, List<String> expected) throws IOException, InterruptedException {
        Tool screen = host.type(shell + command);
        String shown = String.join("\n", plain(screen.output()));
        if (screen.exitCode() != 0) {
            String journal = host.run("journalctl --no-pager --lines 60").output();
            throw new AssertionError("$ " + command + "\n" + shown + "\n\nThe journal:\n" + journal);
        }
        if (command.startsWith("export ") || command.startsWith("cd ")) {
            shell.append(command).append("; ");
        }
        if (expected.isEmpty()) {
            assertThat(shown).as("$ %s", command).isEmpty();
        }
        String answer = expected.stream()
                .map(line -> Arrays.stream(line.split("…", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*", "^", "$")))
                .collect(Collectors.joining("(?s:.*)"));
        assertThat(shown).as("$ %s", command).containsPattern("(?m)" + answer);
    }

    private void edit(List<String> lines) throws IOException {
        Path file = host.path(lines.get(0).replaceFirst("^# ", ""));
        String text = Files.readString(file);
        for (String line : lines.subList(1, lines.size())) {
            String setting = "(?m)^#?" + Pattern.quote(line.substring(0, line.indexOf('=') + 1)) + ".*$";
            assertThat(text).containsPattern(setting);
            text = text.replaceFirst(setting, Matcher.quoteReplacement(line));
        }
        Files.writeString(file, text);
    }

    /** Without the width of columns, which depends on what they hold, and without colours. */
    private static List<String> plain(String text) {
        return Arrays.stream(text.split("[\r\n]+", -1))
                .map(line ->
                        line.replaceAll("\u001b\\[[0-9;?]*[a-zA-Z]", "").strip().replaceAll(" {2,}", " "))
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
