// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import static io.kmirrord.it.crash.CrashSite.partition;
import static io.kmirrord.it.crash.CrashSite.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.LogBytes.Marker;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.LogBatch;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The leader's daemon crashes between every two effects of every state, once per topic, and the result is the same as without the crash.
 * Each test runs one lifecycle of {@link Life}. Its topics run through it together, so that daemons also crash concurrently.
 */
@Tag("crash")
class CrashPointsIT {
    private static final int COPIED = 100;
    private static final int LOCAL = 30;
    private static final int ROUNDS = 4;
    /**
     * Leader epoch distances at which the source's epoch stays above or near the destination's after one or two leader changes on the
     * destination.
     */
    private static final int ABOVE = -5;

    private static final int NEAR = 1;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CrashSite site;
    private static MirrorFixture fixture;
    private static KafkaCluster source;
    private static KafkaCluster destination;

    @BeforeAll
    static void start() {
        site = CrashSite.start(CLUSTERS);
        fixture = site.fixture();
        source = fixture.source();
        destination = fixture.destination();
    }

    /** The steps that topics run through. There is one topic for each point, named after the first argument. */
    private interface Story {
        void tell(String name, List<String> points) throws Exception;
    }

    /**
     * Runs a lifecycle until a crash has occurred at each of its points. A point that is passed only once is missed if the daemon crashed
     * for another topic at that moment; the lifecycle is then repeated for that point.
     */
    private static void live(String name, List<String> points, Story story) throws Exception {
        List<String> left = points;
        for (int round = 0; !left.isEmpty(); round++) {
            assertThat(round).as("never reached: %s", left).isLessThan(ROUNDS);
            story.tell(name + "-" + round, left);
            left = site.missed();
        }
    }

    private static void live(Life life, Story story) throws Exception {
        live(life.name().toLowerCase(Locale.ROOT).replace('_', '-'), life.points(), story);
    }

    /** Creates a topic for each point on the source, with a replica on each source broker. */
    private static Map<String, String> topics(String name, List<String> points) throws Exception {
        return assigned(name, points, List.of(1, 2), Map.of());
    }

    private static Map<String, String> assigned(
            String name, List<String> points, List<Integer> brokers, Map<String, String> configs) throws Exception {
        Map<String, String> topics = new LinkedHashMap<>();
        points.forEach(point -> topics.put(name + "-" + topics.size(), point));
        fixture.sourceOffsets()
                .admin()
                .createTopics(topics.keySet().stream()
                        .map(topic -> new NewTopic(topic, Map.of(0, brokers)).configs(configs))
                        .toList())
                .all()
                .get();
        return topics;
    }

    /** As {@link #topics}, with records that are already replicated. */
    private static Map<String, String> mirrored(String name, List<String> points) throws Exception {
        Map<String, String> topics = topics(name, points);
        write(source, topics.keySet(), COPIED);
        site.mirror(topics.keySet());
        return topics;
    }

    @Test
    @Tag("invariant")
    void aHandfulOfStops() throws Exception {
        List<String> points = List.of(
                CrashPlan.after("STOPPING/REMOVING_FETCHER AnnounceState"),
                CrashPlan.after("STOPPING/RAISING_EPOCH RaiseEpoch"),
                CrashPlan.after("STOPPING/ABORTING AbortOpen"),
                CrashPlan.after("STOPPING/MARKING PutMark"),
                CrashPlan.after("STOPPING/OPENING OpenPartition"));
        assertThat(Life.STOPPED.points()).containsAll(points);
        live("few-stops", points, CrashPointsIT::stop);
    }

    @Test
    @Tag("invariant")
    void aHandfulOfTruncations() throws Exception {
        List<String> points = List.of(
                CrashPlan.after("PREPARING/Salvaging Salvage"),
                CrashPlan.after("PREPARING/Cutting PersistState"),
                CrashPlan.after("PREPARING/Cutting Truncate"));
        assertThat(Life.LOCAL_WRITES.points()).containsAll(points);
        live("few-cuts", points, CrashPointsIT::startOverLocalWrites);
    }

    @Test
    void stopped() throws Exception {
        live(Life.STOPPED, CrashPointsIT::stop);
    }

