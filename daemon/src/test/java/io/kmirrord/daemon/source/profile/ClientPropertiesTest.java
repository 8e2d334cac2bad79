// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An ordinary {@code client.properties} as a source profile, and profiles as editors save them. */
final class ClientPropertiesTest {
    private static final String KAFKA = "org.apache.kafka.common.security.";
    private static final String SCRAM = KAFKA + "scram.ScramLoginModule required ";
    private static final String SASL = "bootstrap.servers=SASL_SSL://a:9093\nsecurity.protocol=SASL_SSL\n";
    private static final String LOGIN = "sasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=" + SCRAM
            + "\\\n  username=\"mirror\" \\\n  password=\" hunter2;=\";\n";

    @TempDir
    Path dir;

    private SourceProfile read(String text) throws ProfileException {
        ProfileFolder folder = new ProfileFolder(dir);
        folder.file("west.properties", text, "rw-r-----");
        return folder.profiles().of(ProfileFolder.west());
    }

    private String problem(String text, String permissions) {
        ProfileFolder folder = new ProfileFolder(dir);
        folder.file("west.properties", text, permissions);
        ProfileException failure = catchThrowableOfType(
                ProfileException.class, () -> folder.profiles().of(ProfileFolder.west()));
        assertThat(failure).hasNoCause().message().doesNotContain("hunter2");
        return String.valueOf(failure.getMessage());
    }

