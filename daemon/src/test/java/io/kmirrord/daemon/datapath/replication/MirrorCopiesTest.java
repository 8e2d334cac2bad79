// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.source.SourceViews;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the replication of a mirror's partitions between an in-memory source and bridge. */
final class MirrorCopiesTest extends CopyFixture {
    @Test
    void theLastBatchIsComparedBeforeReplicationContinues() {
        fill(P0, 0, 2, 3);
        view(ID, 5);
        led(P0, 15);
        await(() -> bridge.log(P0).end() == 10);
        fill(P0, 10, 1, 3);
        await(() -> bridge.log(P0).end() == 15);
        tail = CompletableFuture.failedFuture(new IllegalStateException("the source is away"));
        view(ID, 6);
        await(() -> refreshes.get() > 0);
        tail = tail(Tail.EQUAL, FakeBatch.of(10, 5, 3));
        fill(P0, 15, 1, 3);
        await(() -> bridge.log(P0).end() == 20);
        tail = tail(Tail.DIFFERENT, FakeBatch.of(15, 5, 3));
        view(ID, 7);
        await(() -> diverged(P0));
    }

    @Test
    void aSourceThatIsRestoredBetweenTwoFetchesIsComparedBeforeItsDataIsAppended() {
        byte[] old = fill(P0, 0, 2, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 10);
        tail = tail(Tail.DIFFERENT, FakeBatch.of(5, 5, 3));
        source.restore(
                name(P0),
                List.of(FakeBatch.of(0, 5, 3), FakeBatch.of(5, 2, 3), FakeBatch.of(7, 3, 3), FakeBatch.of(10, 5, 3)));
        await(() -> diverged(P0));
        assertThat(bridge.log(P0).bytes()).isEqualTo(old);
        await(() -> source.openSlices() == 0);
    }

    /** Returns a partition with four batches that was started while the source had no topic ids. */
    private TopicIdPartition copiedUnderADerivedId() {
        UUID derived = SourceViews.madeId("source", "orders");
        TopicIdPartition partition = new TopicIdPartition(derived, 0);
        fill(partition, 0, 4, 3);
        view(derived, 5, false);
        led(partition, 15);
        await(() -> bridge.log(partition).end() == 20);
        return partition;
    }

    @Test
    void aTopicThatGetsAnIdContinuesUntilThatIdChanges() {
        TopicIdPartition partition = copiedUnderADerivedId();
        tail = tail(Tail.EQUAL, FakeBatch.of(15, 5, 3));
        view(ID, 5);
        await(() -> bridge.requests(Request.Begin.class).size() == 2);
        fill(partition, 20, 1, 3);
        await(() -> bridge.log(partition).end() == 25);
        view(new UUID(9, 9), 5);
        await(() -> failed(partition, FailureCode.SOURCE_TOPIC_RECREATED));
    }

    @Test
    void aTopicThatGetsAnIdIsComparedFirst() {
        TopicIdPartition partition = copiedUnderADerivedId();
        tail = tail(Tail.DIFFERENT, FakeBatch.of(15, 5, 3));
        view(ID, 5);
        await(() -> diverged(partition));
    }

    /** Four batches, up to offset 20. */
    private byte[] copiedWithoutIds() {
        byte[] all = fill(P0, 0, 4, 3);
        view(ID, 5, false);
        led(P0, 15);
        await(() -> bridge.log(P0).end() == 20);
        return all;
    }

    @Test
    void withoutIdsOnlyDataThatContinuesTheLocalLogIsAppended() {
        tail = tail(Tail.ABSENT, FakeBatch.of(0, 1, 3));
        byte[] old = copiedWithoutIds();
        fill(P0, 20, 1, 3);
        await(() -> bridge.log(P0).end() == 25);
        long before = refreshes.get();
        tail = tail(Tail.DIFFERENT, FakeBatch.of(20, 5, 3));
        source.recreate(
                name(P0),
                List.of(
                        FakeBatch.of(0, 10, 3),
                        FakeBatch.of(10, 12, 3),
                        FakeBatch.of(22, 3, 3),
                        FakeBatch.of(25, 5, 3)));
        await(() -> diverged(P0));
        assertThat(refreshes.get()).isGreaterThan(before);
        assertThat(bridge.log(P0).end()).isEqualTo(25);
        assertThat(Arrays.copyOf(bridge.log(P0).bytes(), old.length)).isEqualTo(old);
        await(() -> source.openSlices() == 0);
    }

