// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Codes need no cluster, and do not hide the topics and groups that have the same name. */
final class ExplainCodeTest {
    private final FakeCluster cluster = VerbFixture.west();

    private Run withoutCluster(String line) {
        return cluster.runIn(Map.of(), line.split(" ", -1));
    }

    @Test
    void eachKindOfCodeIsExplainedWithoutACluster() throws IOException {
        StringBuilder shown = new StringBuilder();
        for (String code :
                List.of("km1005", "Disk_Low", "GROUP_ACTIVE", "NO_PATTERN", "held", "denied", "auto-create")) {
            Run run = withoutCluster("explain " + code);
            assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
            assertThat(run.err()).isEmpty();
            shown.append("$ mirrorctl explain %s\n%s\n".formatted(code, run.out()));
        }
        Golden.check("explain-codes.txt", shown.toString());
        assertThat(cluster.openings()).isZero();
    }

    @Test
    void aDocumentHasEveryMeaningOfACode() throws IOException {
        JsonNode report = new ObjectMapper()
                .readTree(withoutCluster("explain disk_low -o json").out());

        assertThat(report.path("codes").findValuesAsText("kind")).containsExactly("FINDING", "FAILURE");
        assertThat(report.at("/codes/0/facts/alerts/0").asText()).isEqualTo("KmirrordDiskLow");
        assertThat(report.at("/codes/1/facts/retriedAutomatically").booleanValue())
                .isTrue();
        assertThat(report.at("/notes/0").asText()).contains("for a standby");
        assertThat(withoutCluster("-o yaml explain KM1005").out()).contains("exitCode: 2", "whatToDo: ");
    }

    @Test
    void anUnknownCodeGetsTheNearestOnes() throws IOException {
        Run run = withoutCluster("explain DISK_LO -o json");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(new ObjectMapper().readTree(run.out()).at("/error/whatToDo").asText())
                .contains("'DISK_LO' is not a code; the nearest codes are DISK_LOW, ", "--cluster");
        assertThat(cluster.run("explain", "DISK_LO").out()).contains("the nearest codes are DISK_LOW, ");
        assertThat(cluster.run("explain", "nothing").out()).doesNotContain("nearest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KM2001", "SOURCE_UNREACHABLE", "GAP"})
    void aCodeInCapitalsDoesNotWaitForTheSpecifiedCluster(String code) {
        Run run = cluster.run("explain", code);

        assertThat(run.out()).startsWith(code + " is ");
        assertThat(cluster.openings()).isZero();
    }

    @Test
    void aMirrorTopicOutranksTheCodeOfItsName() {
        assertThat(withoutCluster("explain users").out()).startsWith("users is an item of the readiness report");
        assertThat(cluster.run("explain", "users").out()).contains("MIRRORING").doesNotContain("readiness report");
    }

    @Test
    void aNameThatNoMirrorHasIsExplainedBothWays() {
        assertThat(cluster.run("explain", "quotas").out())
                .containsSubsequence("topic quotas", "quotas is an item of the readiness report");
    }

    @Test
    void anUnreadableClusterFailsTheCommandButTheCodeIsExplained() {
        cluster.failOpening(() -> CliError.NOT_AUTHORIZED.with("User:ada needs READ on topic __mirror_state"));

        Run run = cluster.run("explain", "quotas");

        assertThat(run.exitCode()).isEqualTo(ExitCode.PERMISSION);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("quotas is an item of the readiness report", "User:ada needs READ");
    }
}
