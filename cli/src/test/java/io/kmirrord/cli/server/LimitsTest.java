// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of requests and of what a mirror stores, through the API and the command line. */
final class LimitsTest extends ApiFixture {
    private static final String ZEROS = "0".repeat(260_000) + "1";
    private static final String CHANGE = "PATCH mirrors/west {'set':{'on.gap':'fail'}}";

    /** Stores definitions of 260 kB, as 0.4.0 accepted them. */
    private void stored(int revisions) {
        IntStream.range(2, 2 + revisions)
                .forEach(revision -> cluster.state.seed(new StateRecord(
                        new RecordKey.Mirror("west", revision, "old"),
                        new RecordValue.Mirror(
                                Map.of(
                                        "source.profile",
                                        "west",
                                        "consistent.failover",
                                        "true",
                                        "retry.max.attempts",
                                        ZEROS),
                                List.of("orders", "sal.*"),
                                List.of(),
                                "west-id",
                                0,
                                false,
                                nowMs))));
    }

    private static String names(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(","));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry.max.attempts", "max.cut.records", "topic.config.retention.ms"})
    void aLongValueIsRejectedWhicheverWayItIsWritten(String key, @TempDir Path dir) throws IOException {
        String value = "0".repeat(2_000) + "1000";
        String problem = key + " has 2004 characters";
        for (String request : List.of("PATCH mirrors/west {", "PUT mirrors/new {'source':'west',")) {
            Reply reply = send("admin", request + "'set':{'" + key + "':'" + value + "'}}");
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.text()).contains(problem);
        }
        assertThat(cluster.run("config", "west", "--set", key + "=" + value).err())
                .contains(problem);
        assertThat(cluster.run("create", "new", "--source", "west", "--set", key + "=" + value)
                        .err())
                .contains(problem);
        Path file = Files.writeString(
                dir.resolve("mirrors.yaml"),
                "mirrors:\n  new:\n    source: west\n    settings:\n      " + key + ": '" + value + "'\n");
        assertThat(cluster.run("apply", "-f", file.toString()).err()).contains(problem);
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void aDefinitionMustFitOnceItIsStarted() {
        assertThat(cluster.run("config", "west", "--add-topics", names(2_500, "t%0200d"))
                        .err())
                .contains("KM1003", "bytes");
        assertThat(cluster.run("config", "west", "--set", "groups.include=" + names(2_500, "group-%d"))
                        .exitCode())
                .isZero();
    }

    @Test
    void aTeamUsesHalfOfTheQuotaWhichThenDrains() {
        stored(18);
        Reply reply = send("owner", CHANGE);
        assertThat(reply.status()).isEqualTo(429);
        assertThat(reply.text()).contains("KM2072", "accepted in about");
        assertThat(cluster.state.written()).isEmpty();
        assertThat(cluster.run("config", "west", "--set", "on.long.pause=ignore")
                        .exitCode())
                .isZero();

        nowMs = FakeCluster.NOW_MS + Duration.ofHours(3).toMillis();
        assertThat(run("owner", CHANGE, "key").text()).contains("SUCCEEDED");
    }

    @Test
    void recordsThatTheDaemonsHaveNotRemovedCountAtAnyAge() {
        stored(50);
        nowMs = FakeCluster.NOW_MS + Duration.ofDays(30).toMillis();
        assertThat(send("owner", CHANGE).text()).contains("KM2072", "cleanup.delay.ms");
    }

    @Test
    void anExceededQuotaBlocksNeitherAFailoverNorTheRepair() {
        assertThat(cluster.run("pause", "west", "--topics", "orders").exitCode())
                .isZero();
        stored(35);
        assertThat(List.of(
                        "config west --set on.gap=fail",
                        "pause west",
                        "sync west",
                        "start west",
                        "failover west --drill --yes"))
                .allSatisfy(line ->
                        assertThat(cluster.run(line.split(" ", -1)).err()).contains("KM2072"));
        assertThat(cluster.run("pause", "merger").exitCode()).isZero();
        assertThat(run("owner", "POST mirrors/west/resume", "resume").text()).contains("SUCCEEDED");
        assertThat(send("owner", "POST mirrors/west/resume").status()).isEqualTo(429);

        run("owner", "POST mirrors/west/failover {'yes':true,'topics':['orders'],'timeout':'1s'}", "key");
        assertThat(desired("orders")).isEqualTo(Desired.STOPPED);
        assertThat(cluster.run("failover", "west", "--yes", "--no-wait").exitCode())
                .isZero();
        assertThat(desired("salaries")).isEqualTo(Desired.STOPPED);
        assertThat(cluster.run("config", "west", "--unset", "retry.max.attempts")
                        .exitCode())
                .isZero();
    }

