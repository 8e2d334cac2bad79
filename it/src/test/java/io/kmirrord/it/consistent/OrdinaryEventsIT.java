// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.AfterStop;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After ordinary events and the loss of the source, a consistent failover is still possible. All mirrors share two clusters. */
@Tag("consistent")
final class OrdinaryEventsIT {
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final int BEFORE = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture both;
    private static Places destination;

    private String name;
    private SourceLinks links;
    private MirrorFixture mirror;
    private Preludes preludes;
    private Copier app;

    @BeforeAll
    static void startClusters() {
        both = MirrorFixture.start(
                CLUSTERS, Sites.source(), Testbed.expiringSoon(Sites.oneBroker()), List.of(), Map.of());
        destination = CLUSTERS.manage(new Places(both.destination()));
    }

    @BeforeEach
    void define() {
        name = "m" + Testbed.nextNumber();
        links = SourceLinks.open(both.source(), Duration.ZERO);
        Map<String, String> settings = new HashMap<>(links.settings());
        settings.putAll(Map.of(
                "consistent.failover",
                "true",
                "consistent.failover.window.ms",
                Long.toString(WINDOW.toMillis()),
                "groups.include",
                name + "(-.*)?"));
        mirror = MirrorFixture.between(CLUSTERS, name, both.source(), both.site(), settings);
        preludes = new Preludes(mirror);
        app = new Copier(both.source(), name);
    }

    @AfterEach
    void remove() {
        app.close();
        preludes.close();
        links.close();
    }

    private void start(Copier... applications) {
        for (Copier one : applications) {
            mirror.startTopics(one.topics());
        }
        // Only recorded transactions connect the topics of an application.
        awaitCurrentPoint(applications);
        for (Copier one : applications) {
            one.copy(BEFORE);
        }
        awaitCurrentPoint(applications);
    }

    private void change(String verb, String option, String value) {
        Console changed = Console.at(both.destination(), verb, name, option, value);
        assertThat(changed.exitCode()).as("%s", changed).isZero();
    }

    private Console plan() {
        return Console.at(both.destination(), "plan", "failover", name, "--consistent", "-o", "json");
    }

    private static JsonNode json(Console console) {
        try {
            return console.json();
        } catch (IOException e) {
            throw new UncheckedIOException(console.toString(), e);
        }
    }

    private void awaitCurrentPoint(Copier... applications) {
        mirror.awaitMirrored(
                Stream.of(applications).flatMap(one -> one.topics().stream()).toList());
        boolean found = Poll.until(Await.TIMEOUT, () -> {
            Console plan = plan();
            return plan.exitCode() == 0
                    && json(plan).at("/recoveryPoint/truncatedOffsets").asLong() == 0
                    && !json(plan).at("/recoverySets/confirmLoss").isNumber();
        });
        assertThat(found).as(() -> plan() + mirror.daemonLogs()).isTrue();
    }

    private Duration metricAge() {
        String series = "kmirrord_mirror_consistent_recovery_point_age_seconds{mirror=\"" + name + "\"}";
        return Duration.ofMillis(
                (long) (1_000 * Metrics.sum(both.daemons().byNode().values(), series)));
    }

    private void awaitAge(int windows) {
        Await.until("the metric shows an old point", () -> metricAge().compareTo(WINDOW.multipliedBy(windows)) > 0);
        Await.until(
                "describe shows an old point",
                () -> json(Console.at(both.destination(), "describe", name, "-o", "json"))
                                .at("/mirrors/0/recoveryPointAgeMs")
                                .asLong()
                        > windows * WINDOW.toMillis());
    }

    private JsonNode failOver() {
        Mode.Response response = Mode.CONSISTENT.failover(mirror);
        assertThat(response.refused())
                .as(() -> response.message() + mirror.daemonLogs())
                .isFalse();
        return json(response.console());
    }

