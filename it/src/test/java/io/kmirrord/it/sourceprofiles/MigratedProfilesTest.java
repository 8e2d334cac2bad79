// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.mm2.Mm2Migration;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The daemon accepts the mirrors and profiles that {@code migrate-mm2} prints, once the files that they name exist. */
final class MigratedProfilesTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({
        "connect.json, west, SASL_SSL, sasl.jaas.config",
        "strimzi-v1beta2.yaml, west, SASL_SSL, ssl.truststore.location",
        "strimzi-v1.yaml, west, SSL, ssl.keystore.location",
        "strimzi-v1.yaml, north, SASL_PLAINTEXT, sasl.jaas.config",
        "strimzi-v1.yaml, south, SASL_SSL, sasl.oauthbearer.client.credentials.client.secret"
    })
    void theDaemonAcceptsTheOutput(String sample, String source, String protocol, String key) throws Exception {
        String text = Files.readString(Path.of("..", "cli", "src", "test", "resources", "mm2", sample));
        Mm2Migration migration = Mm2Migration.read(sample, text, Optional.empty(), false);
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("ca"));
        write(source + "-ca.pem", Files.readString(authority.trustPem()));
        write(source + "-client.pem", pem(authority.issue("client").keyStore()));
        write(source + "-password", "secret");
        write(source + "-client-secret", "secret");
        write(
                source + ".properties",
                Objects.requireNonNull(migration.profiles().get(source))
                        .replace("/etc/kmirrord/secrets", dir.toString()));
        Map<String, String> settings = new HashMap<>(Map.of("source.profile", source));
        migration.mirrors().stream()
                .filter(mirror -> mirror.source().equals(source))
                .forEach(mirror -> settings.putAll(Objects.requireNonNull(mirror.settings())));

        SourceProfile profile = new SourceProfiles(dir, false, "host")
                .of(MirrorSettings.parse(settings).source());

        assertThat(profile.security())
                .containsEntry("security.protocol", protocol)
                .containsKey(key);
        assertThat(profile.bootstrap()).singleElement().asString().startsWith("kafka." + source + ".example.com:");
    }

    @Test
    void theDaemonAcceptsTheProfileForMskIam() throws Exception {
        String text = """
                clusters=msk,east
                msk->east.enabled=true
                msk.bootstrap.servers=b-1.x.c2.kafka.eu-west-1.amazonaws.com:9098
                msk.security.protocol=SASL_SSL
                msk.sasl.mechanism=AWS_MSK_IAM
                msk.sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;
                """;
        Mm2Migration migration = Mm2Migration.read("mm2.properties", text, Optional.empty(), false);
        write("msk-aws.json", "{\"AccessKeyId\":\"id\",\"SecretAccessKey\":\"secret\"}");
        write(
                "msk.properties",
                Objects.requireNonNull(migration.profiles().get("msk"))
                        .replace("/etc/kmirrord/secrets", dir.toString()));

        SourceProfile profile = new SourceProfiles(dir, false, "host")
                .of(MirrorSettings.parse(Map.of("source.profile", "msk")).source());

        assertThat(profile.security()).containsEntry("sasl.mechanism", "OAUTHBEARER");
    }

    /** Returns the certificate and the key, as a Kubernetes Secret of Strimzi has them. */
    private static String pem(Path store) throws Exception {
        char[] password = CertificateAuthority.PASSWORD.toCharArray();
        KeyStore keys = KeyStore.getInstance(store.toFile(), password);
        String alias = keys.aliases().nextElement();
        return block("CERTIFICATE", keys.getCertificate(alias).getEncoded())
                + block("PRIVATE KEY", keys.getKey(alias, password).getEncoded());
    }

    private static String block(String name, byte[] content) {
        return "-----BEGIN " + name + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + name
                + "-----\n";
    }

    private void write(String name, String content) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(dir.resolve(name), content), PosixFilePermissions.fromString("rw-------"));
    }
}
