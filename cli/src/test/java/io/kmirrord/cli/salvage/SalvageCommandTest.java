// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.testkit.junit.Golden;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SalvageCommandTest {
    private static final long DAY_MS = 86_400_000;

    private final FakeCluster cluster = west();

    @BeforeEach
    void save() {
        cluster.state.seed(
                Samples.salvage("west", "orders", 0, 1, 1, 40 * DAY_MS),
                Samples.salvage("west", "orders", 1, 2, 2, 31 * DAY_MS),
                Samples.salvage("west", "users", 0, 3, 1, DAY_MS),
                Samples.salvage("gone", "old", 0, 1, 3, 90 * DAY_MS));
    }

    @Test
    void aReplayNamesTheHostsThatRemainUntilTheyHaveRun() {
        String id = "orders-1/17-7-2";
        Run run = cluster.run("salvage", "replay", "west", id);
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("run the same command on host-2");

        cluster.state.seed(
                new StateRecord(
                        new RecordKey.Operation("west", "other"),
                        new RecordValue.Operation("salvage replay", List.of("orders"), "ada", "host-2", "1", 1)),
                new StateRecord(
                        new RecordKey.OperationOutcome("west", "other"),
                        new RecordValue.Outcome(false, "", -1, 1, Map.of(id, "18 records"))));
        assertThat(cluster.run("salvage", "replay", "west", id).exitCode()).isZero();
        assertThat(cluster.run("salvage", "replay", "west", id, "--to-original").exitCode())
                .isEqualTo(ExitCode.PARTIAL);
        assertThat(cluster.run("salvage", "replay", "west").err()).contains("--peer is missing");
        assertThat(cluster.run("salvage", "replay", "west", "--peer", "east", "--topics", "ordres")
                        .err())
                .contains(CliError.NO_TOPIC_MATCHES.number(), "ordres");
    }

    /** Simulates daemons that delete the requested salvages, except for the stuck ones. */
    private void obey(Set<Integer> nodes, Set<String> stuck) {
        cluster.state.react(record -> {
            if (!(record.value() instanceof DaemonRequest.SalvagePruneRequest asked)
                    || !nodes.contains(asked.nodeId())) {
                return List.of();
            }
            var key = (RecordKey.Request) record.key();
            var answers = new ArrayList<StateRecord>();
            var details = new TreeMap<String, String>();
            for (var id : asked.salvageIds()) {
                if (stuck.contains(id)) {
                    details.put(id, "cannot delete it: read-only file system");
                } else {
                    answers.add(new StateRecord(new RecordKey.Salvage(key.mirror(), id), null));
                }
            }
            var done = details.isEmpty();
            details.put("bytes", "99");
            answers.add(new StateRecord(
                    new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                    new RecordValue.Outcome(done, "said", asked.nodeId(), FakeCluster.NOW_MS, details)));
            return answers;
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "salvage list",
                "salvage list west -o json",
                "salvage list gone",
                "salvage list west --topics orders",
                "salvage list west --topics nothing.*",
                "salvage show west orders-1/17-7-2",
                "salvage show west orders-1/17-7-2 -o json",
                "salvage prune west --older-than 30d --dry-run"
            })
    void outputMatchesTheExpectedText(String command) throws Exception {
        var run = cluster.run(command.split(" ", -1));
        assertThat(run.err()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        Golden.check("verb-" + command.replaceAll("[^a-z0-9]+", "-") + ".txt", run.out());
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void unknownNamesAreRejected() {
        refused(cluster, cluster.run("salvage", "list", "wets"), CliError.UNKNOWN_MIRROR, "'wets'", "west");
        refused(cluster, cluster.run("salvage", "show", "west", "x-0/1"), CliError.UNKNOWN_SALVAGE, "'x-0/1'");
        refused(cluster, cluster.run("salvage", "prune", "west", "x-0/1"), CliError.UNKNOWN_SALVAGE, "'x-0/1'");
        refused(cluster, cluster.run("salvage", "prune", "west"), CliError.NOTHING_TO_PRUNE, "'west'");
        refused(
                cluster,
                cluster.run("salvage", "prune", "west", "x-0/1", "--older-than", "30d"),
                CliError.CONTRADICTION,
                "--older-than");
        refused(cluster, cluster.run("salvage", "prune", "west", "--older-than", "30"), CliError.BAD_DURATION, "'30'");
    }

    @Test
    void aMirrorWithoutSalvagesHasNone() {
        cluster.state.seed(Samples.mirror("east"));
        assertThat(cluster.run("salvage", "list", "east").out()).isEqualToIgnoringNewLines("no salvages");
        var run = cluster.run("salvage", "prune", "west", "--older-than", "900d");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("nothing to do");
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void eachNodeGetsARequestForItsOwnSalvagesAndTheRequestsAreRemoved() {
        obey(Set.of(1, 2), Set.of());
        var run = cluster.run("salvage", "prune", "west", "--older-than", "30d");
        assertThat(run.exitCode()).as(run.err() + run.out()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).contains("2 salvages, DELETED 2");
        assertThat(written(cluster, DaemonRequest.SalvagePruneRequest.class))
                .extracting(DaemonRequest.SalvagePruneRequest::nodeId, DaemonRequest.SalvagePruneRequest::salvageIds)
                .containsExactly(tuple(1, List.of("orders-0/17-7-1")), tuple(2, List.of("orders-1/17-7-2")));
        assertThat(cluster.state.view().openRequests(DaemonRequest.SalvagePruneRequest.class, 1, 0))
                .isEmpty();
        assertThat(cluster.state.view().records())
                .noneMatch(record -> record.value() instanceof DaemonRequest.SalvagePruneRequest);
        assertThat(written(cluster, RecordValue.Operation.class))
                .singleElement()
                .satisfies(operation -> {
                    assertThat(operation.verb()).isEqualTo("salvage prune");
                    assertThat(operation.topics()).containsExactly("orders");
                });
        assertThat(written(cluster, RecordValue.Outcome.class)).singleElement().matches(RecordValue.Outcome::done);
        assertThat(cluster.run("salvage", "list", "west").out())
                .contains("users-0/17-7-3")
                .doesNotContain("orders");
    }

    @Test
    void salvagesOfADeletedMirrorAreDeletedToo() {
        obey(Set.of(3), Set.of());
        assertThat(cluster.run("salvage", "prune", "gone", "old-0/17-7-1").exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(cluster.run("salvage", "list", "gone").err()).contains("KM2001");
    }

    @Test
    void aPartialResultIsReportedWithTheListAndTheReasons() throws Exception {
        obey(Set.of(1), Set.of("orders-0/17-7-1"));
        var run = cluster.run(
                "salvage",
                "prune",
                "west",
                "orders-0/17-7-1",
                "orders-1/17-7-2",
                "users-0/17-7-3",
                "--timeout",
                "200ms",
                "-o",
                "json");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        var rows = new ObjectMapper().readTree(run.out()).path("salvages");
        var results = new TreeMap<String, String>();
        rows.forEach(
                row -> results.put(row.path("id").asText(), row.path("result").asText()));
        assertThat(results)
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "orders-0/17-7-1", "FAILED", "orders-1/17-7-2", "NO_ANSWER", "users-0/17-7-3", "DELETED"));
        assertThat(rows.get(0).path("reason").asText()).contains("read-only file system");
        assertThat(cluster.state.view().openRequests(DaemonRequest.SalvagePruneRequest.class, 2, FakeCluster.NOW_MS))
                .as("the request remains open for the unresponsive daemon")
                .hasSize(1);
    }

    @Test
    void noResponseIsATimeoutAndNoWaitOnlySendsTheRequests() {
        var run = cluster.run("salvage", "prune", "west", "orders-1/17-7-2", "--timeout", "100ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.out()).contains("NO_ANSWER").contains("the request is pending until 2026-12-01T12:01:00Z");
        var asked = cluster.run("salvage", "prune", "west", "orders-1/17-7-2", "--no-wait");
        assertThat(asked.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(asked.out()).contains("ASKED 1");
        assertThat(cluster.state
                        .view()
                        .openRequests(DaemonRequest.SalvagePruneRequest.class, 2, FakeCluster.NOW_MS + 599_999))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureThatTheOutcomeDoesNotNameIsNotDeleted(boolean shortened) {
        Map<String, String> details = shortened
                ? Map.of("orders-0/17-7-1", "read-only", "users-0/17-7-3", "x".repeat(RecordSize.MAX_BYTES))
                : Map.of();
        cluster.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(RecordSize.fitted(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(false, "deleted 0 of 2 salvages", 1, FakeCluster.NOW_MS, details))))
                : List.of());
        assertThat(cluster.run("salvage", "prune", "west", "orders-0/17-7-1", "users-0/17-7-3"))
                .satisfies(run -> {
                    assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
                    assertThat(run.out())
                            .contains(shortened ? "FAILED 1, NO_ANSWER 1" : "FAILED 2")
                            .doesNotContain("DELETED");
                });
    }

    /** Saves 18 records from offsets 60 to 79, 40 days ago. */
    private String saved(String topic, long generation, SalvageReason reason, SalvageOrigin origin) {
        String id = topic + "-0/" + generation + "-7-1";
        cluster.state.seed(new StateRecord(
                new RecordKey.Salvage("west", id),
                new RecordValue.Salvage(
                        topic,
                        Samples.id(topic),
                        0,
                        generation,
                        7,
                        reason,
                        null,
                        60,
                        80,
                        2,
                        18,
                        99,
                        1,
                        1,
                        "host-1",
                        "/salvage/" + id + ".log",
                        FakeCluster.NOW_MS - 40 * DAY_MS,
                        origin)));
        return id;
    }

    private void recorded(String verb, long atMs, String summary, Map<String, String> details) {
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.Operation("west", "at" + atMs),
                        new RecordValue.Operation(verb, List.of("orders"), "ada", "host-1", "1", atMs)),
                new StateRecord(
                        new RecordKey.OperationOutcome("west", "at" + atMs),
                        new RecordValue.Outcome(true, summary, -1, atMs, details)));
    }

    private static SalvageOrigin origin(String command, long lmo) {
        return new SalvageOrigin(command, lmo, 7, 1 << 20);
    }

    @Test
    void aFailbacksSalvageIsShownAndKeptUntilItIsReplayed() {
        String lost = saved("orders", 20, SalvageReason.PREPARING, origin(SalvageOrigin.FAILBACK, 60));
        String whole = saved("users", 20, SalvageReason.FULL_COPY, origin(SalvageOrigin.FAILBACK, 77));
        String nothingLost = saved("users", 21, SalvageReason.FULL_COPY, origin(SalvageOrigin.FAILBACK, 80));
        String drill = saved("orders", 30, SalvageReason.PREPARING, origin(SalvageOrigin.END_DRILL, 60));
        assertThat(cluster.run("salvage", "list", "west").out())
                .containsPattern(lost + " +FAILBACK .* 18\\R")
                .containsPattern(whole + " +FULL_COPY .* 3\\R")
                .containsPattern(drill + " +DRILL .* -\\R")
                .contains("up to 21 records in 2 salvages", "salvage replay west " + lost + " " + whole + " --peer ")
                .doesNotContain("PREPARING");
        assertThat(cluster.run("salvage", "list", "west", "-o", "json").out()).contains("\"PREPARING\"");

        obey(Set.of(1, 2), Set.of());
        Run pruned = cluster.run("salvage", "prune", "west", "--older-than", "30d");
        assertThat(pruned.exitCode()).isZero();
        assertThat(pruned.out()).contains("skipped " + lost + ", " + whole);
        assertThat(cluster.run("salvage", "list", "west").out())
                .contains(lost, whole, nothingLost)
                .doesNotContain(drill);

        recorded("salvage replay --to-original", 40, "", Map.of(lost, "18 records"));
        assertThat(cluster.run("salvage", "prune", "west", "--older-than", "30d")
                        .out())
                .containsPattern(lost + " .*DELETED")
                .contains("skipped " + whole);
        assertThat(cluster.run("salvage", "prune", "west", whole).out())
                .contains("DELETED")
                .doesNotContain("skipped");
    }

    private String pruned() {
        return cluster.run("salvage", "prune", "west", "--older-than", "30d", "--dry-run")
                .out();
    }

    @ParameterizedTest
    @CsvSource({
        "REWIND, failover, 60, 18",
        "REWIND, failover --drill, 60, 18",
        "ULE_RECOVERY, '', -1, 18",
        "PREPARING, start, 60, 18",
        "PREPARING, '', -1, 18",
        "PREPARING, end-drill, 60, 0",
        "PREPARING, end-drill, 65, 5",
        "FULL_COPY, start, 70, 10",
        "FULL_COPY, start, -1, 18",
        "FULL_COPY, end-drill, 60, 0",
        "FULL_COPY, '', 75, 5"
    })
    void onlyItsIdDeletesASalvageThatMayBeTheOnlyCopy(SalvageReason reason, String command, long lmo, int replayable) {
        String id = saved("orders", 5, reason, origin(command, lmo));

        assertThat(cluster.run("salvage", "show", "west", id).out())
                .containsPattern("replayable +" + replayable + "\\R");
        assertThat(pruned())
                .containsPattern(
                        replayable == 0 ? id + " .*WOULD_DELETE" : "skipped " + id + ": .*salvage replay west");
        assertThat(cluster.run("salvage", "prune", "west", id, "--dry-run").out())
                .contains("WOULD_DELETE");
    }

    @Test
    void anEntryOfAnEarlierReleaseCountsOnlyIfItsRunDeliveredEveryRecord() {
        String id = saved("orders", 20, SalvageReason.PREPARING, origin(SalvageOrigin.FAILBACK, 60));
        recorded("salvage replay --to-original", 40, "", Map.of(id, "5 records"));
        assertThat(pruned()).containsPattern("skipped " + id + ": .* --to-original`");
        recorded("salvage replay", 41, "", Map.of(id, "5 records", "part of " + id, "18 records"));
        assertThat(pruned()).contains("skipped " + id).doesNotContain("--to-original");
        assertThat(cluster.run("salvage", "replay", "west", id).out()).contains("run the same command on host-1");

        recorded("salvage replay", 42, "", Map.of(id, "7 records; complete"));
        assertThat(pruned()).containsPattern(id + " .*WOULD_DELETE");
    }

    @Test
    void recordsThatAReplayLeavesOutAreKept() {
        String torn = saved("orders", 20, SalvageReason.REWIND, origin(SalvageOrigin.FAILOVER, 60));
        String whole = saved("users", 21, SalvageReason.FULL_COPY, SalvageOrigin.NONE);
        recorded("salvage replay", 40, "", Map.of(torn, "5 records; complete; 2 withheld"));

        assertThat(pruned())
                .contains("skipped " + torn + ", " + whole, "salvage export west " + torn)
                .doesNotContain("salvage replay");
    }

    @ParameterizedTest
    @CsvSource({
        "failback, 80,",
        "'', 80,",
        "end-drill, 70,",
        "failback, 77, 3 records",
        "failback, 77, 3 records; complete; 15 withheld"
    })
    void aWholeLogIsKeptUntilItsRecordsBeforeLmoAreAccountedFor(String command, long lmo, @Nullable String replay) {
        String id = saved("users", 21, SalvageReason.FULL_COPY, origin(command, lmo));
        if (replay != null) {
            recorded("salvage replay", 40, "", Map.of(id, replay));
        }
        assertThat(pruned()).contains("skipped " + id, "salvage export west " + id);

        recorded("salvage replay", 41, "", Map.of(id, "0 records; complete"));
        assertThat(pruned()).containsPattern(id + " .*WOULD_DELETE");
    }

    @Test
    void aRewindIsSelectedWithoutThePeerUnlessItIsADrills() {
        cluster.state.seed(Samples.desired("west", "orders", Desired.STOPPED));
        String id = saved("orders", Samples.GENERATION, SalvageReason.REWIND, origin(SalvageOrigin.FAILOVER, 60));
        assertThat(cluster.run("salvage", "list", "west").out()).contains("`mirrorctl salvage replay west` on host-1");
        assertThat(cluster.run("salvage", "replay", "west").out()).containsPattern(id + " +ELSEWHERE");

        RecordKey.Drill drill = new RecordKey.Drill("west", "orders");
        cluster.state.seed(new StateRecord(drill, new RecordValue.Drill(Samples.GENERATION, List.of(), 1)));
        assertThat(pruned()).containsPattern(id + " .*WOULD_DELETE");
        saved("orders", Samples.GENERATION, SalvageReason.REWIND, origin(SalvageOrigin.DRILL, 60));
        cluster.state.seed(new StateRecord(drill, null));
        assertThat(pruned()).as("a real failover has taken the drill over").contains("skipped " + id);
    }

    @Test
    void aDrillThatAFailoverTookOverStaysProtectedAfterTheTopicHasStartedAgain() {
        cluster.state.seed(Samples.desired("west", "orders", Desired.MIRRORING));
        String id = saved("orders", 5, SalvageReason.REWIND, origin(SalvageOrigin.DRILL, 60));

        assertThat(pruned()).contains("skipped " + id);
    }

    @Test
    void theEndOfADrillIdentifiesItsRewind() {
        String id = saved("orders", 5, SalvageReason.REWIND, origin(SalvageOrigin.FAILOVER, 60));
        saved("orders", 6, SalvageReason.PREPARING, origin(SalvageOrigin.END_DRILL, 60));

        assertThat(pruned()).containsPattern(id + " .*WOULD_DELETE");
    }

    @Test
    void theHistoryIdentifiesTheFailbacksOfEarlierReleases() {
        String earlier = saved("orders", 20, SalvageReason.PREPARING, SalvageOrigin.NONE);
        String last = saved("orders", 30, SalvageReason.PREPARING, SalvageOrigin.NONE);
        String drill = saved("orders", 25, SalvageReason.PREPARING, SalvageOrigin.NONE);
        recorded("start", 20, "failback west: done", Map.of());
        recorded("start", 25, "end-drill west: done", Map.of());
        recorded("start", 30, "failback west: done", Map.of());
        assertThat(cluster.run("salvage", "prune", "west", "--older-than", "30d", "--dry-run")
                        .out())
                .containsPattern("skipped " + last + ": .*`mirrorctl salvage replay west --peer ")
                .containsPattern("skipped " + earlier + ": .*`mirrorctl salvage replay west " + earlier + " --peer ")
                .containsPattern(drill + " .*WOULD_DELETE");
    }
}