    private static void stop(String name, List<String> points) throws Exception {
        Map<String, String> topics = mirrored(name, points);
        try (OpenTransaction one = OpenTransaction.in(source, topics.keySet());
                OpenTransaction two = OpenTransaction.in(source, topics.keySet())) {
            fixture.awaitMirrored(topics.keySet());
            site.order(topics);
            site.request(topics.keySet(), Desired.STOPPED);
            site.awaitCrashes(topics, StateName.STOPPED);
            site.requireStopped(topics.keySet(), COPIED + 2, 2);
            one.abort();
            two.abort();
        }
        // The records that were written in the meantime are truncated, and replication continues where it stopped.
        fixture.startTopics(topics.keySet(), false);
        site.requireMirroring(topics.keySet());
    }

    @Test
    void stoppedWithAnOffsetGap() throws Exception {
        int gap = 1_000_000_000;
        live(Life.OFFSET_GAP, (name, points) -> {
            Map<String, String> topics = mirrored(name, points);
            try (OpenTransaction open = OpenTransaction.in(source, topics.keySet())) {
                fixture.awaitMirrored(topics.keySet());
                site.order(topics);
                fixture.mirrors().stopWithGap(fixture.mirror(), topics.keySet(), gap);
                site.awaitCrashes(topics, StateName.STOPPED);
                site.requireStopped(topics.keySet(), COPIED + 1, 1 + gap);
                open.abort();
            }
            assertThat(topics.keySet())
                    .map(topic -> site.state(topic).memory().offsetGaps().own())
                    .containsOnly((long) gap);
            fixture.startTopics(topics.keySet(), false);
            site.requireMirroring(topics.keySet());
        });
    }

    @Test
    void stoppedWithoutTheMark() throws Exception {
        live(Life.UNMARKED, (name, points) -> {
            Map<String, String> topics = stateLogs(name, points);
            site.order(topics);
            site.request(topics.keySet(), Desired.STOPPED);
            site.awaitCrashes(topics, StateName.STOPPED);
            site.requireUnmarked(topics.keySet(), COPIED, 0);
        });
    }

    @Test
    void stoppedAgainWithoutTheMark() throws Exception {
        live(Life.STOPPED_AGAIN, (name, points) -> {
            Map<String, String> topics = stateLogs(name, points);
            site.request(topics.keySet(), Desired.STOPPED);
            site.await(topics.keySet(), StateName.STOPPED);
            write(destination, topics.keySet(), 1);
            site.order(topics);
            topics.keySet().forEach(topic -> fixture.mirrors().stopNextGeneration(fixture.mirror(), topic));
            site.awaitCrashes(topics, StateName.STOPPED);
            site.requireUnmarked(topics.keySet(), COPIED, 1);
        });
    }

    private static Map<String, String> stateLogs(String name, List<String> points) throws Exception {
        Map<String, String> topics = assigned(name, points, List.of(1, 2), Map.of("retention.ms", "-1"));
        write(source, topics.keySet(), COPIED);
        site.mirror(topics.keySet());
        return topics;
    }

    @Test
    void rewound() throws Exception {
        live(Life.REWOUND, (name, points) -> {
            Map<String, String> topics = mirrored(name, points);
            try (OpenTransaction one = OpenTransaction.in(source, topics.keySet());
                    OpenTransaction two = OpenTransaction.in(source, topics.keySet())) {
                one.abort();
                two.abort();
            }
            write(source, topics.keySet(), LOCAL);
            assertThat(Poll.until(
                            Duration.ofMinutes(1),
                            () -> fixture.sourceOffsets().everyTransactionHasItsMarker(topics.keySet())))
                    .isTrue();
            rewind(
                    topics,
                    COPIED + 2,
                    batches -> List.of(batches.get(1).header().producerId()));
            for (String topic : topics.keySet()) {
                assertThat(LogBytes.markers(fixture.destinationLeader(partition(topic)), partition(topic))
                                .values())
                        .as(topic)
                        .containsExactlyInAnyOrder(Marker.COMMIT, Marker.ABORT);
            }
            site.requireStopped(topics.keySet(), COPIED + 2, 2);
        });
    }

    @Test
    void rewoundToTheLogStart() throws Exception {
        live(Life.REWOUND_TO_EMPTY, (name, points) -> {
            Map<String, String> topics = mirrored(name, points);
            rewind(topics, 0, batches -> List.of());
            site.requireStopped(topics.keySet(), 0, 0);
        });
    }

