// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.CliException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class Mm2TextTest {
    private static final String FILE =
            "# west to east\nclusters=a,b\na->b.enabled=true\na.bootstrap.servers=h:1\ntopics=orders\n";

    private static Mm2Migration read(String text) throws IOException {
        return Mm2Migration.read("mm2.properties", text, Optional.empty(), false);
    }

    private static void assertRejected(String text, String... parts) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(CliException.class).hasMessageContainingAll(parts);
    }

    @Test
    void quotesAreReportedWithTheirLine() {
        assertRejected(FILE.replace("a,b", "\"a,b\""), "line 2 (clusters)", "quotes");
        assertRejected(FILE.replace("true", "'true'"), "line 3 (a->b.enabled)", "quotes");
        assertRejected(FILE + "topics=orders, \u201cusers\u201d\n", "line 6 (topics)", "quotes");
        assertRejected("connector.class=\"MirrorSourceConnector\"", "line 1 (connector.class)", "quotes");
    }

    @Test
    void invisibleCharactersAreReportedWithTheirLine() {
        for (String separator : List.of("=\u00a0", " \u00a0= ", "\u00a0=\u00a0", "\u00a0")) {
            for (var key : Map.of("clusters", "line 2", "enabled", "line 3").entrySet()) {
                assertThatThrownBy(() -> read(FILE.replace(key.getKey() + "=", key.getKey() + separator)))
                        .hasMessageContainingAll(key.getValue(), "invisible character");
            }
        }
        assertRejected(FILE.replace("orders", "orders\u200b"), "line 5 (topics)", "invisible character");
    }

    @Test
    void otherCausesOfAMissingFlowAreNamed() {
        assertRejected(FILE.replace("true", "true # on"), "line 3", "other text");
        assertRejected(FILE.replace("true", "yes"), "line 3", "neither true nor false");
        assertRejected(FILE.replace("a,b", "a;b"), "line 3", "not both listed");
    }

    @Test
    void secretsAndUnusedPropertiesMayHaveQuotes() throws IOException {
        String more =
                "a.security.protocol=SSL\na.ssl.truststore.location=/t.p12\na.ssl.truststore.password=\"x\"\nb.client.id=\"c\"\nb->a.enabled=\"false\"\n";
        assertThat(read(FILE + more).mirrors()).isEqualTo(read(FILE).mirrors());
    }
}