    @Test
    void anOrdinaryFileWorksAndIrrelevantKeysAreNamed() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("ca"));
        Path store = Files.setPosixFilePermissions(
                authority.issue("client").keyStore(), PosixFilePermissions.fromString("rw-------"));
        String text = SASL + LOGIN + """
                ssl.truststore.location=%1$s
                ssl.truststore.password=%2$s
                ssl.keystore.location=%1$s
                ssl.keystore.password=%2$s\s\s
                ssl.key.password=%2$s
                ssl.protocol=TLSv1.2
                ssl.endpoint.identification.algorithm=HTTPS
                session.timeout.ms=45000
                acks=all
                interceptor.classes=com.example.Absent
                schema.registry.url=https://registry
                """.formatted(store, CertificateAuthority.PASSWORD);
        SourceProfile profile = read(text);
        assertThat(profile.kafkaClient())
                .containsEntry("bootstrap.servers", "a:9093")
                .containsEntry("sasl.jaas.config", SCRAM + "username=\"mirror\" password=\" hunter2;=\";")
                .containsEntry("ssl.keystore.password", CertificateAuthority.PASSWORD)
                .containsEntry("ssl.truststore.password", CertificateAuthority.PASSWORD)
                .containsEntry("ssl.protocol", "TLSv1.2")
                .doesNotContainKeys("session.timeout.ms", "interceptor.classes", "acks");
        assertThat(profile.toString()).doesNotContain("hunter2");
        assertThat(new ClientProperties(OperatorFiles.properties(text)).ignored())
                .containsExactly(
                        "acks",
                        "interceptor.classes",
                        "schema.registry.url",
                        "session.timeout.ms",
                        "ssl.endpoint.identification.algorithm");
    }

    @Test
    void certificatesMayBeInline() throws Exception {
        String pem =
                Files.readString(CertificateAuthority.create(dir.resolve("ca")).trustPem());
        assertThat(read("bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.truststore.certificates="
                                + pem.strip().replace("\n", " \\\n"))
                        .security())
                .containsEntry("ssl.truststore.type", "PEM")
                .containsKey("ssl.truststore.certificates");
    }

    @Test
    void kerberosIsTheDefaultMechanism() throws Exception {
        String keytab = new ProfileFolder(dir).secret("keytab", "x");
        Map<String, Object> security = read(SASL
                        + "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required"
                        + " useKeyTab=true storeKey=true serviceName=broker keyTab=\"" + keytab
                        + "\" principal=\"m@X\";")
                .security();
        assertThat(security)
                .containsEntry("sasl.mechanism", "GSSAPI")
                .containsEntry("sasl.kerberos.service.name", "broker");
        assertThat(String.valueOf(security.get("sasl.jaas.config"))).contains(keytab, "principal=\"m@X\"");
    }

    @Test
    void oauthUsesTheHandlerOfTheDaemon() throws Exception {
        String common = SASL + "sasl.mechanism=OAUTHBEARER\nsasl.login.callback.handler.class=" + KAFKA
                + "oauthbearer.OAuthBearerLoginCallbackHandler\nsasl.jaas.config=" + KAFKA
                + "oauthbearer.OAuthBearerLoginModule required ";
        Map<String, Object> security = read(common + "clientId='me' clientSecret='hunter2' extension_pool='p';\n"
                        + "sasl.oauthbearer.token.endpoint.url=https://login.example.com/token")
                .security();
        assertThat(security)
                .containsEntry("sasl.oauthbearer.client.credentials.client.id", "me")
                .containsEntry("sasl.oauthbearer.client.credentials.client.secret", "hunter2")
                .containsEntry("sasl.login.callback.handler.class", "io.kmirrord.daemon.source.token.EndpointTokens");
        assertThat(String.valueOf(security.get("sasl.jaas.config"))).contains("extension_pool=\"p\"");
        Path token = new ProfileFolder(dir).file("token", "x.y.z", "rw-r--r--");
        assertThat(problem(common + ";\nsasl.oauthbearer.token.endpoint.url=file://" + token, "rw-r-----"))
                .contains(token + " contains credentials and is readable by all users");
    }

    @Test
    void mistakesInAnMskProfileAreExplained() {
        assertThat(problem(
                        SASL
                                + "sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;",
                        "rw-r-----"))
                .contains("sasl.mechanism=OAUTHBEARER, sasl.aws.region and sasl.aws.credentials.file");
        Path credentials = new ProfileFolder(dir).file("aws.json", "{}", "rw-r--r--");
        assertThat(problem(
                        SASL
                                + "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.scope=s\nsasl.aws.region=eu-west-1a\nsasl.aws.credentials.file="
                                + credentials,
                        "rw-r-----"))
                .contains(
                        "sasl.aws.region: the value is not valid",
                        "; accepted: the AWS region",
                        "sasl.oauthbearer.scope is set but has no effect",
                        "readable by all users");
    }

    @Test
    void aDelegationTokenKeepsItsOption() throws Exception {
        assertThat(read(SASL + LOGIN.replace("\";", "\" tokenauth=true;")).security())
                .extractingByKey("sasl.jaas.config")
                .asString()
                .endsWith("tokenauth=\"true\";");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {LOGIN, "ssl.key.password=hunter2", "ssl.keystore.key=hunter2", "basic.auth.user.info=u:hunter2"})
    void anInlineSecretMakesTheProfileASecretFile(String line) {
        assertThat(problem(SASL + line, "rw-r--r--"))
                .contains("west.properties contains credentials and is readable by all users (mode 644)");
    }

    /** Each line is appended to a valid file, and replaces its key. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sasl.jaas.config=com.example.Login required password=hunter2; | login module is not supported",
                "sasl.jaas.config=com.sun.security.auth.module.JndiLoginModule required a=hunter2; | standard login module",
                "sasl.jaas.config=" + SCRAM + "username=u password=\"a\" hunter2; | not one valid JAAS entry",
                "sasl.jaas.config=" + SCRAM + "username=u password=hunter2 | not one valid JAAS entry",
                "sasl.jaas.config=" + SCRAM + "username=u password=a hunter2=b; | option of the login module",
                "sasl.jaas.config=" + SCRAM + "; " + SCRAM + "password=hunter2; | not one valid JAAS entry",
                "sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true; | useTicketCache=false",
                "sasl.mechanism=GSSAPI | does not match the login module",
                "sasl.username=other | specify different values",
                "sasl.password.file=/etc/password | also contains that secret inline",
                "ssl.endpoint.identification.algorithm= | always verifies broker host names",
                "ssl.truststore.password=hunter2 | has no effect: ssl.truststore.location is not set",
                "ssl.keystore.key=hunter2 | certificate chain",
                "ssl.protocol=SSLv3 | accepted: TLSv1.3",
                "security.protocol=SSL | the inline sasl.password has no effect",
                "security.protocol=SASL_PLAINTEXT | names a TLS listener",
                "security.protocl=SSL | nearest: security.protocol",
                "hunter2/AbC+== | does not start with a valid key",
                "hunter2 | does not start with a valid key",
                "address.map=a:1 ssl.key.password=hunter2 | continues into a line with a secret"
            })
    void nothingThatAffectsSecurityIsIgnoredAndNoSecretIsRepeated(String line, String expected) {
        assertThat(problem(SASL + LOGIN + line, "rw-r-----")).contains(expected);
    }

    @Test
    void plainCredentialsStillNeedTls() {
        assertThat(problem(
                        "bootstrap.servers=a:1\nsecurity.protocol=SASL_PLAINTEXT\n"
                                + LOGIN.replace("SCRAM-SHA-512", "PLAIN"),
                        "rw-r-----"))
                .contains("sends credentials unencrypted");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-8, false"})
    void profilesAndPasswordFilesMayBeSavedOnWindows(String charset, boolean mark) throws Exception {
        ProfileFolder folder = new ProfileFolder(dir);
        String password = folder.secret("password", "");
        Path profile = folder.file("west.properties", "", "rw-r-----");
        save(Path.of(password), "pässword \n\n", charset, mark);
        save(
                profile,
                SASL + "# Zürich\nsasl.mechanism=PLAIN \nsasl.username=u\nsasl.password.file=" + password + "\t\n",
                charset,
                mark);
        assertThat(folder.profiles().of(ProfileFolder.west()).security())
                .extractingByKey("sasl.jaas.config")
                .asString()
                .endsWith("password=\"pässword \";");
    }

    private static void save(Path file, String text, String charset, boolean mark) throws IOException {
        Files.writeString(file, (mark ? "\uFEFF" : "") + text.replace("\n", "\r\n"), Charset.forName(charset));
    }

    @Test
    void anOversizedProfileNamesTheLimit() {
        assertThat(problem("#".repeat(OperatorFiles.MAX_BYTES + 1), "rw-r-----"))
                .contains("limit of 4 MiB");
    }

    @Test
    void theIdleTimeoutReachesAllClientsAndAnUnusableOneIsIgnored() throws Exception {
        SourceProfile profile = read(SASL + LOGIN + "connections.max.idle.ms=45000");
        assertThat(profile.idleTimeout()).hasSeconds(45);
        assertThat(profile.kafkaClient()).containsEntry(ClientKeys.IDLE, 45_000L);
        assertThat(read(SASL + LOGIN + "connections.max.idle.ms=-1").kafkaClient())
                .containsEntry(ClientKeys.IDLE, 120_000L);
        assertThat(new ClientProperties(Map.of(ClientKeys.IDLE, "-1")).ignored())
                .containsExactly(ClientKeys.IDLE);
    }
}
