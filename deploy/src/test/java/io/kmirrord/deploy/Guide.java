// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Simulates a reader of the guides on a host. In a {@code console} block, the reader types the text after a $ and compares the output: …
 * matches anything, and lines may be omitted. In a {@code properties} block, the first line names the file to edit, and the other lines are
 * its required content. Not thread-safe.
 */
final class Guide {
    private static final Path PAGES = Path.of("..", "docs");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(console|properties)$(.*?)^ *```$");

    private final Host host;
    private final boolean exchanged;
    private final Path pages;
    /** Variables of the shell. */
    private final StringBuilder shell = new StringBuilder();

    /** @param exchanged whether the reader swaps west and east */
    Guide(Host host, boolean exchanged) {
        this(host, exchanged, PAGES);
    }

    /** @param pages the {@code docs} folder of the release that is installed */
    Guide(Host host, boolean exchanged, Path pages) {
        this.pages = pages;
        this.host = host;
        this.exchanged = exchanged;
    }

    /** An event that occurs while the reader follows a guide. */
    interface Event {
        void happen() throws Exception;
    }

    /** Installs the packages on a host; {@code exchanged} is as in the constructor. */
    static void install(KafkaHost at, boolean exchanged) throws Exception {
        install(at, exchanged, PAGES);
    }

    /** Like the other overload, but follows the guide of another release. */
    static void install(KafkaHost at, boolean exchanged, Path pages) throws Exception {
        new Guide(at.host(), exchanged, pages)
                .follow(
                        "start/install.md",
                        "Debian and Ubuntu",
                        Map.of("systemctl enable --now kmirrord@main", ownPort(at)));
        at.awaitServing();
    }

    /** Returns the event that gives a daemon its own address for metrics: all simulated hosts share one loopback device. */
    static Event ownPort(KafkaHost at) {
        return () -> {
            Path settings = at.host().path("/etc/kmirrord/main.properties");
            Files.writeString(settings, Files.readString(settings) + "\nhttp.listen=" + at.address() + ":9464\n");
        };
    }

    /**
     * Follows a page from its first command to its last. Each command must succeed and print the documented output.
     *
     * @param before the event just before a command, by command
     */
    void follow(String page, Map<String, Event> before) throws Exception {
        follow(page, "", before);
    }

    /**
     * Like the other overload, but for one section. Returns the output of its commands.
     *
     * @param heading the start of a heading of the second level; empty for the whole page
     */
    String follow(String page, String heading, Map<String, Event> before) throws Exception {
        String text = Files.readString(pages.resolve(page));
        String section = heading.isEmpty()
                ? text
                : Arrays.stream(text.split("\n## ", -1))
                        .filter(one -> one.startsWith(heading))
                        .findFirst()
                        .orElseThrow();
        Matcher blocks = BLOCK.matcher(named(section));
        StringBuilder screens = new StringBuilder();
        List<String> typed = new ArrayList<>();
        while (blocks.find()) {
            if (blocks.group(1).equals("properties")) {
                edit(blocks.group(2).strip().lines().map(String::strip).toList());
                continue;
            }
            for (String step : blocks.group(2).split("(?m)^ *\\$ ", -1)) {
                List<String> lines = plain(step.replace("\\\n", ""));
                if (!lines.isEmpty()) {
                    before.getOrDefault(lines.get(0), () -> {}).happen();
                    screens.append(type(lines.get(0), lines.subList(1, lines.size())))
                            .append('\n');
                    typed.add(lines.get(0));
                }
            }
        }
        assertThat(typed).as(page).isNotEmpty().containsAll(before.keySet());
        return screens.toString();
    }

    private String named(String text) {
        return exchanged ? text.replace("west", "WEST").replace("east", "west").replace("WEST", "east") : text;
    }

    private String type(String command, List<String> expected) throws IOException, InterruptedException {
        Tool screen = host.type(shell + command);
        String shown = String.join("\n", plain(screen.output()));
        System.out.println(Instant.now() + " $ " + command + "\n" + shown);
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
        return shown;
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

    /** Removes colours and the column widths, which depend on the content. */
    private static List<String> plain(String text) {
        return Arrays.stream(text.split("[\r\n]+", -1))
                .map(line ->
                        line.replaceAll("\u001b\\[[0-9;?]*[a-zA-Z]", "").strip().replaceAll(" {2,}", " "))
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
