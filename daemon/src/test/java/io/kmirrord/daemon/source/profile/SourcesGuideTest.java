// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guide's table names every key of a profile, and no other. */
final class SourcesGuideTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z._]+(?:NAME)?)` \\|");
    private static final Set<String> GENERAL = Set.of(
            "bootstrap.servers",
            "address.map",
            "topics",
            "acls.allowed",
            "state.topic",
            "connections.max.idle.ms",
            "security.protocol",
            "sasl.mechanism",
            "sasl.oauthbearer.extension.NAME",
            "unencrypted.credentials.allowed");

    @TempDir
    Path dir;

    @Test
    void theTableHasTheKeysOfTheCode() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "settings.md"));
        Set<String> table = ROW.matcher(page.substring(page.indexOf("## Source profile")))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> known = new TreeSet<>(GENERAL);
        known.addAll(TlsKeys.ALL);
        SaslKeys.MECHANISMS.values().forEach(known::addAll);
        assertThat(table).isEqualTo(known);
        ProfileFolder folder = new ProfileFolder(dir);
        for (String key : table) {
            folder.write(Map.of(key, "?"));
            SourceProfiles profiles = folder.profiles();
            assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> profiles.of(ProfileFolder.west())))
                    .as(key)
                    .isInstanceOf(ProfileException.class)
                    .message()
                    .doesNotContain("is not a setting");
        }
    }

    @Test
    void everySampleIsAProfile() throws Exception {
        String page = Files.readString(Path.of("..", "docs", "deploy", "sources.md"));
        ProfileFolder folder = new ProfileFolder(dir);
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("ca"));
        folder.secret("ca.pem", Files.readString(authority.trustPem()));
        folder.secret("password", "s3cret");
        folder.secret("aws.json", "{}");
        List<String> samples = Pattern.compile("(?s)```properties\n(.*?)```")
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(samples).hasSize(2);
        for (String sample : samples) {
            String source = sample.substring("# ".length(), sample.indexOf('\n'));
            assertThat(page).containsPattern("\\| " + source + " \\| (tested|from documentation)");
            folder.file("west.properties", sample.replace("/etc/kmirrord/secrets", dir.toString()), "rw-r-----");
            assertThat(folder.profiles().of(ProfileFolder.west()).security())
                    .as(source)
                    .containsEntry("security.protocol", "SASL_SSL");
        }
    }

    @Test
    void theShippedExampleIsAProfile() throws Exception {
        Path example = Path.of("..", "deploy", "etc", "sources", "example.properties");
        List<String> lines = Files.readAllLines(example);
        ProfileFolder folder = new ProfileFolder(dir);
        folder.file("west.properties", String.join("\n", lines), "rw-r-----");
        assertThat(folder.profiles().of(ProfileFolder.west()).bootstrap()).hasSize(2);
        // The commented-out keys are valid too: only the files that they name are missing.
        folder.file(
                "west.properties",
                lines.stream()
                        .map(line -> line.matches("#[a-z.]+=.*") ? line.substring(1) : line)
                        .collect(Collectors.joining("\n")),
                "rw-r-----");
        SourceProfiles profiles = folder.profiles();
        assertThat(org.assertj.core.api.Assertions.catchThrowable(() -> profiles.of(ProfileFolder.west())))
                .hasMessageContaining("cannot read /etc/kmirrord/secrets/west-ca.pem: the file does not exist")
                .message()
                .doesNotContain("not a setting", "no effect", "accepted");
    }
}