    @Test
    void repeatedFailoversAreAllAcceptedButNotAllKept() {
        String request = "POST mirrors/west/failover {'yes':true,'timeout':'1ms'}";
        String effective = run("owner", request, "first").body().path("id").asText();
        for (int repeat = 1; repeat <= RepeatedFailovers.KEPT + 5; repeat++) {
            nowMs = FakeCluster.NOW_MS + repeat;
            String key = "key" + repeat;
            assertThat(unvalidated(api, "owner", request, key).status()).isEqualTo(202);
            assertThat(Poll.until(
                            Duration.ofMinutes(1),
                            () -> unvalidated(api, "owner", request, key).body().has("exitCode")))
                    .isTrue();
        }
        assertThat(cluster.state.view().operations("west"))
                .hasSize(RepeatedFailovers.KEPT + 2)
                .containsKey(new RecordKey.Operation("west", effective));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        topics | owner | POST mirrors/west/pause {'topics':[MANY]}
        exclude | owner | POST mirrors/west/failover {'yes':true,'consistent':true,'exclude':[MANY]}
        topics | admin | PUT mirrors/new {'source':'west','topics':[MANY]}
        addTopics | admin | PATCH mirrors/west {'addTopics':['(']}
        topics | admin | POST mirrors/west/start {'topics':['__consumer_offsets']}
        from | admin | POST mirrors/west/start {'from':'+999999999-01-01T00:00Z'}
        timeout | owner | POST mirrors/west/pause {'timeout':'soon'}
        quietPeriod | owner | POST mirrors/west/promote {'yes':true,'quietPeriod':'0s'}
        offsetGap | owner | POST mirrors/west/stop {'yes':true,'offsetGap':5}
        on.gap | owner | PATCH mirrors/west {'set':{'on.gap':'maybe'}}
        unset | owner | PATCH mirrors/west {'unset':['on.gap']}
        """)
    void anInvalidRequestIsRejectedWithTheNameOfItsField(String field, String user, String request) {
        Reply reply = send(user, request.replace("MANY", names(24_000, "'t%d'")));
        assertThat(reply.status()).as(reply.text()).isEqualTo(400);
        assertThat(reply.body().at("/error/message").asText()).contains(field);
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void everyFieldOfEveryChangeRejectsWrongTypesAndLongValues() {
        String text = "'" + "x".repeat(1_001) + "'";
        for (Route route : Stream.of(Route.values()).filter(Route::changes).toList()) {
            String start = route.method + " "
                    + new Route.Target(route, "west", "").path().substring("/v1/".length());
            for (Field field : route.fields()) {
                for (String value : List.of("null", "-1", "1e99", "[[]]", "{'a':1}", text, "[" + text + "]")) {
                    Reply reply = unvalidated(api, "admin", start + " {'" + field.key + "':" + value + "}", "key");
                    assertThat(reply.status()).as(reply.text()).isEqualTo(400);
                    assertThat(reply.text()).contains(field.key);
                }
            }
        }
    }

    @Test
    void aTeamsReserveAlsoLeavesRoomForTheOperators() {
        stored(18);
        assertThat(run("owner", "POST mirrors/west/verify {'stop':true}", "key").status())
                .isEqualTo(202);
        stored(26);
        assertThat(send("owner", "POST mirrors/west/verify {'stop':true}").status())
                .isEqualTo(429);
        assertThat(cluster.run("config", "west", "--set", "on.gap=fail").exitCode())
                .isZero();
    }

    @Test
    void aStopCannotBeRewrittenIndefinitely() {
        stored(18);
        IntStream.rangeClosed(1, 21)
                .forEach(revision -> cluster.state.seed(new StateRecord(
                        new RecordKey.MirrorTopic("west", "orders", Samples.GENERATION, revision, "old"),
                        StateValues.topic(Samples.id("orders"), Desired.STOPPED, false, false, nowMs))));
        cluster.state.seed(Samples.failedUnder("west", "orders", 21, 9));
        String failover = "POST mirrors/west/failover {'yes':true,'timeout':'1ms',";

        assertThat(send("owner", "POST mirrors/west/recover").status()).isEqualTo(429);
        assertThat(send("owner", failover + "'topics':['orders'],'offsetGap':0}")
                        .status())
                .isEqualTo(429);
        assertThat(run("owner", failover + "'topics':['orders']}", "same").status())
                .isEqualTo(202);
        run("owner", failover + "'offsetGap':0}", "all");
        assertThat(desired("salaries")).isEqualTo(Desired.STOPPED);
    }

    @Test
    void aConsistentDrillCountsButAConsistentFailoverDoesNot() {
        Surveys.coordinate(cluster);
        stored(35);
        String failover = "failover west --consistent --yes --timeout 1ms";

        assertThat(cluster.run((failover + " --drill").split(" ", -1)).err()).contains("KM2072");
        assertThat(cluster.state.written()).isEmpty();
        assertThat(cluster.run(failover.split(" ", -1)).err()).contains("waiting for the mirror's coordinator");
    }

    private String rpo(Path dir, String arguments) throws IOException {
        FakeCluster source = new FakeCluster();
        source.state.clusterId("west-id");
        source.topics.putAll(cluster.topics);
        cluster.connectTo("w:9092", source);
        cluster.type("no");
        Path file = Files.writeString(
                dir.resolve("clusters"), "east.bootstrap.servers=e:9092\nwest.bootstrap.servers=w:9092\n");
        return cluster.runIn(
                        Map.of("MIRRORCTL_CLUSTERS", file.toString()),
                        ("--cluster east rpo set west " + arguments).split(" ", -1))
                .err();
    }

    private String applyPolicy(Path dir, int rules) throws IOException {
        Path file = Files.writeString(
                dir.resolve("mirrors.yaml"),
                "mirrors:\n  west:\n    source: west\n    rpo: [" + names(rules, "{topics: t%0200d, max: 60s}")
                        + "]\n");
        return cluster.run("apply", "-f", file.toString()).err();
    }

    @Test
    void anRpoPolicyIsBoundedWhicheverWayItIsWritten(@TempDir Path dir) throws IOException {
        stored(1);
        assertThat(applyPolicy(dir, 2_000)).contains("its RPO policy would take", "400000");
        assertThat(rpo(dir, "--max 60s --topics " + names(500, "orders|t%0900d")))
                .contains("its RPO policy would take");
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void anExceededQuotaDelaysAnRpoLimitUnlessItIsRaised(@TempDir Path dir) throws IOException {
        stored(35);
        cluster.state.seed(new StateRecord(
                new RecordKey.RpoLimit("west", "orders"),
                new RpoLimit(Samples.id("orders"), Samples.GENERATION, 1, 60_000, 0, true)));

        assertThat(applyPolicy(dir, 1)).contains("exceeded its quota");
        assertThat(rpo(dir, "--max 30s")).contains("KM2072");
        assertThat(rpo(dir, "--max 90s")).as("reaches the confirmation").contains("KM2025");
    }

    @Test
    void anImportRestoresEveryDefinitionAndTheQuotaCountsThem(@TempDir Path dir) {
        stored(35);
        String file = dir.resolve("state").toString();
        assertThat(cluster.run("state", "export", file).exitCode()).isZero();
        FakeCluster restored = new FakeCluster();

        assertThat(restored.run("state", "import", file).exitCode()).isZero();
        assertThat(List.of("west", "merger"))
                .allSatisfy(mirror -> assertThat(restored.state.view().mirror(mirror))
                        .isEqualTo(cluster.state.view().mirror(mirror)));
        assertThat(restored.state.view().records().stream().map(StateRecord::key))
                .filteredOn(key -> key instanceof RecordKey.Mirror definition
                        && definition.mirror().equals("west"))
                .hasSize(36);
        assertThat(StateQuota.of(restored.state.view(), "west", nowMs))
                .isEqualTo(StateQuota.of(cluster.state.view(), "west", nowMs));
        restored.topics.putAll(cluster.topics);
        assertThat(restored.run("pause", "west", "--no-wait").err()).contains("exceeded its quota");
        assertThat(restored.run("failover", "west", "--yes", "--no-wait").exitCode())
                .isZero();
    }

    @Test
    void anImportWithAnOversizedRecordWritesNothing(@TempDir Path dir) throws IOException {
        stored(1);
        Path file = dir.resolve("state");
        assertThat(cluster.run("state", "export", file.toString()).exitCode()).isZero();
        Files.writeString(file, Files.readString(file).replace(ZEROS, ZEROS.repeat(4)));
        FakeCluster restored = new FakeCluster();

        assertThat(restored.run("state", "import", file.toString()).err())
                .contains("KM2017", "of the export", "up to 900000");
        assertThat(restored.state.written()).isEmpty();
    }
}
