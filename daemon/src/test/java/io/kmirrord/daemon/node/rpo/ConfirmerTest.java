// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Confirmations.Position;
import io.kmirrord.bridge.rpo.Confirmations.Standing;
import io.kmirrord.bridge.rpo.Confirmations.Status;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.protocol.ClusterMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The topic orders has the partitions 0 and 1, whose leaders have the same numbers. */
final class ConfirmerTest {
    private static final RpoLimit LIMIT = new RpoLimit(new UUID(7, 8), 1, 5, 10_000, 0, true);
    private static final Map<String, RpoLimit> RECORDED = Map.of("orders", LIMIT);
    private static final DaemonRequest.RpoCheck CHECK = new DaemonRequest.RpoCheck(1, 5, true, 0);
    private static final Standing GOOD = new Standing(Status.CONFIRMED, 5, true, false, new Exposure(0, -1));

    private final FakeSource source = new FakeSource();
    private final Confirmer confirmer = new Confirmer("west", "east", 0);
    private Uuid topicId = new Uuid(7, 8);
    private long nowMs;

    private static CompletableFuture<Optional<byte[]>> receipt(Standing... standings) {
        return CompletableFuture.completedFuture(
                Optional.of(new Confirmations.Receipt("User:a", List.of(standings)).toBytes()));
    }

    private void runUntil(long endMs) {
        source.metadata(new ClusterMetadata(
                "west",
                Map.of(),
                List.of(new ClusterMetadata.Topic(
                        "orders",
                        topicId,
                        Errors.NONE,
                        false,
                        Stream.of(0, 1)
                                .map(n -> new ClusterMetadata.Partition(n, n, 0, List.of(n), List.of(n), Errors.NONE))
                                .toList()))));
        for (; nowMs < endMs; nowMs += 250) {
            confirmer.round(
                    source,
                    Stream.of(0, 1)
                            .map(n -> new Confirmer.Local("orders", LIMIT, new Position(LIMIT.topicId(), n, 3, 0)))
                            .toList(),
                    nowMs);
        }
    }

    @Test
    void aHangingBrokerDelaysOnlyItsPartitionsAndRaisesAnAlarmBeforeTheLimit() {
        source.agent((broker, payload) -> broker == 0 ? new CompletableFuture<>() : receipt(GOOD));
        runUntil(4_000);
        assertThat(confirmer.alarms(nowMs)).isEmpty();
        runUntil(6_000);
        assertThat(confirmer.alarms(nowMs)).containsExactly(new RpoReport.Alarm("west", "orders", false));
        runUntil(10_000);
        assertThat(confirmer.alarms(nowMs)).containsExactly(new RpoReport.Alarm("west", "orders", true));
        assertThat(confirmer.meeting(CHECK, nowMs).details()).isEqualTo(Map.of("orders", "1"));
        assertThat(confirmer.disproved(RECORDED)).isEmpty();
    }

    @Test
    void aLeaderWithoutTheFeatureDisprovesTheLimitUntilThatIsRecorded() {
        runUntil(1_000);
        source.agent((broker, payload) -> receipt(GOOD));
        runUntil(2_000);
        assertThat(confirmer.disproved(RECORDED)).isEqualTo(RECORDED);
        assertThat(confirmer.disproved(Map.of("orders", LIMIT.withProven(false))))
                .isEmpty();
    }

    @Test
    void aTopicCountsAsReleasedOnlyWhileNoLeaderHasItsLimit() {
        source.agent((broker, payload) -> receipt(broker == 0 ? Standing.of(Status.NO_LIMIT) : GOOD));
        runUntil(1_000);
        assertThat(confirmer.released()).isEmpty();
        source.agent((broker, payload) -> receipt(Standing.of(Status.NO_LIMIT)));
        runUntil(2_000);
        assertThat(confirmer.released()).containsExactly("orders");
        source.agent((broker, payload) -> receipt(GOOD));
        runUntil(3_000);
        assertThat(confirmer.released()).isEmpty();
    }

    @Test
    void aRecreatedTopicDisprovesTheLimit() {
        source.agent((broker, payload) -> receipt(GOOD));
        topicId = new Uuid(9, 9);
        runUntil(1_000);
        assertThat(confirmer.disproved(RECORDED)).isEqualTo(RECORDED);
    }

    @Test
    void anObservedLimitAndAnotherAttemptProveNothing() {
        source.agent((broker, payload) ->
                receipt(new Standing(Status.CONFIRMED, 5 + broker, broker == 1, false, GOOD.exposure())));
        runUntil(1_000);
        assertThat(confirmer.meeting(CHECK, nowMs).details()).isEmpty();
    }

    @Test
    void aTransactionalProducerIsReportedEvenIfItsPartitionIsUnconfirmed() {
        source.agent(
                (broker, payload) -> receipt(new Standing(Status.UNCONFIRMED, 5, false, broker == 1, GOOD.exposure())));
        runUntil(1_000);
        assertThat(confirmer.meeting(CHECK, nowMs).details()).isEqualTo(Map.of("with transactions", "orders"));
    }

    @Test
    void aFormerLeaderAndAMalformedResponseNeitherProveNorDisprove() {
        source.agent((broker, payload) -> broker == 0 ? receipt() : receipt(Standing.of(Status.NOT_LEADER)));
        runUntil(1_000);
        assertThat(confirmer.meeting(CHECK, nowMs).details()).isEmpty();
        assertThat(confirmer.disproved(RECORDED)).isEmpty();
    }

    @Test
    void commitsAreSentWithoutWaitingButDoNotPileUpForAHangingBroker() {
        runUntil(1_000);
        List<Position> sent = new ArrayList<>();
        CompletableFuture<Optional<byte[]>> response = new CompletableFuture<>();
        source.agent((broker, payload) -> {
            assertThat(broker).isEqualTo(1);
            sent.addAll(Confirmations.parse(payload).positions());
            return response;
        });
        for (int offset = 1; offset <= 1_000; offset++) {
            confirmer.push(source, List.of(new Position(LIMIT.topicId(), 1, offset, 0)), nowMs);
        }
        assertThat(sent).hasSizeBetween(2, 64);
        sent.clear();
        response.complete(Optional.empty());
        confirmer.push(source, List.of(new Position(new UUID(9, 9), 1, 7, 0)), nowMs);
        assertThat(sent).containsExactly(new Position(LIMIT.topicId(), 1, 1_000, 0));
    }
}