    @Test
    void aPermissionRevokedBetweenFetchAndValidationIsReportedByName() {
        tail = tail(Tail.ABSENT, FakeBatch.of(0, 1, 3));
        copiedWithoutIds();
        tail = CompletableFuture.failedFuture(
                new CompletionException(WireException.found(Errors.TOPIC_AUTHORIZATION_FAILED, "not allowed")));
        source.denyBelow(name(P0), 20);
        fill(P0, 20, 1, 3);
        await(() -> failed(P0, FailureCode.SOURCE_UNAUTHORIZED));
        assertThat(bridge.log(P0).end()).isEqualTo(20);
        await(() -> source.openSlices() == 0);
    }

    @Test
    void withoutIdsDataAfterAGapIsAppendedWithoutValidation() {
        tail = tail(Tail.ABSENT, FakeBatch.of(0, 5, 3));
        copiedWithoutIds();
        source.logStart(name(P0), 20);
        fill(P0, 20, 2, 3);
        await(() -> bridge.log(P0).end() == 30);
    }

    @Test
    void aBlockerFromBeforeTheStartIsTrustedOnlyAfterAMetadataRefresh() {
        UUID other = new UUID(3, 4);
        byte[] all = fill(P0, 0, 10, 3);
        silent = true;
        view(other, 3);
        led(P0, 13);
        await(() -> answers.size() == 1);
        // The response to a request from before the start.
        view(other, 4);
        view(ID, 3);
        await(() -> bridge.log(P0).end() == 50);
        assertThat(bridge.log(P0).bytes()).isEqualTo(all);
        assertThat(failed(P0, FailureCode.SOURCE_TOPIC_RECREATED)).isFalse();
        answers.get(0).complete(null);
        view(other, 3);
        await(() -> failed(P0, FailureCode.SOURCE_TOPIC_RECREATED));
        led(P1, 13);
        await(() -> answers.size() == 2);
        assertThat(failed(P1, FailureCode.SOURCE_TOPIC_RECREATED)).isFalse();
        answers.get(1).complete(null);
        await(() -> failed(P1, FailureCode.SOURCE_TOPIC_RECREATED));
    }

    @Test
    void aTopicWithRemoteStorageOnTheDestinationFailsUntilThatIsDisabled() {
        fill(P0, 0, 10, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 50);
        queue.post(() -> copies.blocked(Map.of("orders", Blockers.remoteStorage("orders"))));
        await(() -> failed(P0, FailureCode.TIERED_STORAGE));
        queue.post(() -> copies.blocked(Map.of()));
        byte[] all = fill(P1, 0, 10, 3);
        led(P1, 13);
        await(() -> bridge.log(P1).end() == 50);
        assertThat(bridge.log(P1).bytes()).isEqualTo(all);
        assertThat(failed(P1, FailureCode.TIERED_STORAGE)).isFalse();
    }

    @Test
    void replicatesEveryByteOnceAndReleasesTheBuffers() {
        byte[] all = fill(P0, 0, 200, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 1000);
        assertThat(bridge.log(P0).bytes()).isEqualTo(all);
        await(() -> source.openSlices() == 0);
        await(() -> metered.get() == all.length);
        assertThat(fetched.get()).isGreaterThanOrEqualTo(all.length);
    }

