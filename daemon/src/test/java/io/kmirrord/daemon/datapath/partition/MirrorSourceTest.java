// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MirrorSourceTest {
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("m", new UUID(1, 2), 0), "orders");

    private final FakeSource client = new FakeSource();
    private final MirrorSource source = new MirrorSource(
            client,
            new FakeAdmin(),
            new SourcePositions(client, StateTopicConfig.of("127.0.0.1:1"), "destination"),
            SourcePolicy.EVERYTHING);

    @Test
    void theTopicsOfManyCallersShareARequestAndAMissingOneFailsAlone() {
        ClusterMetadata empty = new ClusterMetadata("source", Map.of(), List.of());
        CompletableFuture<ClusterMetadata> first = new CompletableFuture<>();
        client.holdMetadata(first);
        List<CompletableFuture<SourceTopic>> topics = IntStream.range(0, 500)
                .mapToObj(number ->
                        source.topic(new MirrorPartition(new PartitionId("m", new UUID(1, number), 0), "t" + number)))
                .toList();
        client.metadata(new ClusterMetadata(
                "source",
                Map.of(),
                IntStream.range(0, 499)
                        .mapToObj(number -> new ClusterMetadata.Topic(
                                "t" + number, new Uuid(1, number), Errors.NONE, false, List.of()))
                        .toList()));

        first.complete(empty);

        assertThat(client.metadataRequests())
                .hasSize(2)
                .last()
                .isInstanceOfSatisfying(
                        TopicSelection.Names.class,
                        request -> assertThat(request.names()).hasSize(499));
        assertThat(topics.subList(1, 499)).allSatisfy(topic -> assertThat(topic).isCompleted());
        assertThat(List.of(topics.get(0), topics.get(499))).allMatch(CompletableFuture::isCompletedExceptionally);

        assertThat(source.topic(PARTITION)).isCompletedExceptionally();
        assertThat(client.metadataRequests()).last().isEqualTo(TopicSelection.names("orders"));
    }

    @Test
    void cancelledReadsLeaveNoRequestForASourceThatDoesNotRespond() {
        CompletableFuture<ClusterMetadata> topics = new CompletableFuture<>();
        CompletableFuture<ClusterMetadata> positions = new CompletableFuture<>();
        client.holdMetadata(topics);
        assertThat(source.topic(PARTITION)).isNotDone();
        client.holdMetadata(positions);
        assertThat(source.position(PARTITION)).isNotDone();
        Cancellation cancellation = new Cancellation();
        MirrorSource cancellable = source.until(cancellation);
        List<CompletableFuture<?>> reads = List.of(cancellable.topic(PARTITION), cancellable.position(PARTITION));

        cancellation.cancel();

        assertThat(reads).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(cancellable.topic(PARTITION)).isCompletedExceptionally();
        topics.complete(EngineFixture.orders(1));
        positions.complete(EngineFixture.orders(1));
        assertThat(client.metadataRequests()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "TOPIC_AUTHORIZATION_FAILED, SOURCE_UNAUTHORIZED",
        "UNKNOWN_TOPIC_OR_PARTITION, SOURCE_UNREACHABLE",
        "LEADER_NOT_AVAILABLE, SOURCE_UNREACHABLE",
    })
    void theReasonForAMissingTopicIsReported(Errors answered, FailureCode code) {
        client.metadata(new ClusterMetadata(
                "source",
                Map.of(),
                List.of(new ClusterMetadata.Topic("orders", new Uuid(1, 2), answered, false, List.of()))));
        assertThatThrownBy(() -> source.topic(PARTITION).join())
                .cause()
                .isInstanceOfSatisfying(
                        EffectFailure.class,
                        failure -> assertThat(failure.failure().code()).isEqualTo(code));
    }

    @ParameterizedTest
    @CsvSource({
        "TOPIC_AUTHORIZATION_FAILED, SOURCE_UNAUTHORIZED",
        "UNSUPPORTED_VERSION, SOURCE_UNSUPPORTED",
        "UNKNOWN_TOPIC_ID, SOURCE_UNREACHABLE",
        "NOT_LEADER_OR_FOLLOWER, SOURCE_UNREACHABLE",
    })
    void aTopicIdUnknownToOneBrokerDoesNotIndicateARecreatedTopic(Errors answered, FailureCode code) {
        assertThat(SourceEffects.refused(answered, "no").failure().code()).isEqualTo(code);
    }
}
