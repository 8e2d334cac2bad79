// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.mirror.StateValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StartCommandTest {
    private final FakeCluster cluster = west();

    /** Simulates a daemon that starts one topic, which then reaches the given state. */
    private void answerWith(String topic, StateName reached) {
        answerWith(topic, reached, Map.of("created", topic));
    }

    private void answerWith(String topic, StateName reached, Map<String, String> details) {
        cluster.topics.put(topic, Samples.facts(topic, 1));
        cluster.state.react(record -> {
            if (!(record.key() instanceof RecordKey.Request request)
                    || !(record.value() instanceof DaemonRequest.StartRequest start)) {
                return List.of();
            }
            var answers = new ArrayList<StateRecord>();
            answers.add(new StateRecord(
                    new RecordKey.MirrorTopic("west", topic, start.generation(), 0, request.requestId()),
                    StateValues.topic(Samples.id(topic), Desired.MIRRORING, false, false, 1)));
            answers.add(
                    Samples.record("west", topic, 0, Samples.recorded(reached, start.generation(), 5, null, 0, -1)));
            answers.add(outcome(request, true, "started 1 topic", details));
            return answers;
        });
    }

    private static StateRecord outcome(
            RecordKey.Request request, boolean done, String message, Map<String, String> details) {
        return new StateRecord(
                new RecordKey.RequestOutcome(request.mirror(), request.requestId()),
                new RecordValue.Outcome(done, message, 1, FakeCluster.NOW_MS, details));
    }

    @Test
    void of501RejectedTopicsOnlyRealOnesAreListed() throws IOException {
        List<String> topics =
                IntStream.range(1_000, 1_501).mapToObj(at -> "t" + at).toList();
        answerWith(
                "invoices",
                StateName.MIRRORING,
                Map.of("refused", NameList.of(topics).stored()));
        Run run = cluster.run("start", "west", "--topics", "invoices,t.*", "-o", "json");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(Json.MAPPER.readTree(run.out()).path("partitions").findValuesAsText("topic"))
                .containsAll(topics.subList(0, 500))
                .contains("invoices")
                .hasSize(501);
        assertThat(run.out()).contains("rejected 501 topics, and named only the first 500");
    }

    @Test
    void startSendsARequestToTheDaemonAndWaitsForItsTopics() {
        answerWith("invoices", StateName.MIRRORING);
        var run = cluster.run("start", "west", "--topics", "invoices", "--exclude", "tmp.*", "--overwrite-local");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("start west: 1 partition is done").contains("created: invoices");
        assertThat(written(cluster, DaemonRequest.StartRequest.class))
                .containsExactly(new DaemonRequest.StartRequest(
                        List.of("invoices"),
                        List.of("tmp.*"),
                        FakeCluster.NOW_MS,
                        true,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        FakeCluster.NOW_MS + 60_000));
        assertThat(cluster.state.written()).contains(new StateRecord(new RecordKey.Request("west", "op-1"), null));
    }

    @ParameterizedTest
    @CsvSource({"earliest, -2", "latest, -1", "2023-11-14T00:00:00+02:00, 1699912800000"})
    void theRequestSpecifiesTheFirstRecordToReplicate(String from, long fromMs) {
        cluster.run("start", "west", "--from", from, "--no-wait");
        assertThat(written(cluster, DaemonRequest.StartRequest.class))
                .extracting(DaemonRequest.StartRequest::fromMs)
                .containsExactly(fromMs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "2023-11-14T00:00:00", "2923-11-14T00:00:00Z", "1699912800000", ""})
    void anInvalidOrFutureTimeIsAnError(String from) {
        var run = cluster.run("start", "west", "--from", from);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("KM1016", "'" + from + "'", "accepted: a past time with a time zone");
        assertThat(cluster.state.written()).isEmpty();
    }

    private static Cuts.Cut cut(long generation, int step, SalvageReason reason, long from, long end) {
        return new Cuts.Cut(
                new EffectId(generation, Samples.EPOCH, step), reason, from, end, end - from, 10 * (end - from));
    }

    private Map<String, String> outcomeOf(String operation) {
        return cluster.state.written().stream()
                .filter(record -> record.key().equals(new RecordKey.OperationOutcome("west", operation)))
                .map(record -> ((RecordValue.Outcome) Objects.requireNonNull(record.value())).details())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theTruncationsOfAStartAreInItsOutcomeAndSummedWithoutTheSalvageInventory() {
        cluster.topics.put("invoices", Samples.facts("invoices", 1, 2));
        cluster.state.react(record -> {
            if (!(record.key() instanceof RecordKey.Request request)
                    || !(record.value() instanceof DaemonRequest.StartRequest start)) {
                return List.of();
            }
            var generation = start.generation();
            var full = cut(generation, 8, SalvageReason.FULL_COPY, 0, 9);
            return List.of(
                    new StateRecord(
                            new RecordKey.MirrorTopic("west", "invoices", generation, 0, request.requestId()),
                            StateValues.topic(Samples.id("invoices"), Desired.MIRRORING, false, false, 1)),
                    Samples.cut(
                            "west",
                            "invoices",
                            0,
                            generation,
                            new Cuts(1, 20, 200, List.of(cut(generation, 8, SalvageReason.PREPARING, 60, 80)))),
                    Samples.cut("west", "invoices", 1, generation, new Cuts(3, 30, 300, List.of(full))),
                    outcome(request, true, "started 1 topic", Map.of()));
        });
        var run = cluster.run("start", "west", "--topics", "invoices");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains(
                        "records cut: 50 (500 bytes, in 4 truncations), salvaged first: `mirrorctl salvage list west`");
        assertThat(outcomeOf("op-1"))
                .isEqualTo(Map.of(
                        "records cut",
                        "50",
                        "bytes cut",
                        "500",
                        "cut.invoices",
                        "0:PREPARING 60..80 20/200,1:2 earlier,1:FULL_COPY 0..9 9/90"));
    }

    @Test
    void aStartThatTruncatedNothingReportsItOnlyInItsOutcome() {
        answerWith("invoices", StateName.MIRRORING);
        var run = cluster.run("start", "west", "--topics", "invoices");
        assertThat(run.out()).doesNotContain("records cut");
        assertThat(outcomeOf("op-1")).isEqualTo(Map.of("records cut", "0", "bytes cut", "0"));
    }

    @Test
    void earlierTruncationsAreNotAttributedToALaterConsent() {
        var early = cut(Samples.GENERATION, 8, SalvageReason.PREPARING, 60, 80);
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.CUT_OVER_LIMIT, 1, -1));
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic desired
                ? List.of(Samples.cut(
                        "west",
                        "users",
                        0,
                        desired.generation(),
                        new Cuts(
                                2,
                                25,
                                250,
                                List.of(early, cut(Samples.GENERATION, 20, SalvageReason.PREPARING, 55, 60)))))
                : List.of());
        var run = cluster.run("start", "west", "--topics", "users", "--confirm-cut");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("records cut: 5 (50 bytes, in 1 truncation)");
        assertThat(outcomeOf("op-1")).containsEntry("cut.users", "0:PREPARING 55..60 5/50");
    }

    @Test
    void aTopicThatDoesNotReachItsDesiredStateIsListed() {
        answerWith("invoices", StateName.PREPARING);
        var run = cluster.run("start", "west", "--topics", "inv.*", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("invoices").contains("PREPARING");
    }

    @Test
    void aTopicThatIsNotCreatedYetIsListedAsSuch() {
        answerWith("invoices", StateName.PREPARING);
        cluster.topics.remove("invoices");
        cluster.state.react(record -> record.value() instanceof DaemonRequest.StartRequest start
                        && record.key() instanceof RecordKey.Request request
                ? List.of(
                        new StateRecord(
                                new RecordKey.MirrorTopic("west", "invoices", start.generation(), 0, "r"),
                                StateValues.topic(null, Desired.MIRRORING, false, false, 1)),
                        outcome(request, true, "started", Map.of()))
                : List.of());
        var run = cluster.run("start", "west", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("not yet created on the destination");
    }

    @Test
    void topicsThatTheDaemonCannotMirrorAreListedBesideThoseThatStart() {
        answerWith("invoices", StateName.MIRRORING, Map.of("refused", "bills", "skipped", ""));
        var run = cluster.run("start", "west", "--topics", ".*");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains("started 1 topic")
                .contains("1 of 2 partitions done")
                .contains("rejected by the coordinator")
                .doesNotContain("skipped");
    }

    @Test
    void aRejectionByTheDaemonIsShownWithItsDetails() {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request && record.value() != null
                ? List.of(outcome(
                        request, false, "node 3 has no bridge", Map.of("missing", "3", "created", "", "skipped", "")))
                : List.of());
        var run = cluster.run("start", "west", "--topics", "invoices", "-o", "json");
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.err())
                .contains("KM2015")
                .contains("node 3 has no bridge")
                .contains("missing: 3")
                .doesNotContain("created:", "skipped:");
        assertThat(run.out()).contains("\"number\" : \"KM2015\"");
        assertThat(written(cluster, RecordValue.Outcome.class)).singleElement().matches(outcome -> !outcome.done());
    }

    @Test
    void withoutAResponseTheErrorNamesTheBrokerWhoseDaemonIsSilent() {
        cluster.state.lead(StatePartitions.of("west"), 3);
        var run = cluster.run("start", "west", "--topics", "invoices", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.err())
                .contains("KM5002")
                .contains("within 50 ms")
                .contains("no heartbeat has been received from the daemon on node 3")
                .contains("2026-12-01T12:01:00Z");
    }

    @Test
    void noWaitLeavesTheRequestForTenMinutes() {
        var run = cluster.run("start", "west", "--no-wait");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("request: op-1");
        assertThat(written(cluster, DaemonRequest.StartRequest.class))
                .singleElement()
                .matches(start -> start.includes().isEmpty() && start.expiresMs() == FakeCluster.NOW_MS + 600_000);
    }

    @Test
    void aConsentRenewsTheDesiredStateOfAFailedTopicThatIsNamed() {
        cluster.state.seed(Samples.failed("west", "users", 0, FailureCode.CUT_OVER_LIMIT, 1, -1));
        VerbFixture.obey(cluster, StateName.MIRRORING);
        refused(cluster, cluster.run("start", "west", "--topics", "users"), CliError.ALREADY_STARTED, "users");
        refused(
                cluster,
                cluster.run("start", "west", "--topics", "users", "--overwrite-local"),
                CliError.ALREADY_STARTED,
                "users");
        var run = cluster.run("start", "west", "--topics", "users", "--confirm-cut");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(written(cluster, DaemonRequest.StartRequest.class)).isEmpty();
        assertThat(written(cluster, RecordValue.MirrorTopic.class))
                .singleElement()
                .matches(desired ->
                        desired.confirmCut() && !desired.overwriteLocal() && desired.desired() == Desired.MIRRORING);
    }

    @Test
    void invalidInputIsReportedWithAnErrorCode() {
        refused(cluster, cluster.run("start", "wset"), CliError.UNKNOWN_MIRROR, "'wset'", "closest match: 'west'");
        refused(cluster, cluster.run("start", "west", "--topics", "orders"), CliError.ALREADY_STARTED, "orders");
        refused(cluster, cluster.run("start", "west", "--topics", "__x"), CliError.RESERVED_TOPIC, "__x");
        cluster.state.seed(Samples.mirror("east"), Samples.desired("east", "bills", Desired.PAUSED));
        refused(
                cluster,
                cluster.run("start", "west", "--topics", "bills"),
                CliError.TOPIC_IN_OTHER_MIRROR,
                "'bills'",
                "'east'",
                "mirrorctl stop east --topics bills");
        refused(cluster, cluster.run("start", "east"), CliError.NO_PATTERNS, "'east'", "--topics");
    }

    @Test
    void aDryRunShowsTheRequestThatWouldBeSent() {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request
                        && record.value() instanceof DaemonRequest.StartPreview
                ? List.of(outcome(request, true, "would start invoices", Map.of("would cut invoices-0", "3 records")))
                : List.of());
        var run = cluster.run("start", "west", "--topics", "inv.*", "--dry-run");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("would request the start of inv.*")
                .contains("would start invoices")
                .contains("would cut invoices-0: 3 records");
        assertThat(written(cluster, DaemonRequest.StartRequest.class)).isEmpty();
        assertThat(cluster.state.view().openRequests("west", FakeCluster.NOW_MS))
                .as("no request remains open")
                .isEmpty();
    }

    @Test
    void aStartThatWouldTruncateDestinationWritesNamesThemAndTheRequiredConsent() {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request
                        && record.value() instanceof DaemonRequest.StartRequest start
                        && start.confirmedLoss() < 3
                ? List.of(outcome(
                        request,
                        false,
                        "give --confirm-loss 3",
                        Map.of("code", "LOCAL_RECORDS", "would cut invoices-0", "3 records")))
                : List.of());
        var run = cluster.run("start", "west", "--topics", "invoices", "--confirm-loss", "2");
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.err())
                .contains(CliError.LOCAL_RECORDS.number())
                .contains("would cut invoices-0: 3 records")
                .contains("--confirm-loss 3");
        assertThat(written(cluster, DaemonRequest.StartRequest.class).get(0).confirmedLoss())
                .isEqualTo(2);
    }
}
