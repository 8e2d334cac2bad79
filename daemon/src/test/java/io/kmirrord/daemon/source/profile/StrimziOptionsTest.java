// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client properties of an application with Strimzi's OAuth library, as a source profile. */
final class StrimziOptionsTest {
    private static final String CREDENTIALS =
            "oauth.token.endpoint.uri=\"https://sso.example.com/token\" oauth.client.id=dr oauth.client.secret=hunter2 ";

    @TempDir
    Path dir;

    private Map<String, Object> read(String options, String permissions) throws ProfileException {
        ProfileFolder folder = new ProfileFolder(dir);
        folder.file("west.properties", """
                bootstrap.servers=a:9093
                security.protocol=SASL_SSL
                sasl.mechanism=OAUTHBEARER
                sasl.login.callback.handler.class=io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler
                sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required %s;
                """.formatted(options), permissions);
        return folder.profiles().of(ProfileFolder.west()).security();
    }

    @Test
    void clientCredentialsAndTheirTruststoreAreTranslated() throws ProfileException {
        Path store = new ProfileFolder(dir).file("sso.p12", "read at the first request", "rw-r-----");
        Map<String, Object> security = read(
                CREDENTIALS
                        + "oauth.scope=kafka oauth.audience=west oauth.sasl.extension.pool=p oauth.ssl.truststore.location=\""
                        + store
                        + "\" oauth.ssl.truststore.password=secret oauth.username.claim=azp oauth.http.retries=\"3\"",
                "rw-r-----");
        assertThat(security)
                .containsEntry(OAuthKeys.URL, "https://sso.example.com/token")
                .containsEntry(OAuthKeys.ID, "dr")
                .containsEntry(OAuthKeys.SECRET, "hunter2")
                .containsEntry(OAuthKeys.SCOPE, "kafka")
                .containsEntry("sasl.login.callback.handler.class", "io.kmirrord.daemon.source.token.EndpointTokens");
        assertThat(String.valueOf(security.get("sasl.jaas.config")))
                .contains("extension_pool=\"p\"", "audience=\"west\"", "ssl.truststore.location=\"" + store)
                .contains("ssl.truststore.type=\"PKCS12\"", "ssl.truststore.password=\"secret\"");
    }

    @Test
    void aTokenFileIsTranslated() throws ProfileException {
        Path token = new ProfileFolder(dir).file("token", "x.y.z", "rw-r-----");
        assertThat(read("oauth.access.token.location=\"" + token + "\"", "rw-r--r--"))
                .containsEntry(OAuthKeys.URL, token.toUri().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oauth.refresh.token=hunter2                    | rw-r----- | sasl.oauthbearer.token.file
            oauth.ssl.truststore.certificates=hunter2      | rw-r----- | token.endpoint.truststore.location
            oauth.ssl.endpoint.identification.algorithm="" | rw-r----- | must be https
            oauth.hunter2=x                                | rw-r----- | oauth.client.secret, oauth.scope
            oauth.scope=kafka                              | rw-r--r-- | readable by all users
            """)
    void aRejectionSaysWhatToUseInsteadAndShowsNoSecret(String option, String permissions, String advice) {
        assertThatThrownBy(() -> read(CREDENTIALS + option, permissions))
                .isInstanceOf(ProfileException.class)
                .hasMessageContaining(advice)
                .hasMessageNotContaining("hunter2");
    }
}
