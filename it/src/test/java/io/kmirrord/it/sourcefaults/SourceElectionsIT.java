// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.LaggingLeaders;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.RepeatedReader;
import io.kmirrord.it.fixture.SavedRecords;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The source alternately elects leaders that lack records while it is mirrored. A mirror follows them if it is configured to, and otherwise
 * changes nothing.
 */
@Tag("sources")
class SourceElectionsIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int COMMON = 100;
    private static final String SWITCH = "mirror.support.unclean.leader.election";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture follower;
    private static MirrorFixture strict;
    private static LaggingLeaders elections;

    @BeforeAll
    static void start() {
        source = Sites.source(CLUSTERS);
        Site site = CLUSTERS.manage(Site.start(CLUSTERS, "destination", Sites.destination()));
        follower = MirrorFixture.between(CLUSTERS, "follower", source, site, Map.of(SWITCH, "true"));
        strict = MirrorFixture.between(CLUSTERS, "strict", source, site, Map.of());
        elections = new LaggingLeaders(source, follower.sourceOffsets().admin());
    }

    /** The steps of one topic. */
    private static final class Story implements AutoCloseable {
        private final MirrorFixture fixture;
        private final TopicPartition partition;
        private final SavedRecords saved;
        private final long began = System.nanoTime();
        private final List<RepeatedReader> readers = new ArrayList<>();

        Story(MirrorFixture fixture, String topic) {
            this.fixture = fixture;
            this.partition = new TopicPartition(topic, 0);
            this.saved = new SavedRecords(fixture);
            Records.create(source, new NewTopic(topic, Map.of(0, List.of(1, 2))).configs(LaggingLeaders.ALLOWED));
            write(COMMON, "common");
            fixture.startTopics(List.of(topic));
            await(StateName.MIRRORING);
            fixture.awaitMirrored(List.of(topic));
            for (String isolation : List.of("read_uncommitted", "read_committed")) {
                RepeatedReader reader = new RepeatedReader(fixture.destination(), partition, isolation);
                readers.add(reader);
                reader.awaitPass();
            }
        }

        void write(int count, String text) {
            Records.write(source, partition, count, text);
        }

        /** Writes records that are replicated, and later lost. */
        void copy(int count, String text) {
            write(count, text);
            fixture.awaitMirrored(List.of(partition.topic()));
        }

        /** One transaction that commits and one that aborts. */
        void transactions(String id) throws Exception {
            try (Producer<String, String> producer = Clients.transactional(source.bootstrapServers(), id)) {
                for (boolean commit : List.of(true, false)) {
                    producer.beginTransaction();
                    for (int i = 0; i < 5; i++) {
                        Clients.send(producer, partition.topic(), 0, id + "-" + commit + "-" + i);
                    }
                    if (commit) {
                        producer.commitTransaction();
                    } else {
                        producer.abortTransaction();
                    }
                }
            }
        }

        void await(StateName state) {
            // This client's view may be older than the state that the test has just observed elsewhere.
            fixture.mirrors().topic().readToEnd(view -> 0).join();
            fixture.mirrors().awaitState(fixture.mirror(), partition.topic(), 1, state, SOON);
        }

        Recorded recorded() {
            return Objects.requireNonNull(fixture.mirrors()
                    .states(fixture.mirror(), partition.topic())
                    .get(0));
        }

        void request(Desired desired) {
            fixture.mirrors().request(fixture.mirror(), List.of(partition.topic()), desired);
        }

        Map<Integer, ByteBuffer> bytes() {
            return LogBytes.ofAll(fixture.destination(), partition);
        }

        /**
         * Requires that the mirror truncated and salvaged the records that the source lost from an offset, and continues. Returns the time
         * of the recovery.
         */
        long requireFollowed(long from) {
            saved.require(partition, from);
            await(StateName.MIRRORING);
            fixture.awaitMirrored(List.of(partition.topic()));
            long recovered = System.nanoTime();
            new Equality(fixture).require(List.of(partition.topic()));
            requireReaders(recovered);
            return recovered;
        }

        /** Requires that consumers, also those of the other replicas, see one record at each offset. */
        void requireReaders(long since) {
            for (RepeatedReader reader : readers) {
                assertThat(reader.requireOneRecordAtEachOffset(since)).isGreaterThanOrEqualTo(COMMON);
            }
        }

        void requireReadersOfEveryReplica(long since) {
            new Equality(fixture).requireOnEveryLeader(partition);
            requireReaders(since);
            await(StateName.MIRRORING);
        }

        void remember() {
            saved.remember(partition);
        }

        @Override
        public void close() {
            readers.forEach(RepeatedReader::close);
            request(Desired.STOPPED);
            await(StateName.STOPPED);
        }
    }

    @Test
    void alternatingElectionsAreFollowedWithSupport() throws Exception {
        try (Story story = new Story(follower, "to-and-fro")) {
            story.transactions("before");
            story.copy(10, "common too");
            long common = end(story);
            KafkaNode away = elections.lag(story.partition);
            story.transactions("lost-first");
            story.copy(60, "lost by the first election");
            story.remember();

            away = elections.elect(story.partition, away);
            story.write(30, "lost by the second election");
            long first = story.requireFollowed(common);
            story.requireReadersOfEveryReplica(first);
            story.remember();

            // The first leader returns with its log: the truncated records are back, and those that replaced them are
            // removed.
            away = elections.elect(story.partition, away);
            story.write(45, "lost by the third election");
            long second = story.requireFollowed(common);
            story.requireReadersOfEveryReplica(second);
            story.remember();

            away = elections.elect(story.partition, away);
            story.write(20, "stays");
            long third = story.requireFollowed(common);
            elections.restore(story.partition, away);
            story.write(10, "stays too");
            story.fixture.awaitMirrored(List.of(story.partition.topic()));
            new Equality(follower).require(List.of(story.partition.topic()));
            story.requireReadersOfEveryReplica(third);
            assertThat(story.readers)
                    .allSatisfy(
                            reader -> assertThat(reader.offsetsThatChanged()).isPositive());
        }
    }

    /** Only the leader epochs distinguish the records: their number and batch sizes are the same. */
    @Test
    void aSourceWithAnUnchangedEndOffsetIsFollowed() throws Exception {
        try (Story story = new Story(follower, "same-end")) {
            KafkaNode away = elections.lag(story.partition);
            story.copy(60, "lost");
            story.remember();
            // Nothing is fetched until the new leader has the former leader's end offset.
            story.request(Desired.PAUSED);
            story.await(StateName.PAUSED);
            away = elections.elect(story.partition, away);
            story.write(60, "stay");
            story.request(Desired.MIRRORING);
            long recovered = story.requireFollowed(COMMON);
            elections.restore(story.partition, away);
            story.requireReadersOfEveryReplica(recovered);
        }
    }

    @Test
    @DisplayName(
            "Replica that missed a truncation: an absent replica is not awaited, and recovers whether epochs rise or fall")
    void aReplicaThatIsOffline() throws Exception {
        try (Story story = new Story(follower, "replica-away")) {
            KafkaNode away = elections.lag(story.partition);
            story.copy(60, "lost by the first election");
            story.remember();
            int leader = follower.destinationLeader(story.partition).id();
            KafkaNode dead = follower.destination().node(leader % 3 + 1);
            LaggingLeaders destination = new LaggingLeaders(
                    follower.destination(), follower.destinationOffsets().admin());
            dead.kill();
            destination.awaitInSync(story.partition, 2);

            away = elections.elect(story.partition, away);
            story.write(30, "lost by the second election");
            story.saved.require(story.partition, COMMON);
            story.await(StateName.MIRRORING);
            follower.awaitMirrored(List.of(story.partition.topic()));
            long recovered = System.nanoTime();
            destination.restore(story.partition, dead);
            new Equality(follower).require(List.of(story.partition.topic()));
            story.requireReadersOfEveryReplica(recovered);
            story.remember();

            dead = follower.destination()
                    .node(follower.destinationLeader(story.partition).id() % 3 + 1);
            dead.kill();
            destination.awaitInSync(story.partition, 2);
            away = elections.elect(story.partition, away);
            story.write(45, "stays");
            story.saved.require(story.partition, COMMON);
            story.await(StateName.MIRRORING);
            follower.awaitMirrored(List.of(story.partition.topic()));
            destination.restore(story.partition, dead);
            recovered = story.requireFollowed(COMMON);
            elections.restore(story.partition, away);
            story.requireReadersOfEveryReplica(recovered);
        }
    }

    @Test
    void withoutSupportNothingIsTouched() throws Exception {
        try (Story story = new Story(strict, "untouched")) {
            KafkaNode away = elections.lag(story.partition);
            story.copy(60, "lost and found");
            story.remember();
            Map<Integer, ByteBuffer> copy = story.bytes();
            assertThat(copy).hasSize(3);

            away = elections.elect(story.partition, away);
            story.write(30, "never copied");
            requireRefused(story, copy);
            // A retry alone changes nothing.
            Recorded failed = story.recorded();
            story.request(Desired.MIRRORING);
            strict.mirrors()
                    .awaitFailedAgain(
                            strict.mirror(), story.partition.topic(), FailureCode.SOURCE_DIVERGED, failed, SOON);
            requireRefused(story, copy);

            // The first leader returns, so the source has all records of the mirror partition.
            away = elections.elect(story.partition, away);
            story.write(45, "lost in the end");
            requireRefused(story, copy);
            story.request(Desired.MIRRORING);
            story.await(StateName.MIRRORING);
            new Equality(strict).require(List.of(story.partition.topic()));
            assertThat(story.saved.count(story.partition)).isZero();
            story.requireReaders(story.began);
            story.remember();
            copy = story.bytes();

            away = elections.elect(story.partition, away);
            requireRefused(story, copy);
            strict.define(Map.of(SWITCH, "true"));
            story.request(Desired.MIRRORING);
            long recovered = story.requireFollowed(COMMON);
            elections.restore(story.partition, away);
            story.requireReadersOfEveryReplica(recovered);
        } finally {
            strict.define(Map.of());
        }
    }

    private static void requireRefused(Story story, Map<Integer, ByteBuffer> copy) {
        assertThat(strict.mirrors()
                        .awaitFailed(strict.mirror(), story.partition.topic(), 1, FailureCode.SOURCE_DIVERGED, SOON))
                .contains("the destination has epoch");
        // Both source brokers were down during the election. Until the next sync, that outage can displace the advice
        // from the screen.
        Awaitility.await()
                .atMost(SOON)
                .untilAsserted(() -> assertThat(Console.at(
                                        strict.destination(),
                                        "describe",
                                        strict.mirror(),
                                        "--topics",
                                        story.partition.topic())
                                .out())
                        .containsIgnoringWhitespaces(SWITCH + "=true and run `mirrorctl recover"));
        assertThat(story.bytes()).isEqualTo(copy);
    }

    private static long end(Story story) {
        return story.fixture.destinationOffsets().require(story.partition).highWatermark();
    }

    @Test
    void theSourceCheckPassesWhileLeadersMove() {
        TopicPartition partition = new TopicPartition("moving", 0);
        Records.create(source, new NewTopic(partition.topic(), Map.of(0, List.of(1, 2))));
        Leaders leaders = new Leaders(strict.sourceOffsets().admin());
        AtomicBoolean checking = new AtomicBoolean(true);
        CompletableFuture<Void> moves = CompletableFuture.runAsync(() -> {
            while (checking.get()) {
                leaders.moveOn(partition);
            }
        });
        try {
            for (int i = 0; i < 10; i++) {
                Console check = Console.at(
                        strict.destination(),
                        "create",
                        "checked-" + i,
                        "--source",
                        source.bootstrapServers(),
                        "--topics",
                        "moving",
                        "--check");
                assertThat(check.exitCode()).as(check.out() + check.err()).isZero();
            }
        } finally {
            checking.set(false);
            moves.join();
        }
    }
}
