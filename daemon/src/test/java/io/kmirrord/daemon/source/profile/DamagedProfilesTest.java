// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.Printable;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that profiles with corrupt keys and values are either usable or rejected without revealing the password. */
final class DamagedProfilesTest {
    private static final String SECRET = "hunter2hunter2";

    @TempDir
    Path dir;

    @Test
    void everyProfileIsUsableOrRejected() {
        ProfileFolder folder = new ProfileFolder(dir);
        String password = folder.secret("password", SECRET);
        List<String> valid = List.of("""
                bootstrap.servers=a:9092,b:9092
                address.map=a:9092=c:9092
                topics=orders-.*,users
                acls.allowed=topic;orders-.*;READ;ALLOW;User:app
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.username=mirror
                sasl.password.file=%s
                """.formatted(password), """
                bootstrap.servers=a:9092
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=PLAIN
                unencrypted.credentials.allowed=true
                sasl.username=mirror
                sasl.password.file=%s
                """.formatted(password));
        int accepted = new HostileInput("source profiles", 500, 32 << 20)
                .feed(
                        random -> TextMutations.of(valid.get(random.nextInt(valid.size())), random),
                        text -> isUsable(folder, text));
        assertThat(accepted).isPositive();
    }

    private static boolean isUsable(ProfileFolder folder, String text) {
        folder.file(
                "west.properties",
                new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8),
                "rw-r-----");
        try {
            SourceProfile profile = folder.profiles().of(ProfileFolder.west());
            assertThat(profile.toString()).doesNotContain(SECRET);
            return true;
        } catch (ProfileException e) {
            String message = String.valueOf(e.getMessage());
            assertThat(message).doesNotContain(SECRET).isEqualTo(Printable.line(message));
            return false;
        }
    }
}