    private static List<String> values(String topic) {
        return Committed.records(both.destination(), topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    /** Requires whole transactions with their input and their offset, and returns their number. */
    private int survivors(Copier application) {
        List<String> left = values(application.name + "-left");
        assertThat(values(application.name + "-right")).isEqualTo(left);
        assertThat(values(application.in.topic())).startsWith(left.toArray(String[]::new));
        assertThat(destination.offset(application.name, application.in))
                .isEqualTo(AfterStop.offset(mirror, application.in, left.size()));
        return left.size();
    }

    private long journalStart() {
        return both.destinationOffsets()
                .require(new TopicPartition("__mirror_journal." + name, 0))
                .logStart();
    }

    @Test
    void aTopicIsDeletedOnTheSource() {
        start(app);
        TopicPartition deleted = preludes.deleteTopic();
        long journalEnd = both.destinationOffsets()
                .require(new TopicPartition("__mirror_journal." + name, 0))
                .highWatermark();
        app.copy(2);
        Await.until("the window has moved past the deletion", () -> journalStart() > journalEnd);
        awaitCurrentPoint(app);
        links.cutAll();

        failOver();

        assertThat(survivors(app)).isEqualTo(BEFORE + 2);
        assertThat(values(deleted.topic())).hasSize(Preludes.OLD_RECORDS);
    }

    @Test
    void anUnmirroredTransactionStaysOpenWhileATopicIsDiscovered() {
        preludes.holdForeignTransaction();
        start(app);
        TopicPartition found = preludes.discoverTopic();
        app.copy(2);
        awaitCurrentPoint(app);
        links.cutAll();

        failOver();

        assertThat(survivors(app)).isEqualTo(BEFORE + 2);
        assertThat(values(found.topic())).hasSize(Preludes.OLD_RECORDS);
    }

    @Test
    void anIdleGroupIsBelowTheStartOfItsTopic() {
        TopicPartition latest = preludes.startFromLatest();
        start(app);
        links.cutAll();

        failOver();

        assertThat(survivors(app)).isEqualTo(BEFORE);
        assertThat(destination.offset(latest.topic(), latest))
                .isEqualTo(AfterStop.offset(mirror, latest, Preludes.OLD_RECORDS));
    }

    @Test
    void theLinkIsSlowForSeveralWindows() {
        start(app);
        links.slowDown(20_000);
        Records.write(both.source(), new TopicPartition(name + "-in", 0), 40, 100_000);
        app.copy(2);
        awaitAge(3);
        links.cutAll();

        failOver();

        assertThat(survivors(app)).isEqualTo(BEFORE);
    }

    private void runWithOneLinkCut() {
        start(app);
        links.cutLast();
        long end = System.nanoTime() + WINDOW.multipliedBy(2).toNanos();
        Await.until("the application has run for two windows", () -> {
            app.copy(1);
            return System.nanoTime() - end > 0;
        });
        mirror.awaitMirrored(List.of(name + "-left"));
        awaitAge(2);
    }

    @Test
    void recordsArriveAfterTheLossWasPrinted() {
        runWithOneLinkCut();
        long offered = json(plan()).at("/recoverySets/confirmLoss").asLong();
        String command = "failover " + name + " --consistent -o json --confirm-loss " + offered;

        for (String option : List.of(" --dry-run", " --yes")) {
            app.copy(1);
            mirror.awaitMirrored(List.of(name + "-left"));
            Console result = Console.at(both.destination(), (command + option).split(" "));
            assertThat(result.exitCode()).as("%s", result).isZero();
            assertThat(json(result).at("/recoveryPoint/truncatedOffsets").asLong())
                    .isGreaterThan(offered);
        }

        assertThat(survivors(app)).isEqualTo(BEFORE);
    }

    @Test
    void theLinkToOneBrokerFailsSeveralWindowsBeforeTheRest() {
        runWithOneLinkCut();
        links.cutAll();
        long offered = json(plan()).at("/recoverySets/confirmLoss").asLong();
        assertThat(offered)
                .as("a record and a marker of each later transaction, but the first record")
                .isEqualTo(2L * (app.copied() - BEFORE) - 1);
        for (List<String> options : List.of(List.<String>of(), List.of("--confirm-loss", Long.toString(offered - 1)))) {
            Console rejected = Console.at(
                    both.destination(),
                    Stream.concat(Stream.of("failover", name, "--consistent", "--yes"), options.stream())
                            .toArray(String[]::new));
            assertThat(rejected.exitCode()).as("%s", rejected).isEqualTo(Mode.REFUSED);
            assertThat(values(name + "-left")).hasSize(app.copied());
        }

        JsonNode result = failOver();

        assertThat(survivors(app)).isEqualTo(BEFORE);
        assertThat(result.at("/recoveryPoint/truncatedOffsets").asLong()).isEqualTo(offered);
        assertThat(result.path("details")
                        .path("records not copied, as last known")
                        .asLong())
                .isLessThan(offered);
    }

    @Test
    void aTopicWithoutTransactionsExpiresBeforeTheFailover() {
        TopicPartition expiring = preludes.startShortLived();
        start(app);
        links.cutAll();
        Preludes.expire(mirror, expiring);
        awaitAge(3);

        failOver();

        assertThat(survivors(app)).isEqualTo(BEFORE);
        assertThat(destination.offset(expiring.topic(), expiring))
                .isBetween(
                        (long) Preludes.OLD_RECORDS,
                        both.destinationOffsets().require(expiring).highWatermark());
    }

    @Test
    void aNewCoordinatorKeepsTheOldPointOfOneApplicationAndTheRecentPointOfAnother() {
        try (Copier other = new Copier(both.source(), name + "-other")) {
            start(app, other);
            change("pause", "--topics", name + "-right");
            app.copy(2);
            Await.until("the finding", () -> Metrics.findings(mirror, FindingCode.OLD_RECOVERY_POINT, "HELD") > 0);
            DaemonProcess daemon = both.daemons().byNode().values().iterator().next();
            daemon.kill();
            other.copy(2);
            daemon.start();
            mirror.awaitMirrored(other.topics());
            Await.until(
                    "only the paused application is truncated",
                    () -> json(plan()).at("/recoverySets/confirmLoss").asLong() == 3);
            awaitAge(3);
            links.cutAll();
            assertThat(json(plan()).at("/recoverySets/sets").findValuesAsText("status"))
                    .containsExactly("NEEDS_CONFIRMATION", "READY");

            failOver();

            assertThat(List.of(survivors(app), survivors(other))).containsExactly(BEFORE, BEFORE + 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicIsStartedWhileAnApplicationHasOnlyAnOldPoint(boolean underANewCoordinator) {
        start(app);
        change("pause", "--topics", name + "-right");
        app.copy(2);
        try (Copier other = new Copier(both.source(), name + "-other")) {
            if (underANewCoordinator) {
                // A new coordinator replaces the rounds after the last base with one, so the point must be before a
                // base.
                awaitAge(1);
                DaemonProcess daemon =
                        both.daemons().byNode().values().iterator().next();
                daemon.kill();
                change("config", "--set", "groups.exclude=none");
                daemon.start();
            }
            mirror.startTopics(other.topics());
            other.copy(2);
            mirror.awaitMirrored(other.topics());
            Await.until(
                    "only the paused application is truncated",
                    () -> json(plan()).at("/recoverySets/confirmLoss").asLong() == 3);
            awaitAge(3);
            links.cutAll();

            failOver();

            assertThat(List.of(survivors(app), survivors(other))).containsExactly(BEFORE, 2);
        }
    }

    @Test
    void aTopicThatJoinsAnApplicationIsNotSeparatedFromItsOldPoint() {
        mirror.startTopics(List.of(name + "-in", name + "-left"));
        app.copy(BEFORE);
        mirror.awaitMirrored(List.of(name + "-in", name + "-left"));
        Await.until(
                "a point that truncates nothing",
                () -> json(plan()).at("/recoveryPoint/truncatedOffsets").asLong(-1) == 0);
        change("pause", "--topics", name + "-left");
        app.copy(2);
        mirror.startTopics(List.of(name + "-right"));
        mirror.awaitMirrored(List.of(name + "-right"));
        Await.until("the finding", () -> Metrics.findings(mirror, FindingCode.NO_RECOVERY_POINT, "SEARCH_FAILED") > 0);
        long restarted = System.nanoTime();
        Await.until(
                "three windows have passed",
                () -> System.nanoTime() - restarted > WINDOW.multipliedBy(3).toNanos());
        links.cutAll();

        assertThat(Mode.CONSISTENT.failover(mirror).refused())
                .as("one topic has two transactions that another lacks")
                .isTrue();
        Console part = Console.at(
                both.destination(),
                "failover",
                name,
                "--consistent",
                "--exclude",
                name + "-right",
                "--confirm-loss",
                "0");

        assertThat(part.exitCode()).as("%s", part).isZero();
        assertThat(values(name + "-left")).hasSize(BEFORE);
        assertThat(destination.offset(name, app.in)).isEqualTo(AfterStop.offset(mirror, app.in, BEFORE));
    }

    /** The source purges two records that are not replicated, and one output of their transactions stays paused. */
    private void purgeBeforeReplication(Copier streams) {
        start(streams);
        change("pause", "--topics", streams.in.topic() + "," + streams.name + "-right");
        streams.copy(2);
        answer(both.sourceOffsets()
                .admin()
                .deleteRecords(Map.of(streams.in, RecordsToDelete.beforeOffset(BEFORE + 2)))
                .all());
        change("resume", "--topics", streams.in.topic());
        awaitAge(2);
        change("pause", "--topics", streams.in.topic());
        change("resume", "--topics", streams.in.topic());
        awaitAge(3);
    }

    @Test
    void aPurgeDuringALagDoesNotDestroyTheOldPoint() {
        try (Copier streams = new Copier(both.source(), name + "-streams", "-keys-repartition")) {
            purgeBeforeReplication(streams);
            links.cutAll();

            failOver();

            assertThat(survivors(streams)).isEqualTo(BEFORE);
        }
    }

    @Test
    void replicationPassesAPurgeOnceTheApplicationHasCaughtUp() {
        try (Copier streams = new Copier(both.source(), name + "-streams", "-keys-repartition")) {
            purgeBeforeReplication(streams);
            change("resume", "--topics", streams.name + "-right");
            streams.copy(1);
            awaitCurrentPoint(streams);
            links.cutAll();

            failOver();

            assertThat(values(streams.name + "-left")).hasSize(BEFORE + 3).isEqualTo(values(streams.name + "-right"));
            assertThat(destination.offset(streams.name, streams.in))
                    .isEqualTo(AfterStop.offset(mirror, streams.in, BEFORE + 3));
        }
    }

    @Test
    void aBlockedApplicationIsNamedAndOneCommandFailsOverTheRest() {
        // The topics of an application that was idle for a window are no longer a set.
        change("config", "--set", "consistent.failover.window.ms=60000");
        try (Copier other = new Copier(both.source(), name + "-other");
                KafkaConsumer<byte[], byte[]> early = destination.consumer(name, "auto.offset.reset", "earliest")) {
            start(app, other);
            links.cutAll();
            early.subscribe(List.of(name + "-in"));
            Await.until(
                    "the group has a member",
                    () -> early.poll(Duration.ofMillis(50)).count() >= 0
                            && !early.assignment().isEmpty());
            Mode.Response rejected = Mode.CONSISTENT.failover(mirror);
            assertThat(rejected.refused()).as(rejected::message).isTrue();
            List<String> advice = rejected.advice().orElseThrow();
            assertThat(advice)
                    .containsExactly("failover", name, "--consistent", "--exclude", String.join(",", app.topics()));

            Console rest = Console.at(both.destination(), advice.toArray(String[]::new));

            assertThat(rest.exitCode()).as("%s", rest).isZero();
            assertThat(rest.out()).contains(app.topics());
            assertThat(survivors(other)).isEqualTo(BEFORE);
            early.unsubscribe();
            Await.until("the group has left", () -> plan().exitCode() == 0);
            failOver();
            assertThat(survivors(app)).isEqualTo(BEFORE);
        }
    }
}
