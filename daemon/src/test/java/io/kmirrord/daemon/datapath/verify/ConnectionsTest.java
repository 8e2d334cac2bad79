// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.DestinationClient;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.security.KafkaSecurity;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class ConnectionsTest {
    private static final int COUNT = 600;

    private final FakeSource source = new FakeSource();
    private final FakeAdmin admin = new FakeAdmin();
    private final Connections connections = new Connections(
            new SourceConnection(
                    SourceProfile.unlisted(MirrorSettings.usable(Map.of("source.bootstrap.servers", "west:1"))
                            .orElseThrow()
                            .source()),
                    source),
            admin,
            new DestinationClient(new FakeSource(), KafkaSecurity.of(Map.of())),
            admin.configs(),
            1);

    @Test
    void partitionsShareTheirLookupsAndAMissingOneFailsAlone() throws InterruptedException {
        source.metadata(new ClusterMetadata(
                "west",
                Map.of(),
                List.of(new ClusterMetadata.Topic(
                        "wide",
                        new Uuid(1, 2),
                        Errors.NONE,
                        false,
                        IntStream.range(0, COUNT)
                                .mapToObj(number -> new ClusterMetadata.Partition(
                                        number, number % 3, 0, List.of(number), List.of(number), Errors.NONE))
                                .toList()))));
        List<TopicPartition> partitions = IntStream.rangeClosed(0, COUNT)
                .mapToObj(number -> new TopicPartition("wide", number))
                .toList();
        connections.expect(partitions);

        for (TopicPartition partition : partitions.subList(0, COUNT)) {
            Connections.Found found = connections.atSource(partition);
            assertThat(found.partition().topicPartition()).isEqualTo(partition);
            assertThat(found.metadata().isr()).containsExactly(partition.partition());
        }
        assertThat(source.metadataRequests())
                .as("one for each leader, and more if a lookup expires")
                .hasSizeBetween(3, COUNT / 10);
        assertThatThrownBy(() -> connections.atSource(partitions.getLast()))
                .hasMessageContaining("UNKNOWN_TOPIC_OR_PARTITION for wide-600");
    }
}
