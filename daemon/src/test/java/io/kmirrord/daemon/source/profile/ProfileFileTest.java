// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kmirrord.testkit.security.CertificateAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys of a profile, and the properties of Kafka's clients that they become. */
final class ProfileFileTest {
    private static final String PASSWORD = "hun\"ter\\2; #=' é";

    @TempDir
    Path dir;

    private ProfileFolder folder;
    private final Map<String, String> keys = new HashMap<>(Map.of("bootstrap.servers", "a:9092"));

    @BeforeEach
    void open() {
        folder = new ProfileFolder(dir);
    }

    private Map<String, Object> security(String... more) {
        set(more);
        folder.write(keys);
        try {
            return folder.profiles().of(ProfileFolder.west()).security();
        } catch (ProfileException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    private String problem(String... more) {
        set(more);
        folder.write(keys);
        return String.valueOf(catchThrowableOfType(
                        ProfileException.class, () -> folder.profiles().of(ProfileFolder.west()))
                .getMessage());
    }

    private void set(String... more) {
        for (int i = 0; i < more.length; i += 2) {
            keys.put(more[i], more[i + 1]);
        }
    }

    /** As Kafka's clients read it. */
    private static Map<String, ?> options(Map<String, Object> security) {
        Map<String, Object> parsed =
                Map.of("sasl.jaas.config", new Password((String) security.get("sasl.jaas.config")));
        return JaasContext.loadClientContext(parsed)
                .configurationEntries()
                .get(0)
                .getOptions();
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, plain.PlainLoginModule",
        "SCRAM-SHA-256, scram.ScramLoginModule",
        "SCRAM-SHA-512, scram.ScramLoginModule"
    })
    void aPasswordMayHoldAnyCharacter(String mechanism, String module) {
        Map<String, Object> security = security(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                mechanism,
                "sasl.username",
                "mirror",
                "sasl.password.file",
                folder.secret("password", PASSWORD + "\n"));
        assertThat(security).containsEntry("sasl.mechanism", mechanism).containsEntry("security.protocol", "SASL_SSL");
        assertThat(String.valueOf(security.get("sasl.jaas.config")))
                .startsWith("org.apache.kafka.common.security." + module + " required ");
        assertThat(options(security)).isEqualTo(Map.of("username", "mirror", "password", PASSWORD));
    }

    @Test
    void kerberosTakesAKeytab() {
        String keytab = folder.secret("mirror.keytab", "x");
        Map<String, Object> security = security(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "GSSAPI",
                "sasl.kerberos.principal", "mirror/host@EXAMPLE.COM",
                "sasl.kerberos.keytab", keytab);
        assertThat(security).containsEntry("sasl.kerberos.service.name", "kafka");
        assertThat(options(security).get("keyTab")).isEqualTo(keytab);
        assertThat(options(security).get("principal")).isEqualTo("mirror/host@EXAMPLE.COM");
    }

    @Test
    void aTokenComesFromAFileOrAnEndpoint() {
        String token = folder.secret("token", "x.y.z");
        Map<String, Object> security = security(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.oauthbearer.token.file", token,
                "sasl.oauthbearer.extension.logicalCluster", "lkc-1");
        assertThat(security).containsEntry("sasl.oauthbearer.token.endpoint.url", "file://" + token);
        assertThat(options(security)).isEqualTo(Map.of("extension_logicalCluster", "lkc-1"));

        keys.remove("sasl.oauthbearer.token.file");
        security = security(
                "sasl.oauthbearer.token.endpoint.url", "https://login.example.com/token",
                "sasl.oauthbearer.client.credentials.client.id", "mirror",
                "sasl.oauthbearer.client.credentials.client.secret.file", folder.secret("secret", "s3cret"),
                "sasl.oauthbearer.scope", "kafka");
        assertThat(security)
                .containsEntry("sasl.oauthbearer.token.endpoint.url", "https://login.example.com/token")
                .containsEntry("sasl.oauthbearer.client.credentials.client.id", "mirror")
                .containsEntry("sasl.oauthbearer.client.credentials.client.secret", "s3cret")
                .containsEntry("sasl.oauthbearer.scope", "kafka");
        assertThat(options(security)).isEqualTo(Map.of("extension_logicalCluster", "lkc-1"));
        assertThat(options(security("sasl.oauthbearer.header.urlencode", "TRUE"))
                        .get("formEncoded"))
                .isEqualTo("true");
        assertThat(problem("sasl.oauthbearer.token.endpoint.url", "http://login.example.com/token"))
                .contains("token.endpoint.url: the value is not valid", "; accepted: a URL that starts with https://");
    }

    @Test
    void storesHaveTheTypeOfTheirNames() {
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("ca"));
        Map<String, Object> security = security(
                "security.protocol", "ssl",
                "ssl.truststore.location", authority.trustPem().toString(),
                "ssl.keystore.location", protect(authority.issue("client").keyStore()),
                "ssl.keystore.password.file", folder.secret("store", CertificateAuthority.PASSWORD));
        assertThat(security)
                .containsEntry("security.protocol", "SSL")
                .containsEntry("ssl.truststore.type", "PEM")
                .containsEntry("ssl.keystore.type", "PKCS12")
                .containsEntry("ssl.keystore.password", CertificateAuthority.PASSWORD);
    }