    /** Rewinds and opens topics, and requires that what they lost is salvaged and counted once. */
    private static void rewind(Map<String, String> topics, long end, Function<List<LogBatch>, List<Long>> commits) {
        fixture.awaitMirrored(topics.keySet());
        Map<String, Rewind> plan = new LinkedHashMap<>();
        for (String topic : topics.keySet()) {
            site.saved().remember(partition(topic));
            List<LogBatch> batches = LogBytes.batches(fixture.destinationLeader(partition(topic)), partition(topic));
            plan.put(topic, new Rewind(Map.of(0, new Rewind.Target(end, -1, commits.apply(batches))), false));
        }
        site.order(topics);
        fixture.mirrors().rewind(fixture.mirror(), plan);
        site.awaitRewound(topics.keySet());
        plan.replaceAll((topic, rewind) -> rewind.opened());
        fixture.mirrors().rewind(fixture.mirror(), plan);
        site.awaitCrashes(topics, StateName.STOPPED);
        site.await(topics.keySet(), StateName.STOPPED);
        for (String topic : topics.keySet()) {
            site.saved().require(partition(topic), end);
            assertThat(site.state(topic).memory().cuts().count()).as(topic).isOne();
        }
    }

    @Test
    void startedForTheFirstTime() throws Exception {
        live(Life.FIRST_START, (name, points) -> {
            Map<String, String> topics = topics(name, points);
            write(source, topics.keySet(), COPIED);
            deleteBelow(topics.keySet(), COPIED - 40);
            site.order(topics);
            fixture.startTopics(topics.keySet(), false);
            site.awaitCrashes(topics, StateName.MIRRORING);
            site.requireMirroring(topics.keySet());
        });
    }

    private static void deleteBelow(Collection<String> topics, long offset) throws Exception {
        Map<TopicPartition, RecordsToDelete> deletions = new LinkedHashMap<>();
        topics.forEach(topic -> deletions.put(partition(topic), RecordsToDelete.beforeOffset(offset)));
        fixture.sourceOffsets().admin().deleteRecords(deletions).all().get();
    }

    @Test
    void startedOverLocalWrites() throws Exception {
        live(Life.LOCAL_WRITES, CrashPointsIT::startOverLocalWrites);
    }

    private static void startOverLocalWrites(String name, List<String> points) throws Exception {
        startOver(mirrored(name, points), COPIED, false);
    }

    @Test
    void overwritten() throws Exception {
        live(Life.OVERWRITTEN, (name, points) -> {
            Map<String, String> topics = topics(name, points);
            site.mirror(topics.keySet());
            startOver(topics, 0, true);
        });
    }

    private static void startOver(Map<String, String> topics, int copied, boolean overwriteLocal) {
        site.request(topics.keySet(), Desired.STOPPED);
        site.await(topics.keySet(), StateName.STOPPED);
        write(destination, topics.keySet(), LOCAL);
        write(source, topics.keySet(), COPIED / 2);
        topics.keySet().forEach(topic -> site.saved().remember(partition(topic)));
        site.order(topics);
        fixture.startTopics(topics.keySet(), overwriteLocal);
        site.awaitCrashes(topics, StateName.MIRRORING);
        site.requireMirroring(topics.keySet());
        topics.keySet().forEach(topic -> site.saved().require(partition(topic), copied));
    }

    @Test
    void startedDuringSourceLeaderElections() throws Exception {
        // Runs sequentially, because the daemons are kept down for a while.
        for (String only : Life.LOW_EPOCH.points()) {
            live("low-epoch-" + only.substring(0, only.indexOf(' ')), List.of(only), (name, points) -> {
                Map<String, String> topics = topics(name, points);
                write(source, topics.keySet(), COPIED);
                topics.forEach(CrashPointsIT::startWithALowEpoch);
                site.awaitCrashes(topics, StateName.MIRRORING);
                site.requireMirroring(topics.keySet());
            });
        }
    }

    /** The daemon crashes as the topic starts, and stays down until the source's leader epoch has passed that of the new topic. */
    private static void startWithALowEpoch(String topic, String point) {
        site.hold(true);
        Map<String, String> first = Map.of(topic, CrashPlan.before("PREPARING/CheckingSource PersistState"));
        site.order(first);
        CompletableFuture<Void> started = CompletableFuture.runAsync(() -> fixture.startTopics(List.of(topic), false));
        try {
            site.awaitCrashes(first, StateName.MIRRORING);
            electUntil(topic, ABOVE);
            site.order(Map.of(topic, point));
        } finally {
            site.hold(false);
        }
        started.join();
    }

