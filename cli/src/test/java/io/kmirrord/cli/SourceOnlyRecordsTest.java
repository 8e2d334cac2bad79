// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.StateName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reports of a mirror whose coordinator has counted older records that only the source has. */
final class SourceOnlyRecordsTest {
    private static final String COUNT = "has 1000 older offsets";

    private final FakeCluster cluster = VerbFixture.west();

    private JsonNode json(String line) throws IOException {
        return Json.MAPPER.readTree(
                cluster.run((line + " -o json").split(" ", -1)).out());
    }

    @ParameterizedTest
    @CsvSource({"HISTORY_DELETED, WARNING", "OLDER_ON_SOURCE, HEALTHY"})
    void eachReportCountsThemAndOnlyAnUnintendedLossIsAFinding(String reason, String health) throws IOException {
        VerbFixture.caughtUp(cluster);
        cluster.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", "logs", 1),
                new RecordValue.SyncReport(
                        List.of(new Skipped("topic", "orders", reason, COUNT)), Map.of(reason, 1), 1)));

        JsonNode described = json("describe west").at("/mirrors/0");
        assertThat(described.path("health").asText()).isEqualTo(health);
        assertThat(described.path("notSynced").findValuesAsText("text")).containsExactly(COUNT);
        assertThat(json("plan failover west").path("warnings"))
                .extracting(JsonNode::asText)
                .contains("topic orders " + COUNT);
        VerbFixture.obey(cluster, StateName.STOPPED);
        assertThat(json("failover west --yes").at("/details/topic orders").asText())
                .isEqualTo(COUNT);
    }
}
