// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.prefix;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.LogRange;
import io.kmirrord.daemon.coordinator.sync.groups.LogRanges;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchTiming;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.ParallelFetches;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The source has the topics west.orders and other; the mirror removes west. and adds dr. */
final class PrefixedClientsTest {
    private static final TopicNames NAMES = new TopicNames("west.", "dr.");
    private static final Uuid ID = new Uuid(1, 1);
    private static final TopicPartition AT_SOURCE = new TopicPartition("west.orders", 0);
    private static final TopicPartition LOCAL = new TopicPartition("dr.orders", 0);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);

    private final FakeSource source = new FakeSource();
    private final WireClient client = new PrefixedWireClient(source, NAMES);
    private final FakeAdmin sourceAdmin = new FakeAdmin();
    private final SourceAdmin admin = new PrefixedAdmin(sourceAdmin, NAMES);

    private void topics(Uuid id, String... names) {
        source.metadata(new ClusterMetadata(
                "west",
                Map.of(),
                Stream.of(names)
                        .map(name -> new ClusterMetadata.Topic(name, id, Errors.NONE, false, List.of()))
                        .toList()));
    }

    @Test
    void aListingHasLocalNamesAndInternalTopics() {
        topics(ID, "west.orders", "other", "__transaction_state");

        assertThat(client.metadata(TopicSelection.all()).join().topics())
                .extracting(ClusterMetadata.Topic::name)
                .containsExactly("dr.orders", "__transaction_state");
    }

    @Test
    void aNameWithoutThePrefixIsUnknownAndDoesNotAffectTheOthers() {
        topics(ID, "west.orders");
        sourceAdmin.fake().log(AT_SOURCE, 3, 9);
        sourceAdmin.fake().log(OTHER, 0, 1);

        assertThat(client.metadata(TopicSelection.names("dr.orders", "other"))
                        .join()
                        .topics())
                .extracting(topic -> topic.name() + " " + topic.error())
                .containsExactly("dr.orders NONE", "other UNKNOWN_TOPIC_OR_PARTITION");
        assertThat(client.listOffsets(Map.of(OTHER, OffsetSpec.latest())).join())
                .isEqualTo(Map.of(OTHER, new ListedOffset(Errors.UNKNOWN_TOPIC_OR_PARTITION, -1)));
        LogRanges logs = admin.groups().logs(Set.of(LOCAL, OTHER));
        assertThat(logs.ranges()).isEqualTo(Map.of(LOCAL, new LogRange(3, 9)));
        assertThat(logs.failed()).containsOnlyKeys(OTHER);
    }

    @Test
    void aSourceWithoutTopicIdsFailsWithAnUnwrappedFatalError() {
        topics(Uuid.ZERO_UUID, "west.orders");

        assertThat(client.metadata(TopicSelection.all())
                        .handle((response, problem) -> problem)
                        .join())
                .isInstanceOfSatisfying(
                        WireException.class, e -> assertThat(e.category()).isEqualTo(ErrorCategory.FATAL))
                .hasMessageContainingAll("no topic id for 'west.orders'", "Kafka 2.8");
    }

    @Test
    void groupOffsetsAndAssignmentsHaveLocalNames() {
        CommittedOffset offset = new CommittedOffset(5, 0, "");
        for (TopicPartition partition : List.of(AT_SOURCE, OTHER)) {
            sourceAdmin.fake().commit("app", partition, offset);
        }
        sourceAdmin.fake().assign("app", AT_SOURCE);

        assertThat(admin.groups().offsets(Set.of("app")).offsets()).isEqualTo(Map.of("app", Map.of(LOCAL, offset)));
        assertThat(admin.groups().assignments(Set.of("app"))).isEqualTo(Map.of("app", Set.of(LOCAL)));
    }

    @Test
    void theProfileAllowsTopicsByTheirSourceNames() {
        SourcePolicy policy =
                new SourcePolicy(TopicPatterns.parse(List.of("west.orders", "dr.*")), null, "the profile", NAMES);

        assertThat(policy.refusal("dr.orders")).isNull();
        assertThat(policy.refusal("dr.salaries")).contains("does not allow its source name 'west.salaries'");
    }

    @Test
    void aFetchUsesTheSourceNameAndAnAbandonedResultIsClosed() {
        List<FetchPosition> sent = new ArrayList<>();
        CompletableFuture<FetchResult> response = new CompletableFuture<>();
        ParallelFetches fetches = new PrefixedFetches(Renaming.ofPartitions(NAMES)).of(new ParallelFetches() {
            @Override
            public Optional<CompletableFuture<FetchResult>> fetch(FetchPosition position) {
                sent.add(position);
                return Optional.of(response);
            }

            @Override
            public void close() {}
        });
        EmptyResult result = new EmptyResult(List.of(), false, 0, new AtomicBoolean());

        fetches.fetch(new FetchPosition(new TopicIdPartition(ID, LOCAL), 7, 3, 2, 100))
                .orElseThrow()
                .cancel(false);
        response.complete(result);

        assertThat(sent).containsExactly(new FetchPosition(new TopicIdPartition(ID, AT_SOURCE), 7, 3, 2, 100));
        assertThat(result.closed()).isTrue();
    }

    private record EmptyResult(
            List<FetchedPartition> partitions, boolean throttled, int sizeInBytes, AtomicBoolean closed)
            implements FetchResult {
        @Override
        public BrokerConnection connection() {
            throw new AssertionError("an abandoned result is not read");
        }

        @Override
        public FetchTiming timing() {
            throw new AssertionError("an abandoned result is not read");
        }

        @Override
        public void close() {
            closed.set(true);
        }
    }
}