    /** Elects leaders on the source until its leader epoch is at most this far below the destination's. */
    private static void electUntil(String topic, int distance) {
        int epoch = fixture.destinationOffsets().leaderEpoch(partition(topic));
        Leaders elections = new Leaders(fixture.sourceOffsets().admin());
        while (epoch - fixture.sourceOffsets().leaderEpoch(partition(topic)) > distance) {
            elections.moveOn(partition(topic));
        }
    }

    @Test
    void theSourceElectsLeadersDuringAPause() throws Exception {
        live(
                Life.SOURCE_EPOCHS,
                (name, points) ->
                        resumeAfter(name, points, topics -> topics.forEach(topic -> electUntil(topic, ABOVE))));
    }

    @Test
    void theSourceEpochApproachesTheDestinationEpoch() throws Exception {
        live(
                Life.HEADROOM,
                (name, points) ->
                        resumeAfter(name, points, topics -> topics.forEach(topic -> electUntil(topic, NEAR))));
    }

    @Test
    void theSourceDeletesUnreplicatedRecords() throws Exception {
        live(
                Life.GAP,
                (name, points) -> resumeAfter(name, points, topics -> {
                    write(source, topics, COPIED);
                    write(source, topics, COPIED);
                    deleteBelow(topics, 2 * COPIED + COPIED / 2);
                }));
    }

    /** A change during a pause. */
    private interface Meanwhile {
        void happen(Collection<String> topics) throws Exception;
    }

    private static void resumeAfter(String name, List<String> points, Meanwhile meanwhile) throws Exception {
        Map<String, String> topics = mirrored(name, points);
        site.request(topics.keySet(), Desired.PAUSED);
        site.await(topics.keySet(), StateName.PAUSED);
        meanwhile.happen(topics.keySet());
        write(source, topics.keySet(), COPIED);
        site.order(topics);
        site.request(topics.keySet(), Desired.MIRRORING);
        site.awaitCrashes(topics, StateName.MIRRORING);
        site.requireMirroring(topics.keySet());
    }

    @Test
    void pausedAndResumed() throws Exception {
        live(Life.PAUSED, (name, points) -> {
            Map<String, String> topics = mirrored(name, points);
            site.order(topics);
            site.request(topics.keySet(), Desired.PAUSED);
            site.awaitCrashes(topics, StateName.PAUSED);
            site.await(topics.keySet(), StateName.PAUSED);
            write(source, topics.keySet(), COPIED);
            site.request(topics.keySet(), Desired.MIRRORING);
            site.requireMirroring(topics.keySet());
        });
    }

    @Test
    void theLeaderMoves() throws Exception {
        live(Life.MOVED, (name, points) -> {
            Map<String, String> topics = mirrored(name, points);
            site.order(topics);
            Leaders elections = new Leaders(fixture.destinationOffsets().admin());
            topics.keySet().forEach(topic -> elections.moveOn(partition(topic)));
            site.awaitCrashes(topics, StateName.MIRRORING);
            site.requireMirroring(topics.keySet());
        });
    }

    @Test
    void failedAndRetried() throws Exception {
        live(Life.FAILED, (name, points) -> {
            Map<String, String> topics = assigned(name, points, List.of(2), Map.of());
            write(source, topics.keySet(), COPIED);
            source.node(2).kill();
            try {
                site.order(topics);
                fixture.startTopics(topics.keySet(), false);
                site.awaitCrashes(topics, StateName.MIRRORING);
            } finally {
                source.node(2).start();
            }
            site.requireMirroring(topics.keySet());
        });
    }

    @Test
    void theSourceElectsALeaderThatLacksRecords() throws Exception {
        live(Life.UNCLEAN, (name, points) -> {
            Map<String, String> topics = assigned(
                    name,
                    points,
                    List.of(1, 2),
                    Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
            write(source, topics.keySet(), COPIED);
            site.mirror(topics.keySet());
            source.node(2).kill();
            write(source, topics.keySet(), LOCAL);
            fixture.awaitMirrored(topics.keySet());
            topics.keySet().forEach(topic -> site.saved().remember(partition(topic)));
            site.order(topics);
            source.node(1).kill();
            source.node(2).start();
            write(source, topics.keySet(), LOCAL / 2);
            site.awaitCrashes(topics, StateName.MIRRORING);
            source.node(1).start();
            site.requireMirroring(topics.keySet());
            topics.keySet().forEach(topic -> site.saved().require(partition(topic), COPIED));
        });
    }
}