    private static String protect(Path file) {
        try {
            return Files.setPosixFilePermissions(
                            file, java.nio.file.attribute.PosixFilePermissions.fromString("rw-------"))
                    .toString();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** A key whose value names a class would let the file's author run code, and each of these would skip a check. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.engine.factory.class",
                "sasl.login.callback.handler.class",
                "sasl.client.callback.handler.class",
                "sasl.oauthbearer.jwt.retriever.class",
                "sasl.login.class",
                "sasl.kerberos.kinit.cmd",
                "ssl.provider",
                "config.providers",
                "security.providers",
                "ssl.endpoint.identification.algorithm"
            })
    void otherSecurityKeysOfKafkasClientsAreRejected(String key) {
        assertThat(problem(key, "x")).containsAnyOf(key + " is not supported", key + " must be https");
    }

    @Test
    void theNearestKeyIsNamed() {
        assertThat(problem("sasl.password", "hunter2"))
                .contains("sasl.password is not a setting; nearest: sasl.password.file")
                .doesNotContain("hunter2");
    }

    @Test
    void aSecretInThePlaceOfItsFileIsNotRepeated() {
        assertThat(problem(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "PLAIN",
                        "sasl.username", "mirror",
                        "sasl.password.file", "hunter2"))
                .contains("sasl.password.file: the value is not an absolute path")
                .doesNotContain("hunter2");
    }

    @Test
    void aWorldReadablePasswordIsRejected() {
        String password = folder.file("password", "hunter2", "rw-r--r--").toString();
        assertThat(problem(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "PLAIN",
                        "sasl.username", "mirror",
                        "sasl.password.file", password))
                .contains(password + " contains credentials and is readable by all users (mode 644): run chmod 640")
                .doesNotContain("hunter2");
    }

    @Test
    void settingsWithoutEffectAreNamed() {
        assertThat(problem("sasl.username", "mirror", "ssl.truststore.location", "/x"))
                .contains(
                        "sasl.username is set but has no effect: security.protocol is PLAINTEXT; accepted for SASL:",
                        "ssl.truststore.location is set but has no effect: security.protocol is PLAINTEXT; accepted for"
                                + " TLS: SSL, SASL_SSL");
        keys.keySet().retainAll(List.of("bootstrap.servers"));
        assertThat(problem(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "GSSAPI",
                        "sasl.username", "mirror"))
                .contains(
                        "sasl.username is set but has no effect: sasl.mechanism is GSSAPI",
                        "sasl.kerberos.keytab is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "OAUTHBEARER"})
    void credentialsAreNotSentInPlainTextUnlessTheProfileAllowsIt(String mechanism) {
        String secret = folder.secret("secret", "s3cret");
        if (mechanism.equals("PLAIN")) {
            set("sasl.username", "mirror", "sasl.password.file", secret);
        } else {
            set("sasl.oauthbearer.token.file", secret);
        }
        assertThat(problem("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism))
                .contains(
                        "sasl.mechanism " + mechanism + " sends credentials unencrypted",
                        "accepted: SASL_SSL, or unencrypted.credentials.allowed=true");
        assertThat(security("unencrypted.credentials.allowed", "true")).containsEntry("sasl.mechanism", mechanism);
    }

    @Test
    void aChangedPasswordIsAnotherProfile() throws Exception {
        security(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.username", "mirror",
                "sasl.password.file", folder.secret("password", "one"));
        SourceProfiles profiles = folder.profiles();
        SourceProfile before = profiles.of(ProfileFolder.west());
        folder.secret("password", "two");
        assertThat(profiles.digests()).doesNotContainValue(before.digest());
        assertThat(options(profiles.of(ProfileFolder.west()).security()).get("password"))
                .isEqualTo("two");
        assertThat(before.toString() + before.kafkaClient().keySet()).doesNotContain("one\"");
    }

    @Test
    void theDefaultEncodingIsIgnoredWithoutATokenEndpoint() {
        assertThat(security("sasl.oauthbearer.header.urlencode", "false")).containsOnlyKeys("security.protocol");
    }
}
