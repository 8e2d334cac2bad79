// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every secret in these files contains {@code Zq9}. */
final class Mm2SecretsTest {
    private static final String DEDICATED =
            "clusters=a,b\na->b.enabled=true\na.bootstrap.servers=h:1\na.security.protocol=SASL_SSL\n";
    private static final String CONNECTOR = """
            connector.class=MirrorSourceConnector
            name=m
            source.cluster.bootstrap.servers=h:1
            source.cluster.security.protocol=SASL_SSL
            """;
    private static final String PEM =
            "-----BEGIN PRIVATE KEY-----\nMIIEZq9ADANBg+/kq\n  metricZq9\n\\nAZq9\nZq9w==\n-----END PRIVATE KEY-----\n";

    @TempDir
    Path dir;

    private Run convert(String text) throws IOException {
        return new FakeCluster()
                .run("migrate-mm2", Files.writeString(dir.resolve("mm2"), text).toString());
    }

    /** {@code SOURCE.} stands for the prefix of the source's client properties. */
    static List<String> misplacedSecrets() {
        String oauth = "SOURCE.sasl.mechanism=OAUTHBEARER\n";
        String plain = "SOURCE.sasl.mechanism=PLAIN\nSOURCE.sasl.jaas.config=x.PlainLoginModule required ";
        return List.of(
                "SOURCE.ssl.keystore.key=" + PEM,
                "SOURCE.ssl.key.password=\nZq9.x\n",
                "SOURCE.ssl.key.password=\nZq9 horse battery\n",
                plain + "username=\"u\" password=\n\"Zq9.x y\";\n",
                plain + "username=u,password=Zq9;\n",
                plain + "username=\"u password=Zq9\";\n",
                "SOURCE.bootstrap.servers=u:Zq9@h:1\n",
                "SOURCE.bootstrap.servers=u:Zq9@${env:HOST}\n",
                oauth + "SOURCE.sasl.oauthbearer.token.endpoint.url=https://u:Zq9@idp.example.com/token\n",
                oauth + "SOURCE.sasl.oauthbearer.token.endpoint.url=https://idp.example.com/t?client_secret=Zq9\n",
                oauth + "SOURCE.sasl.jaas.config=x required clientId=c extension_apiKey=Zq9;\n");
    }

    @ParameterizedTest
    @MethodSource
    void misplacedSecrets(String lines) throws IOException {
        for (String text : List.of(
                DEDICATED + lines.replace("SOURCE.", "a."), CONNECTOR + lines.replace("SOURCE.", "source.cluster."))) {
            Run run = convert(text);
            assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
            assertThat(run.out() + run.err()).doesNotContain("Zq9");
        }
    }

    static List<String> joinedSecrets() {
        return List.of(
                "topics=orders\\\na.ssl.key.password=Zq9\n",
                "clusters=a,b,\\\na.ssl.key.password=Zq9\n",
                "a.sasl.mechanism=PLAIN\\\na.sasl.jaas.config=x required password=Zq9;\n",
                "a.ssl.keystore.location=" + PEM.replace("\n", "\\\n") + "\n");
    }

    @ParameterizedTest
    @MethodSource
    void joinedSecrets(String lines) throws IOException {
        Run run = convert(DEDICATED + lines);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("KM1007", lines.substring(0, lines.indexOf('=')));
        assertThat(run.out() + run.err()).doesNotContain("Zq9");
    }

    @Test
    void aStrayLineIsNamedByItsNumberAndAMisspelledPropertyByItsKey() throws IOException {
        Run run = convert(DEDICATED + "Zq9\ntopics.exlcude=x\ngroups.exlcude=\n");
        assertThat(run.out()).contains("line 5 ", "topics.exlcude", "groups.exlcude");
    }
}
