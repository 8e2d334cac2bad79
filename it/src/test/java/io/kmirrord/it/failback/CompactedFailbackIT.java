// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.offsets;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compacted topics whose cleaners run between a stop and the next start. West's third broker is down throughout. */
@Tag("failback")
final class CompactedFailbackIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String RETENTION = "delete.retention.ms";
    private static final Map<String, Integer> RETENTIONS = Map.of(
            "ordinary",
            86_400_000,
            "late",
            500,
            "raised",
            5_000,
            "warned",
            25_000,
            "paused",
            500,
            "drilled",
            500,
            "rebuilt",
            86_400_000);

    private static UnevenSites sites;
    /** Each write has a later timestamp, which closes the previous segment. */
    private long timestamp = System.currentTimeMillis() - Duration.ofDays(1).toMillis();

    @BeforeAll
    static void start() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        RETENTIONS.forEach((topic, retention) -> {
            Map<String, String> configs = new HashMap<>(UnevenSites.COMPACTED);
            configs.putAll(Map.of(RETENTION, retention.toString(), "min.insync.replicas", "1"));
            sites.create(topic, configs, 1, 2, 3);
        });
        sites.west().cluster().node(3).stop();
    }

    private void put(Site site, String topic, String key, @Nullable String value) throws Exception {
        try (KafkaProducer<String, String> producer = UnevenSites.producer(site, "all")) {
            timestamp += 120_000;
            producer.send(new ProducerRecord<>(topic, 0, timestamp, key, value)).get();
        }
    }

    /** Replicates the keys a and b, at offsets 0 and 1. */
    private TopicPartition mirror(String topic) throws Exception {
        put(sites.west(), topic, "a", "old");
        put(sites.west(), topic, "b", "old");
        sites.run(
                ExitCode.OK,
                "east create " + topic + " --source west --set replication.factor=1 --set unmarked.topics=.*");
        sites.run(ExitCode.OK, "east start " + topic + " --topics " + topic);
        awaitEnd(sites.east(), new TopicPartition(topic, 0), 2);
        return new TopicPartition(topic, 0);
    }

    private void compactAway(Site site, TopicPartition log, long offset) {
        Awaitility.await()
                .atMost(UnevenSites.SOON)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(700))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    put(site, log.topic(), "filler", "x");
                    assertThat(offsets(site, 1, log)).doesNotContain(offset);
                });
    }

    /** Deletes b, and leaves a gap after its tombstone. */
    private void delete(Site site, TopicPartition log, boolean untilExpired) throws Exception {
        put(site, log.topic(), "b", null);
        compactAway(site, log, untilExpired ? 2 : 3);
        compactAway(site, log, 1);
    }

    private static String failBack(String topic, String options) {
        Matcher created = Pattern.compile("created mirror (\\S+)")
                .matcher(sites.run(ExitCode.OK, "east failback " + topic + " --yes --active east" + options));
        assertThat(created.find()).isTrue();
        return created.group(1);
    }

    private void awaitTables(Site active, TopicPartition log, String... keys) throws Exception {
        put(active, log.topic(), "filler", "last");
        eventually(() -> assertThat(Tables.of(sites.west(), log))
                .isEqualTo(Tables.of(sites.east(), log))
                .containsOnlyKeys(keys));
    }

    private static void raise(Site site, String topic) throws Exception {
        new TopicChanges(site.offsets().admin()).set(topic, Map.of(RETENTION, "604800000"));
    }

    /** The elapsed time itself is under test. */
    private static void outlast(long sinceMs, long ms) {
        Awaitility.await().atMost(UnevenSites.SOON).until(() -> System.currentTimeMillis() > sinceMs + ms);
    }

    @Test
    void theSwitchBackNeedsNoVerificationAfterTheLastMirroredKeyWasCompacted() throws Exception {
        TopicPartition log = mirror("ordinary");
        sites.run(ExitCode.OK, "east failover ordinary --yes");
        put(sites.east(), "ordinary", "b", "new");
        compactAway(sites.east(), log, 1);

        String reverse = failBack("ordinary", "");

        awaitTables(sites.east(), log, "a", "b", "filler");
        assertThat(sites.west().mirrors().<Map<?, ?>>read(view -> view.verifications(reverse)))
                .isEmpty();
        assertThat(sites.run(ExitCode.OK, "west plan switchover " + reverse)).doesNotContain("UNVERIFIED");
        sites.run(ExitCode.OK, "west switchover " + reverse + " --yes");
        put(sites.west(), "ordinary", "a", null);
        awaitTables(sites.west(), log, "b", "filler");
    }

    @Test
    void aRaiseAfterTheTombstoneExpiredDoesNotRestoreTheKey() throws Exception {
        TopicPartition log = mirror("late");
        sites.run(ExitCode.OK, "east failover late --yes");
        delete(sites.east(), log, true);
        raise(sites.east(), "late");

        assertThat(sites.run(ExitCode.OK, "east plan failback late"))
                .containsPattern("replicate late \\([0-9]+ B.*\\) from scratch")
                .contains("--overwrite-local");
        sites.run(ExitCode.REFUSED, "east failback late --yes --active east");
        failBack("late", " --overwrite-local");

        awaitTables(sites.east(), log, "a", "filler");
    }

    @Test
    void theAdviceOfTheFailoverKeepsTheFailbackIncremental() throws Exception {
        TopicPartition log = mirror("raised");
        Tables.followAdvice(sites.east(), "raised", sites.run(ExitCode.OK, "east failover raised --yes"));
        delete(sites.east(), log, false);
        outlast(System.currentTimeMillis(), 5_000);

        requireIncremental(log);
    }

    @Test
    void describeWarnsAboutARaiseAfterTheCleanerAndItsAdviceStillWorks() throws Exception {
        TopicPartition log = mirror("warned");
        sites.run(ExitCode.OK, "east failover warned --yes");
        delete(sites.east(), log, false);
        long cleanedMs = System.currentTimeMillis();
        raise(sites.east(), "warned");

        String warning = Awaitility.await()
                .atMost(UnevenSites.SOON)
                .until(
                        () -> Console.at(sites.east().cluster(), "describe", "warned")
                                .out(),
                        text -> text.contains("pause compaction"));
        Tables.followAdvice(sites.east(), "warned", warning);
        outlast(cleanedMs, 25_000);
        put(sites.east(), "warned", "filler", "would start a cleaning round");

        requireIncremental(log);
    }

    private void requireIncremental(TopicPartition log) throws Exception {
        assertThat(sites.run(ExitCode.OK, "east plan failback " + log.topic()))
                .doesNotContain("restore the compaction configs");
        String reverse = failBack(log.topic(), "");
        awaitTables(sites.east(), log, "a", "filler");
        assertThat(sites.run(ExitCode.OK, "west salvage list " + reverse)).doesNotContain(log.toString());
    }

    @Test
    void aRaiseDuringAPauseDoesNotHideTheMissedTombstone() throws Exception {
        TopicPartition log = mirror("paused");
        sites.run(ExitCode.OK, "east pause paused");
        long pausedMs = System.currentTimeMillis();
        delete(sites.west(), log, true);
        raise(sites.west(), "paused");
        sites.run(ExitCode.OK, "east config paused --set salvage.scope=unreplicated");
        outlast(pausedMs, Settings.SHORTEST_TOMBSTONE_MS);

        sites.run(ExitCode.OK, "east resume paused --no-wait");

        eventually(() -> assertThat(Console.at(sites.east().cluster(), "describe", "paused", "--failed")
                        .out())
                .contains("LONG_PAUSE"));
        sites.run(ExitCode.OK, "east start paused --topics paused --overwrite-local");
        awaitTables(sites.west(), log, "a", "filler");
    }

    @Test
    void aLongDrillEndsWithOneCommand() throws Exception {
        TopicPartition log = mirror("drilled");
        assertThat(sites.run(ExitCode.OK, "east failover drilled --drill --yes"))
                .contains("expired tombstones");
        put(sites.east(), "drilled", "test", "x");
        delete(sites.west(), log, true);

        eventually(() -> assertThat(sites.run(ExitCode.OK, "east end-drill drilled --dry-run"))
                .contains("replicate drilled (", "--overwrite-local"));
        sites.run(ExitCode.REFUSED, "east end-drill drilled --yes");
        sites.run(ExitCode.OK, "east end-drill drilled --yes --overwrite-local");

        awaitTables(sites.west(), log, "a", "filler");
    }

    @Test
    void rebuiltReplicasDoNotHideThatTheCleanerHasPassedTheTruncation() throws Exception {
        TopicPartition log = mirror("rebuilt");
        sites.run(ExitCode.OK, "east config rebuilt --set salvage.scope=unreplicated");
        sites.run(ExitCode.OK, "east failover rebuilt --yes");
        put(sites.east(), "rebuilt", "filler", "x");
        put(sites.west(), "rebuilt", "b", "unreplicated");
        compactAway(sites.west(), log, 1);
        new TopicChanges(sites.west().offsets().admin()).set("rebuilt", Map.of("min.cleanable.dirty.ratio", "1"));
        for (List<Integer> replicas : List.of(List.of(1), List.of(2), List.of(2, 1))) {
            sites.west()
                    .offsets()
                    .admin()
                    .alterPartitionReassignments(Map.of(log, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            sites.awaitInSync(log, replicas.toArray(Integer[]::new));
        }

        assertThat(sites.run(ExitCode.OK, "east plan failback rebuilt"))
                .contains("replicate from scratch: rebuilt-0 (a replica was rebuilt");
        failBack(
                "rebuilt",
                " --overwrite-local --confirm-loss "
                        + (sites.west().offsets().require(log).highWatermark() - 2));

        awaitTables(sites.east(), log, "a", "b", "filler");
        eventually(() -> assertThat(
                        sites.west().mirrors().read(StateView::salvages).values())
                .filteredOn(salvage -> salvage.topic().equals("rebuilt"))
                .as("east still has key a")
                .extracting(RecordValue.Salvage::fromOffset)
                .containsExactly(1L));
    }
}
