// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutlook;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.PartitionProgress.Confirmation;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands report health or a loss only if they have evidence for it. */
final class EvidenceTest {
    private static final long NOW_MS = FakeCluster.NOW_MS;
    private static final Skipped AUTO_CREATED =
            new Skipped("topic", "t-new", "EXISTS_AT_DESTINATION", "exists on the destination");

    private final FakeCluster cluster = VerbFixture.west();

    @BeforeEach
    void everythingIsCaughtUp() {
        VerbFixture.caughtUp(cluster);
    }

    private String out(String line) {
        return cluster.run(line.split(" ", -1)).out();
    }

    private JsonNode json(String line) throws IOException {
        return new ObjectMapper().readTree(out(line + " -o json"));
    }

    private String headline() {
        return out("describe west").lines().findFirst().orElseThrow();
    }

    private void skip(String subject, int count, Skipped skipped) {
        cluster.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", subject, 1),
                new RecordValue.SyncReport(List.of(skipped), Map.of(skipped.reason(), count), 1_000)));
    }

    private void usersReport(long source, long local, long atMs, Confirmation confirmation) {
        PartitionId id = new PartitionId("west", Samples.id("users"), 0);
        cluster.progress.put(
                id, new PartitionProgress(id, "users", 0, 0, source, local, local, 0, -1, 0, "", atMs, confirmation));
    }

    private void pauseUsers() {
        VerbFixture.obey(cluster, StateName.PAUSED);
        out("pause west --topics users");
        usersReport(100, 100, NOW_MS - 1_000, new Confirmation(1, NOW_MS - 50_000, false));
    }

    private void heartbeatOfNode1(long atMs, long groupsAgeMs) {
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                new RecordValue.Heartbeat(
                        9,
                        "h",
                        "1",
                        true,
                        atMs,
                        "",
                        null,
                        List.of(),
                        Map.of("west", Samples.coordinated(groupsAgeMs)),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1)));
    }

    private static SourceSurvey.Topic surveyed(
            String name, @Nullable Skipped skipped, long destinationEnd, long... ends) {
        List<SourceSurvey.Partition> partitions = Arrays.stream(ends)
                .mapToObj(end -> new SourceSurvey.Partition(0, end, end, destinationEnd))
                .toList();
        return new SourceSurvey.Topic(Samples.id(name), true, partitions, skipped, "");
    }

    private void sourceHas(Map<String, SourceSurvey.Topic> changed) {
        Map<String, SourceSurvey.Topic> topics = new HashMap<>(
                Map.of("orders", surveyed("orders", null, 100, 100, 100), "users", surveyed("users", null, 100, 100)));
        topics.putAll(changed);
        Surveys.answer(cluster, new SourceSurvey(topics, NOW_MS));
    }

    private void assertLoss(String line, String certainty, long offsets) throws IOException {
        JsonNode plan = json(line);
        assertThat(plan.at("/total/certainty").asText()).as(plan.toString()).isEqualTo(certainty);
        assertThat(plan.at("/loss/certainty").asText()).isEqualTo(certainty);
        assertThat(plan.at("/total/records").asLong(-1)).isEqualTo(offsets);
        assertThat(plan.at("/loss/offsets").asLong(-1)).isEqualTo(offsets);
    }

    @Test
    void aMirrorWithCurrentEvidenceIsHealthy() throws IOException {
        assertThat(headline()).startsWith("mirror west is healthy");
        assertThat(json("list").at("/mirrors/0/health").asText()).isEqualTo("HEALTHY");
        assertThat(out("list").strip()).endsWith("MIRRORING 3");
        assertThat(out("lag west")).contains("caught up").doesNotContain("may be higher");
    }

    private void usersLag(boolean yielding) {
        PartitionId id = new PartitionId("west", Samples.id("users"), 0);
        Confirmation confirmation = new Confirmation(1, NOW_MS, true);
        cluster.progress.put(
                id,
                new PartitionProgress(
                        id,
                        "users",
                        0,
                        0,
                        900,
                        100,
                        100,
                        300_000,
                        -1,
                        0,
                        "",
                        NOW_MS,
                        true,
                        Activity.UNKNOWN,
                        yielding,
                        confirmation));
    }

    @Test
    void describeNamesYieldingAsTheCauseOfLagAndItsSetting() throws IOException {
        usersLag(false);
        assertThat(json("describe west").at("/mirrors/0/findings").findValuesAsText("code"))
                .containsExactly("LAGGING");

        usersLag(true);
        JsonNode findings = json("describe west").at("/mirrors/0/findings");
        assertThat(findings.findValuesAsText("code")).containsExactly("LAGGING", "YIELDING");
        assertThat(findings.at("/1/scope")).extracting(JsonNode::asText).containsExactly("users-0");
        assertThat(findings.at("/1/remedy").asText()).contains("fetch.yields.to.clients=false");
        assertThat(out("describe west"))
                .contains(
                        "users  replication is slowed down by yielding",
                        findings.at("/1/remedy").asText());
    }

    @Test
    void aSnapshotIsEvidenceOnlyForItsOwnTime() throws IOException {
        PartitionId users = new PartitionId("west", Samples.id("users"), 0);
        usersReport(100, 100, NOW_MS - 300_000, new Confirmation(1, NOW_MS - 300_000, true));
        cluster.progress.computeIfPresent(users, (id, report) -> report.inSnapshot(Activity.UNKNOWN));
        assertThat(json("list").at("/mirrors/0/health").asText()).isNotEqualTo("HEALTHY");

        usersReport(100, 100, NOW_MS - 9_000, new Confirmation(1, NOW_MS - 9_000, true));
        cluster.progress.computeIfPresent(users, (id, report) -> report.inSnapshot(Activity.UNKNOWN));
        assertThat(json("list").at("/mirrors/0/health").asText()).isEqualTo("HEALTHY");
        assertThat(json("lag west --topics users").at("/total/writtenPerSecond").isNumber())
                .as("a rate that was not measured is not 0")
                .isFalse();
    }

    @Test
    void anEndOffsetThatIsNotConfirmedByTheLeadersDaemonIsNoEvidence() {
        for (Confirmation confirmation : List.of(
                Confirmation.NONE, new Confirmation(1, NOW_MS - 25_000, false), new Confirmation(2, NOW_MS, true))) {
            usersReport(100, 100, NOW_MS - 1_000, confirmation);
            assertThat(headline())
                    .isEqualTo(
                            "the health of mirror west is unknown: 1 of 3 partitions without a recent end offset from the source");
            assertThat(out("lag west --topics users")).contains("may be higher").doesNotContain("caught up");
        }
    }

    @Test
    void aHeartbeatFromTheFutureProvesNothing() {
        heartbeatOfNode1(NOW_MS + 600_000, 0);
        assertThat(headline()).contains("is unknown", "no coordinator");
    }

    @Test
    void aMissingTopicIsReportedEverywhere() throws IOException {
        skip("topics", 1, AUTO_CREATED);
        assertThat(headline()).isEqualTo("mirror west needs attention: 1 topic not available");
        assertThat(json("describe west").at("/mirrors/0/findings/0/code").asText())
                .isEqualTo("TOPIC_MISSING");
        for (String line : List.of("list", "describe west", "lag west", "plan failover west")) {
            assertThat(out(line)).as(line).contains("t-new");
        }
        assertThat(out("describe west --topics orders")).startsWith("mirror west is healthy");
        sourceHas(Map.of("t-new", surveyed("t-new", AUTO_CREATED, -1, 333)));
        assertLoss("plan failover west", "EXACT", 333);
        assertLoss("plan failover west --topics orders", "EXACT", 0);
    }

    @Test
    void listDistinguishesFailedPartitionsFromALostSource() {
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.SOURCE_TOPIC_DELETED, 1, -1));
        assertThat(out("list")).contains("1 of 3 partitions FAILED").doesNotContain("no response from the source");
    }

    @Test
    void staleGroupsAreNotHealthy() {
        heartbeatOfNode1(NOW_MS, 70_000);
        assertThat(headline()).endsWith("needs attention: no successful sync of groups for 70 s");
        heartbeatOfNode1(NOW_MS, 0);
        skip("groups", 600, new Skipped("group", "billing", "UNREADABLE", "cannot be read"));
        assertThat(headline()).endsWith("needs attention: 600 items not synced (UNREADABLE)");
    }

    @Test
    void writesToTheSourceAfterAFailoverAreNotHealthy() {
        VerbFixture.obey(cluster, StateName.STOPPED);
        out("failover west --yes");
        skip("writes", 1, new Skipped("topic", "orders", "WRITTEN_AT_SOURCE", "has newer records"));
        assertThat(headline()).endsWith("needs attention: 1 stopped topic still written on the source");
    }

    @Test
    void thePlanReadsWhatWasWrittenToAPausedTopic() throws IOException {
        pauseUsers();
        sourceHas(Map.of("users", surveyed("users", null, 100, 5_100)));
        assertLoss("plan failover west", "EXACT", 5_000);
        assertLoss("plan promote west", "EXACT", 5_000);
        assertThat(out("plan failover west"))
                .contains("now: 5000 records", "stop them first if possible: users")
                .doesNotContain("at least", " 0 B");
    }

    @Test
    void aPlanOfAPromotionSaysThatItsChecksAreIncomplete() throws IOException {
        String warning = "could not complete the checks of a promotion";
        sourceHas(Map.of());
        assertThat(out("plan promote west")).doesNotContain(warning);

        SourceSurvey survey = new SourceSurvey(Map.of("users", surveyed("users", null, 100, 100)), NOW_MS);
        cluster.state.react(record -> Surveys.response(record, survey, new PromotionOutlook(ObstacleLines.NONE, true)));
        assertThat(out("plan promote west")).contains(warning);
        assertThat(json("plan promote west").path("warnings").toString()).contains(warning);
        assertThat(out("plan failover west")).doesNotContain(warning);
    }

    @Test
    void withoutTheSourceThePlanGivesALowerBoundAndItsTime() throws IOException {
        pauseUsers();
        assertLoss("plan failover west", "AT_LEAST", 0);
        assertThat(out("plan failover west"))
                .contains(
                        "now: unknown; no record was known to be missing",
                        "as of 2026-12-01T11:59:10Z",
                        "write rate on the source is unknown");
    }

    @Test
    void aLowerBoundLeavesOutWhatWasReplicatedSinceTheLastReport() throws IOException {
        usersReport(900, 100, NOW_MS - 1_000, new Confirmation(1, NOW_MS - 1_000, true));
        cluster.ends.put(new TopicPartition("users", 0), 700L);
        assertLoss("plan failover west", "AT_LEAST", 200);
    }

    @Test
    void partitionsThatTheSurveyCannotCompareMakeALowerBound() throws IOException {
        sourceHas(Map.of("users", surveyed("users", null, 100, -1)));
        assertLoss("plan failover west", "AT_LEAST", 0);
        sourceHas(Map.of("users", surveyed("users", null, -1, 150)));
        assertLoss("plan failover west", "AT_LEAST", 50);
        sourceHas(Map.of(
                "users",
                surveyed(
                        "users",
                        new Skipped("topic", "users", SourceSurvey.SOURCE_TOPIC_RECREATED, "recreated"),
                        100,
                        40)));
        assertLoss("plan failover west", "AT_LEAST", 40);
    }

    @Test
    void aNewPartitionOnTheSourceCountsInFull() throws IOException {
        sourceHas(Map.of("users", surveyed("users", null, 100, 100, 7)));
        assertLoss("plan failover west", "EXACT", 7);
    }

    @Test
    void thePlanChecksTheMinimumIsr() {
        cluster.topics.put(
                "users",
                new DestinationTopic(Samples.id("users"), List.of(1), List.of(new DestinationTopic.Replicas(1, 3))));
        assertThat(out("plan failover west"))
                .contains("could not be checked for 1 partition")
                .doesNotContain("enough in-sync");
        cluster.minInSync.put("users", 2);
        assertThat(out("plan failover west")).contains("users  fewer replicas are in sync than min.insync.replicas");
        assertThat(headline()).endsWith("1 of 3 partitions below min.insync.replicas");
        cluster.minInSync.put("users", 1);
        assertThat(out("plan failover west")).contains("enough in-sync replicas");
    }

    @Test
    void anUnknownRecordSizeIsNotZeroBytes() throws IOException {
        usersReport(161_992, 100, NOW_MS - 1_000, new Confirmation(1, NOW_MS - 1_000, true));
        assertThat(json("plan failover west").at("/total/bytes").isMissingNode())
                .isTrue();
        assertThat(out("plan failover west")).contains("161892 records").doesNotContain(" 0 B");
    }

    @Test
    void aSlowProducerIsNamed() {
        usersReport(70, 70, NOW_MS - 121_000, new Confirmation(1, NOW_MS - 121_000, true));
        cluster.earlier.putAll(cluster.progress);
        VerbFixture.caughtUp(cluster);
        assertThat(out("plan failover west")).contains("stop them first if possible: users (<1/s)");
    }

    @Test
    void theLossIsAsOldAsTheSourcesLastConfirmationAndNotAsTheReport() {
        usersReport(70, 70, NOW_MS - 1_000, new Confirmation(1, NOW_MS - 7_000, true));
        assertThat(out("plan failover west --topics users")).contains("known to be missing", "2026-12-01T11:59:53Z");
        usersReport(75, 70, NOW_MS - 1_000, new Confirmation(1, NOW_MS - 7_000, true));
        assertThat(out("plan failover west --topics users")).contains("at least 5 records", "2026-12-01T11:59:53Z");
    }

    @Test
    void aFailoverNeverQueriesTheSourceAndNeverClaimsZeroLoss() {
        Surveys.coordinate(cluster);
        VerbFixture.obey(cluster, StateName.STOPPED);
        assertThat(out("failover west --topics users"))
                .contains("Lost: unknown; no record was known to be missing as of 2026-12-01T11:59:59Z");
        cluster.progress.clear();
        assertThat(out("failover west")).contains("Lost: unknown");
        assertThat(out("history")).contains("loss: unknown", "loss: unknown; no record was known to be missing");
        assertThat(VerbFixture.written(cluster, DaemonRequest.class))
                .hasOnlyElementsOfType(DaemonRequest.WriteCheck.class);
    }

    @Test
    void aSourceThatRespondsToAnotherDaemonIsNotReportedAsLost() {
        assertNotLostWhileAnotherDaemonGetsResponses();
    }

    private void assertNotLostWhileAnotherDaemonGetsResponses() {
        PartitionId id = new PartitionId("west", Samples.id("orders"), 1);
        cluster.progress.put(
                id, new PartitionProgress(id, "orders", 0, 0, 100, 100, 100, 0, NOW_MS - 40_000, 0, "", NOW_MS));
        assertThat(out("list"))
                .contains("the source responds, but not to every daemon")
                .doesNotContain("no response");
        assertThat(out("lag west")).contains("may be higher").doesNotContain("no response");
    }

    @Test
    void aFailoverNamesOnlyTheTopicThatHasNeverCaughtUp() {
        PartitionId id = new PartitionId("west", Samples.id("orders"), 1);
        cluster.progress.put(
                id, new PartitionProgress(id, "orders", 0, 0, 20_000, 1_200, 1_200, -1, -1, 0, "", NOW_MS));
        usersReport(1_300, 1_200, NOW_MS, new Confirmation(1, NOW_MS, true));
        // A state can be older than the report that shows the partition as caught up.
        Memory neverCaughtUp = Memory.beginning(null).withContactMs(-NOW_MS);
        Recorded stopped = Samples.recorded(StateName.STOPPED, Samples.GENERATION, 20, neverCaughtUp, null, 0, -1);
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic
                ? List.of(
                        Samples.record("west", "orders", 0, stopped),
                        Samples.record("west", "orders", 1, stopped),
                        Samples.record("west", "users", 0, stopped))
                : List.of());
        assertThat(out("failover west"))
                .contains("not known to have finished for orders (lacks at least")
                .doesNotContain("users (lacks");
    }

    @Test
    void aPausedMirrorsSourceThatRespondsToAnotherDaemonIsNotReportedAsLost() {
        VerbFixture.obey(cluster, StateName.PAUSED);
        out("pause west");
        assertNotLostWhileAnotherDaemonGetsResponses();
    }
}
