// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.config.DaemonSetting;
import io.kmirrord.model.settings.MirrorSetting;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Setting;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SettingsTable;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the tables of a mirror's and the daemon's settings, and checks their defaults. */
final class SettingsTablesTest {
    private static final Path DOCS = Path.of("../docs").toAbsolutePath().normalize();
    private static final Path PAGE = DOCS.resolve("reference/settings.md");
    private static final Pattern ROW = Pattern.compile("^\\| `([a-z.]+)` \\| (?:`([^`]*)`)?");
    private static final Pattern LINKED_PAGE = Pattern.compile("(?<=]\\()[^)#]+");
    private static final Map<String, String> REQUIRED =
            Map.of("bootstrap.servers", "127.0.0.1:9092", "bridge.socket", "/tmp/s");

    @Test
    void thePageListsEverySetting() throws IOException {
        check("MirrorSetting", MirrorSetting.TABLE);
        check("DaemonSetting", DaemonSetting.TABLE);
    }

    /** A description links to a guide by its file name, and to any other page by its path below docs/. */
    private static String locate(String page) {
        return Stream.of("start", "deploy", "operate", "applications", "protect")
                .map(directory -> directory + "/" + page)
                .filter(path -> Files.exists(DOCS.resolve(path)))
                .findFirst()
                .orElse(page);
    }

    private static void check(String type, SettingsTable table) throws IOException {
        StringBuilder rows = new StringBuilder("| setting | default | accepted | meaning |\n|---|---|---|---|\n");
        for (Setting<?> row : table.rows()) {
            String byDefault = row.byDefault().isEmpty() ? "" : "`" + row.byDefault() + "` ";
            String accepted = row.accepted().isEmpty() ? "" : row.accepted() + " ";
            String meaning = LINKED_PAGE.matcher(row.meaning()).replaceAll(page -> "../" + locate(page.group()));
            rows.append("| `%s` | %s| %s| %s |%n".formatted(row.key(), byDefault, accepted, meaning));
        }
        Golden.checkPart(
                PAGE,
                "<!-- generated from " + type + ".java: run SettingsTablesTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated table -->\n",
                rows.toString());
    }

    @Test
    void defaultsOfTheDaemonAreThoseOfTheCode() throws IOException, SettingsException {
        Map<String, String> table = table("Daemon");
        assertThat(table.keySet()).containsAll(REQUIRED.keySet());
        Map<String, String> written = new HashMap<>(REQUIRED);
        table.forEach((key, value) -> {
            if (!value.isEmpty()) {
                written.put(key, value);
            }
        });
        assertThat(written).hasSizeGreaterThan(REQUIRED.size());
        // Writing this default explicitly has a meaning of its own: it revokes inherited source addresses.
        assertThat(written.remove("sources.unlisted.allowed"))
                .isEqualTo(String.valueOf(DaemonConfig.of(REQUIRED).sources().unlistedAllowed()));
        assertThat(DaemonConfig.of(written)).isEqualTo(DaemonConfig.of(REQUIRED));
    }

    @Test
    void defaultsOfAMirrorAreThoseOfTheCode() throws IOException, SettingsException {
        Map<String, String> required = Map.of("source.bootstrap.servers", "127.0.0.1:9092");
        Map<String, String> written = new HashMap<>(required);
        table("Mirror").forEach((key, value) -> {
            if (!value.isEmpty()) {
                written.put(key, value);
            }
        });
        assertThat(written).hasSizeGreaterThan(required.size());
        assertThat(MirrorSettings.parse(written)).isEqualTo(MirrorSettings.parse(required));
    }

    private static Map<String, String> table(String heading) throws IOException {
        Map<String, String> rows = new TreeMap<>();
        String section = Stream.of(Files.readString(PAGE).split("\n## ", -1))
                .filter(text -> text.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow();
        for (String line : section.lines().toList()) {
            Matcher row = ROW.matcher(line);
            if (row.find()) {
                rows.put(row.group(1), row.group(2) == null ? "" : row.group(2));
            }
        }
        return rows;
    }
}
