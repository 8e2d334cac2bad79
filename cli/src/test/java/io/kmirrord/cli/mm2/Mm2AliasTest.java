// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.apply.MirrorDefinition;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aliases that replace the cluster names of the dedicated mode. */
final class Mm2AliasTest {
    private static MirrorDefinition mirror(String lines, boolean keepPrefix) throws IOException {
        String text = "clusters=a,b\na.bootstrap.servers=a:9092\na->b.enabled=true\n" + lines.replace(' ', '\n');
        return Mm2Migration.read("mm2.properties", text, Optional.of("b"), keepPrefix)
                .mirrors()
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source.cluster.alias=dc1",
                "source.cluster.alias=x a.alias=dc1",
                "source.cluster.alias=x a.alias=y a->b.source.cluster.alias=dc1"
            })
    void theMostSpecificAliasIsThePrefix(String lines) throws IOException {
        assertThat(mirror(lines, true).settings()).containsEntry("topic.prefix", "dc1.");
    }

    @Test
    void anEmptyAliasAndSeparatorKeepTheNames() throws IOException {
        assertThat(mirror("source.cluster.alias= replication.policy.separator=", true)
                        .settings())
                .doesNotContainKey("topic.prefix");
    }

    @Test
    void topicsOfTheReverseFlowAreExcludedByItsAliasAndSeparator() throws IOException {
        String reverse = "b->a.enabled=true b->a.source.cluster.alias=dc2 replication.policy.separator=_";
        assertThat(mirror(reverse, false).exclude()).contains("dc2_.*").doesNotContain("b\\..*");
    }
}
