// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.DestinationClient;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.security.KafkaSecurity;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads partitions as a {@link PartitionRun} does: first at the end, for the bounds, and then from the start. */
final class SharedFetchesTest {
    private static final int COUNT = 2_000;
    private static final int WINDOW = 200;
    private static final int MAX_BYTES = 1 << 20;
    private static final FakeBatch RECORD = FakeBatch.of(0, 1, 0);
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, COUNT)
            .mapToObj(number -> new TopicPartition("wide", number))
            .toList();

    private final FakeSource source = new FakeSource();
    private final FakeSource destination = new FakeSource();
    private final FakeAdmin admin = new FakeAdmin();
    private final Connections connections = new Connections(
            new SourceConnection(
                    SourceProfile.unlisted(MirrorSettings.usable(Map.of("source.bootstrap.servers", "west:1"))
                            .orElseThrow()
                            .source()),
                    source),
            admin,
            new DestinationClient(destination, KafkaSecurity.of(Map.of())),
            admin.configs(),
            MAX_BYTES);

    @BeforeEach
    void createTopic() {
        List<ClusterMetadata.Partition> partitions = IntStream.range(0, COUNT)
                .mapToObj(number ->
                        new ClusterMetadata.Partition(number, 1, 0, List.of(1, 2), List.of(1, 2), Errors.NONE))
                .toList();
        for (FakeSource cluster : List.of(source, destination)) {
            cluster.applyOptions();
            cluster.metadata(new ClusterMetadata(
                    "id",
                    Map.of(),
                    List.of(new ClusterMetadata.Topic("wide", new Uuid(1, 2), Errors.NONE, false, partitions))));
        }
        connections.expect(PARTITIONS.subList(0, 3));
    }

    private ReplicaReader onSource(int number) throws InterruptedException {
        return connections.source(1, connections.atSource(PARTITIONS.get(number)));
    }

    private static void assertReads(ReplicaReader reader, long end) throws InterruptedException {
        LogPart bounds = Connections.await(reader.read(end, 1));
        assertThat(List.of(bounds.logStart(), bounds.highWatermark())).containsExactly(0L, end);
        if (end > 0) {
            assertThat(Connections.await(reader.read(0, MAX_BYTES)).bytes()).isEqualTo(ByteBuffer.wrap(RECORD.bytes()));
        }
    }

    @Test
    void emptyAndSmallPartitionsShareTheirFetchesOnEveryBroker() throws InterruptedException {
        for (int odd = 1; odd < COUNT; odd += 2) {
            source.append(PARTITIONS.get(odd), RECORD);
            destination.append(PARTITIONS.get(odd), RECORD);
        }

        for (int number = 0; number < COUNT; number++) {
            connections.expect(PARTITIONS.subList(number, Math.min(COUNT, number + WINDOW)));
            Connections.Found here = connections.here(PARTITIONS.get(number));
            for (ReplicaReader reader :
                    List.of(onSource(number), connections.replica(1, here), connections.replica(2, here))) {
                assertReads(reader, number % 2);
            }
        }

        assertThat(source.takeFetches())
                .as("two for each window, and more if a lookup expires")
                .hasSizeBetween(20, 40);
        assertThat(destination.takeFetches()).hasSizeBetween(40, 80);
        assertThat(source.openSlices() + destination.openSlices()).isZero();
    }

    @Test
    void aRepeatedOrUnexpectedReadGoesToTheBroker() throws InterruptedException {
        PARTITIONS.subList(0, 3).forEach(partition -> source.append(partition, RECORD));
        ReplicaReader first = onSource(0);
        assertReads(first, 1);
        assertThat(source.takeFetches()).hasSize(2);

        Connections.await(first.read(0, MAX_BYTES));
        assertThat(source.takeFetches()).as("a difference is read again").hasSize(1);

        ReplicaReader lagging = onSource(1);
        Connections.await(lagging.read(0, 1));
        Connections.await(lagging.read(0, MAX_BYTES));
        assertThat(source.takeFetches()).as("the destination ends earlier").hasSize(2);
    }

    @Test
    void onlyTheBoundsOfALargePartitionAreFetchedAhead() throws InterruptedException {
        source.append(PARTITIONS.get(1), FakeBatch.of(0, 101, 0));

        assertReads(onSource(0), 0);

        assertThat(source.fetchedBytes()).isZero();
    }

    @Test
    void aDeniedPartitionFailsAlone() throws InterruptedException {
        source.denyBelow(PARTITIONS.get(1), 1);

        assertReads(onSource(0), 0);
        assertThatThrownBy(() -> assertReads(onSource(1), 0)).hasMessageContaining("TOPIC_AUTHORIZATION_FAILED");
        assertReads(onSource(2), 0);
    }

    @Test
    void aFailedSharedFetchLeavesEachPartitionToItsOwn() throws InterruptedException {
        source.failNext(1);

        for (int number = 0; number < 3; number++) {
            assertReads(onSource(number), 0);
        }

        assertThat(source.takeFetches()).hasSize(1 + 3);
    }
}
