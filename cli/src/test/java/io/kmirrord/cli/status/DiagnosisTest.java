// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.PartitionProgress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Diagnoses of describe, explain and history, including the claims that they must not make. */
final class DiagnosisTest {
    private static final String PLAN = "run `mirrorctl plan failover west`";
    private static final String SYNCED = "the mirror syncs this group";

    private final FakeCluster cluster = VerbFixture.west();

    private String out(String line) {
        return cluster.run(line.split(" ", -1)).out();
    }

    private void sourceGoesDown() {
        PartitionId id = new PartitionId("west", Samples.id("orders"), 0);
        cluster.progress.put(
                id,
                new PartitionProgress(id, "orders", 0, 0, 10, 10, 10, 95_000, FakeCluster.NOW_MS - 95_000, 0, "", 0));
    }

    private void skip(String subject, int count, Skipped skipped) {
        cluster.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", subject, 1),
                new RecordValue.SyncReport(List.of(skipped), Map.of(skipped.reason(), count), 1_000)));
    }

    private void billingHasOffsets() {
        cluster.groups.put("billing", Set.of(new TopicPartition("orders", 0), new TopicPartition("local", 0)));
    }

    private void coordinatorResponds(boolean done, String message, Map<String, String> details) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome("west", request.requestId()),
                        new RecordValue.Outcome(done, message, 1, FakeCluster.NOW_MS, details)))
                : List.of());
    }

    @Test
    void describeReportsASourceOutageInOneLine() {
        sourceGoesDown();
        for (String subject : List.of("groups", "configs")) {
            skip(subject, 1, new Skipped(subject, "all", "ROUND_FAILED", "timed out"));
        }
        skip("acls", 1, new Skipped("acl", "x", "DENY_EVERYONE", "is never synced"));

        assertThat(out("describe west").lines().findFirst().orElseThrow())
                .contains("no response from the source since 2026-12-01T11:58:25Z");
        assertThat(out("describe west").strip()).endsWith(PLAN + ".");
        assertThat(out("describe west")).contains("DENY_EVERYONE").doesNotContain("ROUND_FAILED");
        assertThat(out("describe west --all")).contains("ROUND_FAILED");
    }

    @Test
    void describeRecognisesAnOutageFromFailuresAloneOnlyIfAllPartitionsFailed() {
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.SOURCE_UNREACHABLE, 1, -1));
        assertThat(out("describe west")).contains("needs attention").doesNotContain(PLAN);

        cluster.state.seed(
                Samples.failed("west", "orders", 0, FailureCode.SOURCE_UNREACHABLE, 1, -1),
                Samples.failed("west", "orders", 1, FailureCode.SOURCE_UNREACHABLE, 1, -1));
        assertThat(out("describe west").lines().findFirst().orElseThrow())
                .contains("cannot reach their source leaders");
        assertThat(out("describe west")).contains(PLAN);
    }

    @Test
    void describeSuggestsNoFailoverWhileTheSourceIsUpOrAfterOne() {
        VerbFixture.caughtUp(cluster);
        assertThat(out("describe west")).contains("is healthy").doesNotContain(PLAN);

        sourceGoesDown();
        VerbFixture.obey(cluster, StateName.STOPPED);
        out("failover west --yes");
        assertThat(out("describe west")).startsWith("mirror west").doesNotContain(PLAN);
    }

    @Test
    void explainRecognisesASyncedGroup() {
        billingHasOffsets();

        assertThat(out("explain billing"))
                .contains("for 1 partition of mirror west (orders-0)", SYNCED, "mirrorctl diff west --only groups")
                .doesNotContain("topic billing");
    }

    @ParameterizedTest
    @CsvSource({
        "config west --set groups.exclude=bill.*, leave the group out",
        "config west --set groups.include=shop, leave the group out",
        "pause west --no-wait, paused or stopped"
    })
    void explainDoesNotCallAGroupSyncedThatIsNot(String command, String reason) {
        billingHasOffsets();
        out(command);

        assertThat(out("explain billing")).contains(reason).doesNotContain(SYNCED);
    }

    @Test
    void explainAdmitsThatTheListOfSkippedGroupsIsASample() {
        billingHasOffsets();
        skip("groups", 30, new Skipped("group", "other", "GROUP_ACTIVE", "has members"));

        assertThat(out("explain billing")).contains("may include it").doesNotContain(SYNCED);
    }

    @Test
    void explainDistinguishesUnreadableOffsetsFromAbsentOnes() {
        cluster.deniedGroups = Set.of("secret");

        assertThat(out("explain secret")).contains("could not be read").doesNotContain("no committed offsets");
        assertThat(out("explain absent")).contains("no committed offsets");
    }

    @ParameterizedTest
    @CsvSource({
        "start west --topics more, LOCAL_RECORDS, KM2026",
        "start west --topics more, OTHER, KM2015",
        "promote west --yes, LAG, KM6001"
    })
    void historyMarksARejectedCommand(String command, String code, String number) throws Exception {
        coordinatorResponds(false, "the reason", Map.of("code", code));
        out(command);

        assertThat(out("history --details").lines().skip(1)).containsExactly("  REJECTED (" + number + "): the reason");
        JsonNode row = new ObjectMapper().readTree(out("history -o json")).at("/operations/0");
        assertThat(row.path("rejected").asBoolean()).isTrue();
        assertThat(row.path("result").asText()).isEqualTo("the reason");
    }

    @Test
    void historyDoesNotCallAPendingRequestRejected() {
        out("start west --topics more --timeout 10ms");

        assertThat(out("history"))
                .contains("NOT COMPLETED: no daemon responded")
                .doesNotContain("REJECTED");
    }

    @Test
    void startPrintsTheResponseOfTheCoordinatorOnce() {
        coordinatorResponds(true, "nothing new matches", Map.of());

        FakeCluster.Run run = cluster.run("start", "west");

        assertThat(run.out() + run.err()).containsOnlyOnce("nothing new matches");
    }
}