    @Test
    void continuesAtTheLeadersEndOffsetWhenTheTokenIsInvalidated() {
        byte[] all = fill(P0, 0, 200, 3);
        bridge.rule(request -> {
            if (request instanceof Request.Append append
                    && append.expectedEndOffset() > 300
                    && bridge.requests(Request.Begin.class).size() < 3) {
                bridge.log(P0).killToken();
            }
            return null;
        });
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 1000);
        assertThat(bridge.requests(Request.Begin.class)).hasSize(3);
        assertThat(bridge.log(P0).bytes()).isEqualTo(all);
    }

    @Test
    void oneBadPartitionNeverStopsAnother() {
        fill(P0, 0, 50, 3);
        fill(P1, 0, 50, 3);
        bridge.rule(request ->
                request instanceof Request.Append append && append.partition().equals(P0)
                        ? new BridgeException(ErrorCode.TOO_LARGE, 10, "batch of 101 bytes")
                        : null);
        view(ID, 3);
        led(P0, 13);
        led(P1, 13);
        await(() -> bridge.log(P1).end() == 250 && failed(P0, FailureCode.RECORD_TOO_LARGE));
        assertThat(bridge.log(P0).end()).isZero();
        fill(P1, 250, 50, 3);
        await(() -> bridge.log(P1).end() == 500);
    }

    @Test
    void followsNewDataAfterItCaughtUp() {
        fill(P0, 0, 3, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 15);
        fill(P0, 15, 3, 3);
        await(() -> bridge.log(P0).end() == 30);
    }

    @Test
    void anEmptyLogBelowTheSourcesStartIsAGap() {
        fill(P0, 0, 100, 3);
        source.logStart(name(P0), 250);
        view(ID, 3);
        led(P0, 13);
        await(() -> reports.getOrDefault(P0, List.of()).contains(new CopyReport.Gap(0, 250)));
        assertThat(bridge.log(P0).end()).isZero();
    }

    @Test
    void aSourceWithAnotherClusterIdFailsAndChangesNothing() {
        fill(P0, 0, 10, 3);
        view(ID, 3);
        CopyRunner.Target target =
                new CopyRunner.Target(new MirrorRef("m", 1), P0, "orders", 13, "old", Anchor.NONE, -1, Continuity.NONE);
        reports.put(P0, new CopyOnWriteArrayList<>());
        queue.post(() -> copies.start(
                target,
                new Allowance(),
                new Tombstones(() -> false, CompletableFuture::completedFuture),
                report -> reports.getOrDefault(P0, List.of()).add(report)));
        await(() -> failed(P0, FailureCode.SOURCE_OTHER_CLUSTER));
        assertThat(bridge.requests()).isEmpty();
    }

    @Test
    void logStartIsFollowedOnceReplicated() {
        bridge.log(P0).lag(500);
        fill(P0, 0, 100, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 500);
        source.logStart(name(P0), 100);
        fill(P0, 500, 1, 3);
        await(() -> bridge.log(P0).end() == 505);
        queue.post(() -> Objects.requireNonNull(runners.get(P0)).allowLogStart(100));
        assertThat(bridge.log(P0).start()).isZero();
        bridge.log(P0).lag(0);
        await(() -> bridge.log(P0).start() == 100);
    }

    @Test
    void anotherTopicIdOnTheSourceFailsAndChangesNothing() {
        fill(P0, 0, 10, 3);
        view(new UUID(9, 9), 3);
        led(P0, 13);
        await(() -> failed(P0, FailureCode.SOURCE_TOPIC_RECREATED));
        assertThat(bridge.requests()).isEmpty();
    }

    @Test
    void aStoppedRunnerAppendsNothingAndANewOneContinuesAtTheEnd() {
        view(ID, 3);
        led(P0, 13);
        fill(P0, 0, 10, 3);
        await(() -> bridge.log(P0).end() == 50);
        stop(P0).join();
        int appends = bridge.requests(Request.Append.class).size();
        fill(P0, 50, 10, 3);
        fill(P1, 0, 1, 3);
        led(P1, 13);
        await(() -> bridge.log(P1).end() == 5);
        assertThat(bridge.requests(Request.Append.class)).hasSize(appends + 1);
        led(P0, 14);
        await(() -> bridge.log(P0).end() == 100);
    }

    @Test
    void anOldMessageFormatFailsThatPartitionAlone() {
        source.append(name(P0), new FakeBatch(0, 5, 3, 40, (byte) 1));
        fill(P1, 0, 10, 3);
        view(ID, 3);
        led(P0, 13);
        led(P1, 13);
        await(() -> bridge.log(P1).end() == 50 && failed(P0, FailureCode.OLD_MESSAGE_FORMAT));
        assertThat(bridge.log(P0).end()).isZero();
        await(() -> source.openSlices() == 0);
    }

    /** Otherwise the last append of a deleted mirror would recreate its counters. */
    @Test
    void anAppendThatCompletesAfterCloseIsNotCounted() {
        bridge.rule(request -> {
            if (request instanceof Request.Append) {
                queue.post(copies::close);
            }
            return null;
        });
        fill(P0, 0, 1, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 5 && source.openSlices() == 0);
        CompletableFuture<Void> settled = new CompletableFuture<>();
        queue.post(() -> settled.complete(null));
        settled.join();
        assertThat(metered).hasValue(0);
    }

    @Test
    void commitsAreReportedAtAnRpoLimitOfZero() {
        AtomicLong committed = new AtomicLong();
        limited.set(Map.of(ID, 0L), (partition, log) -> committed.set(log.highWatermark()));
        fill(P0, 0, 10, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> committed.get() == 50);
    }

    @Test
    void theHighWatermarkOfALaterLeaderIsNoCommit() {
        AtomicLong committed = new AtomicLong();
        limited.set(Map.of(ID, 0L), (partition, log) -> committed.set(log.highWatermark()));
        bridge.rule(
                request -> request instanceof Request.Await ? new BridgeException(ErrorCode.TIMEOUT, "slow") : null);
        fill(P0, 0, 1, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> committed.get() == 5);
        bridge.log(P0).lag(5);
        fill(P0, 5, 1, 3);
        await(() -> !bridge.requests(Request.Await.class).isEmpty());
        synchronized (bridge) {
            bridge.log(P0).leaderEpoch(14);
            bridge.log(P0).end(100);
        }
        int polls = bridge.requests(Request.DescribeLight.class).size();
        await(() -> committed.get() > 5
                || bridge.requests(Request.DescribeLight.class).size() > polls + 1);
        assertThat(committed).hasValue(5);
    }
}
