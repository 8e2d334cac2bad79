// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.server.http.ApiRequest;
import io.kmirrord.cli.server.http.HttpListener;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AdminApiTest extends ApiFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        400 | admin | POST mirrors/west/failover
        400 | admin | DELETE mirrors/west {'yes':false}
        400 | admin | POST mirrors/west/failover {'yes':'true'}
        400 | admin | POST mirrors/west/failover {'yes':true,'topic':['orders']}
        400 | admin | POST mirrors/west/failover {'yes':true,'topics':[]}
        400 | admin | POST mirrors/west/failover {'yes':true,'topics':null}
        400 | admin | POST mirrors/west/failover {'yes':true,'exclude':['orders']}
        400 | admin | POST mirrors/west/failover {'yes':true,'offsetGap':5}
        400 | admin | POST mirrors/west/failover?dryRun=true {'yes':true}
        400 | admin | POST mirrors/west/pause {'dryRun':true,'dryRun':false}
        400 | admin | POST mirrors/west/pause {} {}
        400 | admin | POST mirrors/west/pause {'timeout':'2h'}
        400 | admin | GET mirrors/west/history?last=-1
        400 | admin | PUT mirrors/new {'config':'mirror.properties'}
        403 | owner | PATCH mirrors/west {'set':{'source.profile':'north'}}
        403 | owner | PATCH mirrors/west {'unset':['groups.exclude']}
        403 | owner | PATCH mirrors/west {'removeExclude':['bids']}
        403 | owner | POST mirrors/west/start
        403 | owner | POST mirrors/west/start {'topics':['other']}
        403 | owner | POST mirrors/west/start {'topics':['salaries']}
        403 | owner | POST mirrors/west/start {'topics':['orders'],'confirmLoss':9}
        403 | owner | PATCH mirrors/west {'set':{'unmarked.topics':'bids'},'dryRun':true}
        403 | owner | GET mirrors/west/lag?topics=b.*
        403 | partial | POST mirrors/west/pause
        403 | partial | POST mirrors/west/pause {'topics':['salaries']}
        403 | partial | POST mirrors/west/pause {'topics':['absent']}
        400 | owner | POST mirrors/west/end-drill
        400 | admin | POST mirrors/west/verify {'rate':1}
        400 | partial | POST mirrors/west/verify {'stop':true,'topics':['orders']}
        403 | owner | POST mirrors/west/verify {'rate':1000000000}
        403 | owner | POST mirrors/west/end-drill {'yes':true,'confirmConsumers':true}
        403 | partial | POST mirrors/west/end-drill {'yes':true}
        403 | partial | POST mirrors/west/check
        404 | owner | POST mirrors/merger/pause
        """)
    void aRejectedRequestWritesNothing(int status, String user, String request) {
        Reply reply = send(user, request);
        assertThat(reply.status()).as(reply.text()).isEqualTo(status);
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void aHiddenMirrorLooksLikeAMissingOne() {
        assertThat(send("owner", "GET mirrors/merge").text())
                .isEqualTo(send("owner", "GET mirrors/merger").text().replace("merger", "merge"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET mirrors",
                "GET mirrors/west",
                "GET mirrors/west/lag",
                "GET mirrors/west/history",
                "GET mirrors/west/verify",
                "GET mirrors/west/plans/failover",
                "GET mirrors/west/plans/promote",
                "POST mirrors/west/failover {'yes':true,'topics':['orders'],'timeout':'1s'}"
            })
    void hiddenNamesAppearNowhere(String request) {
        List<Skipped> skipped = List.of(
                new Skipped("topic", "bids", "IN_ANOTHER_MIRROR", "topic 'bids' belongs to mirror 'merger'"),
                new Skipped("group", "auditors", "REFUSED", "auditors read bids"),
                new Skipped("topic", "orders", "STREAMS_TOPICS_MISSING", "auditors lack a topic"));
        cluster.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", "groups", 1),
                new RecordValue.SyncReport(
                        skipped, Map.of("IN_ANOTHER_MIRROR", 1, "REFUSED", 1, "STREAMS_TOPICS_MISSING", 1), nowMs)));
        run("admin", "POST mirrors/west/pause", "pause");
        assertThat(send("admin", "GET mirrors/west").text()).contains("bids", "merger", "auditors", "salaries");

        Reply reply = run("partial", request, "key");

        assertThat(reply.status()).as(reply.text()).isLessThan(300);
        assertThat(reply.text()).contains("orders").doesNotContain("bids", "merger", "auditors", "salaries");
    }

    @Test
    void anOwnerReadsTheSentencesAboutItsTopicsButNotThoseAboutOtherMirrors() {
        assertThat(send("owner", "POST mirrors/west/pause {'dryRun':true}").text())
                .contains("pause orders")
                .doesNotContain(Disclosure.WITHHELD);
        cluster.state.seed(Samples.desired("merger", "orders", Desired.MIRRORING));
        assertThat(run("owner", "POST mirrors/west/start {'topics':['orders']}", "key")
                        .text())
                .contains("KM2003")
                .doesNotContain("merger");
    }

    @Test
    void aRepeatedRequestDoesNotUndoALaterOne() {
        Reply paused = run("owner", "POST mirrors/west/pause", "first");
        assertThat(desired("orders")).isEqualTo(Desired.PAUSED);
        run("owner", "POST mirrors/west/resume", "second");
        restart();

        assertThat(run("owner", "POST mirrors/west/pause {}", "first").text())
                .contains("SUCCEEDED")
                .isEqualTo(paused.text());
        assertThat(send("owner", "POST mirrors/west/pause", "second").status()).isEqualTo(422);
        assertThat(send("owner", "POST mirrors/west/pause", "").status()).isEqualTo(400);
        assertThat(desired("orders")).isEqualTo(Desired.MIRRORING);
        assertThat(send("owner", "GET mirrors/west/history").body().findValuesAsText("by"))
                .containsExactly("User:owner@192.0.2.1", "User:owner@192.0.2.1");
        assertThat(send(
                                "partial",
                                "GET mirrors/west/operations/"
                                        + paused.body().path("id").asText())
                        .status())
                .isEqualTo(404);
    }

    @Test
    void anOperationWhoseResultWasNotStoredIsNotRunAgain() {
        cluster.state.lose(record -> record.value() instanceof RecordValue.Outcome outcome && outcome.done());
        run("owner", "POST mirrors/west/pause", "first");
        assertThat(cluster.run("resume", "west").exitCode()).isZero();
        restart();
        nowMs = FakeCluster.NOW_MS + Receipt.LEASE.toMillis();

        assertThat(run("owner", "POST mirrors/west/pause", "first").text()).contains("UNKNOWN", "KM5010");
        assertThat(desired("orders")).isEqualTo(Desired.MIRRORING);
    }

    @Test
    void nothingRunsWithoutAStoredReceipt() {
        cluster.state.lose(record -> record.key() instanceof RecordKey.Operation);
        for (int attempt = 0; attempt < 6; attempt++) {
            assertThat(send("owner", "POST mirrors/west/pause", "key").status()).isEqualTo(503);
        }
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void aLargeResultIsStoredWithItsFailures() {
        List<PartitionResult> partitions = IntStream.range(0, 10_000)
                .mapToObj(number -> new PartitionResult(
                        "orders", number, "STOPPED", number == 9_999 ? GoalStatus.FAILED : GoalStatus.YES, "", ""))
                .toList();
        OperationReport ended = new OperationReport(
                        "id",
                        "url",
                        "west",
                        "stop",
                        "User:ü",
                        "now",
                        OperationReport.State.RUNNING,
                        null,
                        null,
                        null,
                        false)
                .ended(new ChangeReport(
                        "stop",
                        "west",
                        ChangeReport.Phase.ENDED,
                        List.of(),
                        partitions,
                        List.of("word ".repeat(9_000)),
                        Map.of()));
        cluster.state.seed(StateCodec.checked(
                new Receipt("f", false, ended, 0).record(new Stamp("id", nowMs, new Operator("a", "b", "c")), false)));

        Reply stored = send("admin", "GET mirrors/west/operations/id");

        assertThat(stored.text())
                .hasSizeLessThan(8_192)
                .contains("\"truncated\":true", "\"partition\":9999", "\"exitCode\":7");
    }

    @Test
    void failedAuthenticationsAreThrottledForSeconds() {
        assertThat(IntStream.range(0, 6)
                        .map(attempt -> send("unknown", "GET mirrors").status()))
                .containsExactly(401, 401, 401, 401, 401, 429);
        assertThat(send("owner", "GET mirrors").status()).isEqualTo(200);
        nowMs = FakeCluster.NOW_MS + 5_000;
        assertThat(send("unknown", "GET mirrors").status()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--listen=0.0.0.0:8480",
                "--tls-key=key.pem",
                "--listen=8480",
                "--trusted-proxy=proxy",
                "--trusted-proxy=10.0.0.0/33",
                "--listen=127.0.0.1:70000"
            })
    void anUnsafeOrInvalidListenerIsRejected(String option) {
        assertThat(cluster.runIn(Map.of(), "serve", option).err()).contains("KM1041");
    }

    @Test
    void anOwnerCannotReplaceThePatternsOfAStoppedMirror() {
        cluster.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 9, "started"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west"),
                        List.of("orders", "sal.*"),
                        List.of(),
                        "source",
                        0,
                        false,
                        nowMs)));
        cluster.state.seed(
                Samples.desired("west", "orders", Desired.STOPPED),
                Samples.desired("west", "salaries", Desired.STOPPED));
        assertThat(send("owner", "POST mirrors/west/start {'topics':['orders']}")
                        .text())
                .contains("KM3011", "with patterns");
    }

    @Test
    void aDenialPrintsItsGrantWithoutHiddenNamesOrTheServersAddress() {
        String tool =
                "`kafka-acls.sh --bootstrap-server \"${BOOTSTRAP_SERVERS:?}\" --command-config \"${ADMIN_CONFIG:?}\" --add --allow-principal User:partial ";
        Map.of(
                        "PUT mirrors/north {'source':'north'}", "--operation Alter --cluster`",
                        "GET mirrors/merger", "--operation Describe --topic __mirror_acl.merger`",
                        "GET mirrors/absent", "--operation Describe --topic __mirror_acl.absent`",
                        "POST mirrors/west/pause {'topics':['orders','b','a']}",
                                "--operation Alter --topic a --topic b`",
                        "POST mirrors/west/pause", "--operation Alter --topic \"${TOPIC:?}\"`")
                .forEach((request, grant) -> {
                    Reply reply = send("partial", request);
                    assertThat(reply.body().findValuesAsText("whatToDo"))
                            .as(request)
                            .singleElement()
                            .asString()
                            .contains("to the caller's principal User:partial on this server's cluster", tool + grant);
                    assertThat(reply.text()).doesNotContain("salaries", "bids", "broker:9092");
                });
    }

    @Test
    void waitingOperationsDoNotBlockAFailover() {
        CompletableFuture<Object> never = new CompletableFuture<>();
        try (Operations operations = new Operations()) {
            Invocation call = invocation("west");
            Function<Route, Receipt> submit = route -> operations.submit(
                    call,
                    new LazyState(() ->
                            new FakeCluster().destinations().open(call.cluster().config(), false, call.clock())),
                    new Input(route, Map.of()),
                    UUID.randomUUID().toString(),
                    () -> state -> never.join());
            assertThat(Stream.of(Route.SYNC, Route.SYNC, Route.START, Route.PROMOTE)
                            .map(submit))
                    .hasSize(4);

            assertThatThrownBy(() -> submit.apply(Route.PAUSE)).hasMessageContaining("KM4010");
            assertThat(submit.apply(Route.FAILOVER).operation().state()).isEqualTo(OperationReport.State.RUNNING);
        } finally {
            never.complete("ended");
        }
    }

    @Test
    void aFailoverStatesItsLossAndBoundsAsFields() {
        cluster.state.seed(new StateRecord(
                new RecordKey.RpoLimit("west", "orders"),
                new RpoLimit(Samples.id("orders"), Samples.GENERATION, 1, 60_000, 0, true, 0, false, false)));

        JsonNode result = run("owner", "POST mirrors/west/failover {'yes':true,'timeout':'1s'}", "key")
                .body()
                .path("result");

        assertThat(result.at("/details/RPO limit 60 s").asText())
                .as("%s", result)
                .isEqualTo("orders");
        assertThat(result.path("rpoBounds").toString())
                .contains("\"topic\":\"orders\",\"maxMs\":60000,\"proven\":true");
        assertThat(result.at("/loss/certainty").asText()).isEqualTo("UNKNOWN");
    }

    @Test
    void aCallerWithAnAclForEveryMirrorIsLoggedOnce() {
        assertThat(Stream.of("owner", "admin", "broad", "broad")
                        .map(user -> send(user, "POST mirrors/west/pause {'dryRun':true}")
                                .status()))
                .containsOnly(200);
        assertThat(log)
                .filteredOn(line -> line.contains("warning"))
                .singleElement()
                .asString()
                .contains("User:broad", "prefix");
    }

    @Test
    void aTeamCannotTurnARealFailoverIntoADrill() {
        run("owner", "POST mirrors/west/failover {'yes':true,'topics':['orders'],'timeout':'1s'}", "real");
        run("owner", "POST mirrors/west/failover {'yes':true,'drill':true,'timeout':'1s'}", "drill");

        assertThat(cluster.state.view().drilled("west")).containsExactly("salaries");
        assertThat(run("owner", "POST mirrors/west/end-drill {'yes':true,'topics':['orders']}", "end")
                        .text())
                .contains("KM2033");
    }

    @Test
    void aTeamStartsAndCancelsAVerification() {
        assertThat(run("owner", "POST mirrors/west/verify {'timeout':'1ms'}", "start")
                        .text())
                .contains("UNDER_WAY", "notCompared", "salaries");
        assertThat(run("owner", "POST mirrors/west/verify {'stop':true}", "stop")
                        .text())
                .contains("SUCCEEDED", "cancelled");
        assertThat(cluster.state.view().openRequests("west", nowMs)).isEmpty();
    }

    private static ApiRequest poll(String secret, String address) {
        String login = Base64.getEncoder().encodeToString(("admin:" + secret).getBytes(StandardCharsets.UTF_8));
        return new ApiRequest(
                "GET",
                "/v1/mirrors/west/operations/none",
                Map.of(),
                Map.of("authorization", "Basic " + login),
                "",
                address);
    }

    @Test
    void aKnownCallerIsNotThrottledByOthersGuessesButIsStillAuthenticated() {
        ApiRequest valid = poll("secret", "proxy");
        assertThat(api.handle(valid).status()).isEqualTo(404);
        assertThat(IntStream.range(0, 50)
                        .map(guess -> api.handle(poll("x" + guess, "proxy")).status()))
                .endsWith(429);

        assertThat(api.handle(valid).status()).isEqualTo(404);
        assertThat(api.lane(valid)).isEqualTo(HttpListener.Lane.RESERVED);
        assertThat(api.lane(poll("secret", "elsewhere"))).isEqualTo(HttpListener.Lane.URGENT);
        password = "changed";
        assertThat(api.handle(valid).status()).isEqualTo(401);
        assertThat(api.lane(valid)).isEqualTo(HttpListener.Lane.URGENT);
    }

    @Test
    void aRealFailoverOfADrilledTopicWithdrawsThePendingEndOfTheDrill() {
        run("owner", "POST mirrors/west/failover {'yes':true,'drill':true,'timeout':'1ms'}", "drill");
        run("owner", "POST mirrors/west/end-drill {'yes':true,'timeout':'1ms'}", "end");
        assertThat(cluster.state.view().openRequests("west", nowMs)).hasSize(1);

        run("owner", "POST mirrors/west/failover {'yes':true,'topics':['orders'],'timeout':'1ms'}", "real");

        assertThat(cluster.state.view().openRequests("west", nowMs)).isEmpty();
    }
}
