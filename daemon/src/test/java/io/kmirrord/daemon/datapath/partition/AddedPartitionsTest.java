// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddedPartitionsTest {
    @Test
    void onlyAddedPartitionsRequestADiscoveryAndOnlyOnce(@TempDir Path salvages) {
        try (EngineFixture fixture = new EngineFixture(salvages)) {
            fixture.source.metadata(orders(2, 1));
            fixture.mirror(0, Map.of("source.bootstrap.servers", "127.0.0.1:1", "source.metadata.poll.ms", "100"));
            fixture.desired(0, Desired.MIRRORING);
            fixture.recorded(StateName.MIRRORING);
            fixture.led(1 << 20);

            respond(fixture, orders(2, 1));
            respond(fixture, orders(2, 2));
            assertThat(requests(fixture))
                    .as("after the first view and an election")
                    .isEmpty();

            respond(fixture, orders(3, 2));
            fixture.await(() -> !requests(fixture).isEmpty());
            respond(fixture, orders(2, 2));
            respond(fixture, orders(3, 1));
            assertThat(requests(fixture)).singleElement().isInstanceOf(DaemonRequest.SyncRequest.class);
        }
    }

    /** Returns after the engine has processed a response with this metadata. */
    private static void respond(EngineFixture fixture, ClusterMetadata metadata) {
        fixture.source.metadata(metadata);
        int before = fixture.source.metadataRequests().size();
        fixture.await(() -> fixture.source.metadataRequests().size() > before + 2);
    }

    private static Collection<DaemonRequest> requests(EngineFixture fixture) {
        return fixture.topic.ask(
                view -> view.openRequests("m", System.currentTimeMillis()).values());
    }

    private static ClusterMetadata orders(int partitions, int leader) {
        List<ClusterMetadata.Partition> all = IntStream.range(0, partitions)
                .mapToObj(number ->
                        new ClusterMetadata.Partition(number, leader, 5, List.of(1, 2), List.of(1, 2), Errors.NONE))
                .toList();
        return new ClusterMetadata(
                "source",
                Map.of(),
                List.of(new ClusterMetadata.Topic("orders", new Uuid(1, 2), Errors.NONE, false, all)));
    }
}
