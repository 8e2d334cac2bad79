// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Confirmations.Position;
import io.kmirrord.bridge.rpo.Confirmations.Status;
import io.kmirrord.bridge.rpo.Limit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.junit.jupiter.api.Test;

/** Acknowledgements at limit 0. Each request also has a partition without a limit, which must succeed. */
final class DelayedResponseTest {
    private static final UUID ID = new UUID(7, 8);
    private static final TopicIdPartition ORDERS = new TopicIdPartition(RpoGate.id(ID), 0, "orders");
    private static final TopicIdPartition OTHER = new TopicIdPartition(new Uuid(1, 2), 0, "other");
    private static final String MIRROR = "User:mirror";
    private static final Limit ZERO = new Limit(1, Limit.Step.ENFORCED, 0, "west", "east", List.of(MIRROR));
    private static final Errors RETRY = Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
    private static final long LOG_END = 20;

    private long nowMs;
    private int epoch;
    private boolean inTransaction;
    private final RpoGate gate = new RpoGate(() -> nowMs);

    DelayedResponseTest() {
        load(ZERO);
    }

    private void load(Limit limit) {
        gate.load(Map.of(Limit.CONFIG_PREFIX + "id", limit.toText()), key -> ORDERS.topicId(), new ArrayList<>());
    }

    private Status confirm(String principal, long offset) {
        return gate.confirm(
                        new Confirmations("west", "east", List.of()),
                        new ClientPrincipal(principal, principal),
                        new Position(ID, 0, offset, 0),
                        new RpoGate.LeaderLog(epoch, nowMs, inTransaction, LOG_END, LOG_END, () -> false))
                .status();
    }

    private DelayedResponse request() {
        DelayedResponse request = new DelayedResponse(gate);
        request.add(ORDERS, ORDERS.topicId(), () -> epoch);
        return request;
    }

    private static CompletableFuture<Errors> appended(DelayedResponse request, long baseOffset) {
        PartitionResponse stored = new PartitionResponse(Errors.NONE, baseOffset, -1, 0);
        CompletableFuture<Map<TopicIdPartition, PartitionResponse>> sent = new CompletableFuture<>();
        request.send(Map.of(ORDERS, stored, OTHER, stored), sent::complete);
        return sent.thenApply(responses -> {
            assertThat(responses).containsEntry(OTHER, stored);
            return Objects.requireNonNull(responses.get(ORDERS)).error;
        });
    }

    @Test
    void aBatchIsAcknowledgedOnlyWhenTheMirrorConfirmsAnOffsetAfterIt() {
        CompletableFuture<Errors> response = appended(request(), 10);
        confirm(MIRROR, 10);
        confirm("User:app", LOG_END);
        confirm(MIRROR, LOG_END + 1);
        assertThat(response).isNotDone();
        confirm(MIRROR, 15);
        assertThat(response).isCompletedWithValue(Errors.NONE);
        assertThat(appended(request(), 10)).as("a retry").isCompletedWithValue(Errors.NONE);
        assertThat(appended(request(), 15)).isNotDone();
    }

    @Test
    void aConfirmationUnderAnotherLeaderEpochAcknowledgesNothing() {
        confirm(MIRROR, 5);
        CompletableFuture<Errors> waiting = appended(request(), 10);
        DelayedResponse late = request();
        epoch++;
        confirm(MIRROR, LOG_END);
        assertThat(waiting).isCompletedWithValue(RETRY);
        assertThat(appended(late, 0)).isCompletedWithValue(RETRY);
    }

    @Test
    void neitherTheEndOfTheLimitNorATimeoutAcknowledges() {
        CompletableFuture<Errors> waiting = appended(request(), 10);
        load(ZERO.at(Limit.Step.RELEASED));
        assertThat(waiting).isCompletedWithValue(RETRY);
        assertThat(new ConfirmedOffset().await(0, 1).join()).isFalse();
    }

    @Test
    void aFailureStillRespondsForTheOtherPartitions() {
        Iterator<Integer> once = List.of(epoch).iterator();
        DelayedResponse request = new DelayedResponse(gate);
        request.add(ORDERS, ORDERS.topicId(), once::next);
        assertThat(appended(request, 10)).isCompletedWithValue(RETRY);
    }

    @Test
    void onlyTheAnnouncedRecordsAreCovered() {
        Object records = ByteBuffer.allocate(1);
        Object equalRecords = ByteBuffer.allocate(1);
        request().announce(Map.of(ORDERS, records, OTHER, equalRecords));
        assertThat(DelayedResponse.covers(equalRecords)).isFalse();
        assertThat(DelayedResponse.covers(records)).isTrue();
        assertThat(DelayedResponse.covers(records)).isFalse();
    }

    @Test
    void aRecentTransactionPreventsTheProofButClosesNothing() {
        inTransaction = true;
        assertThat(confirm(MIRROR, LOG_END)).isEqualTo(Status.UNCONFIRMED);
        assertThat(gate.rejection(ORDERS.topicId(), ORDERS.topicPartition(), epoch))
                .isNull();
        inTransaction = false;
        nowMs = Limit.windowMs(0);
        assertThat(confirm(MIRROR, LOG_END)).isEqualTo(Status.UNCONFIRMED);
        nowMs++;
        assertThat(confirm(MIRROR, LOG_END)).isEqualTo(Status.CONFIRMED);
    }
}
