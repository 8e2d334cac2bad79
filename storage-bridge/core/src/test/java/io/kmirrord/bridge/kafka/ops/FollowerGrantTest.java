// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.kafka.DiskSpace;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class FollowerGrantTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 2), 0);

    /** The unfetched and needed bytes of each request. */
    private final List<String> requests = new ArrayList<>();

    private CompletableFuture<List<String>> response = new CompletableFuture<>();
    private Duration now = Duration.ZERO;
    private Duration silence = Duration.ZERO;
    private long lagBytes = Long.MAX_VALUE;
    private final FollowerGrant grant = new FollowerGrant(
            3, this::request, (partition, appended) -> Math.min(appended, lagBytes), () -> now.toNanos());

    private Future<List<String>> request(long unfetched, long needed) {
        requests.add(unfetched + "+" + needed);
        now = now.plus(silence);
        return response;
    }

    private void respond(String... results) {
        response = CompletableFuture.completedFuture(List.of(results));
    }

    private void append(long bytes) throws BridgeException {
        grant.take(bytes);
        grant.finished(PARTITION, bytes);
    }

    @Test
    void noAppendExceedsTheGrantEvenIfNoTimePasses() throws BridgeException {
        respond("100");
        append(60);
        append(40);
        respond("full");
        assertThatThrownBy(() -> append(1)).hasMessage("full");
        assertThatThrownBy(() -> append(1)).hasMessage("full");
        respond("100");
        now = now.plusMillis(100);
        append(2);
        assertThat(requests).containsExactly("0+60", "100+1", "100+2");
    }

    @Test
    void anAppendThatIsNotYetInTheLogCountsAsUnfetched() throws BridgeException {
        lagBytes = 0;
        respond("100");
        append(30);
        grant.take(70);
        append(5);
        assertThat(requests).containsExactly("0+30", "70+5");
    }

    @Test
    void anIdleLeaderRenewsOnlyUntilTheFollowerHasFetched() throws BridgeException {
        respond("100");
        append(60);
        for (long lag : List.of(25L, 0L, 0L)) {
            lagBytes = lag;
            now = now.plusSeconds(1);
            grant.renew();
        }
        assertThat(requests).containsExactly("0+60", "25+0", "0+0");
    }

    @Test
    void anOldGrantIsNotUsedAfterOtherWritersHaveFilledTheDisk() throws BridgeException {
        respond(Long.toString(DiskSpace.MAX_SPARE_BYTES));
        append(1);
        now = now.plusHours(1);
        respond("full");
        assertThatThrownBy(() -> append(1)).hasMessage("full");
    }

    @Test
    void anUnresponsiveFollowerLimitsNothingUntilItResponds() throws BridgeException {
        silence = Duration.ofSeconds(5);
        append(60);
        append(60);
        assertThat(requests).hasSize(1);
        response.complete(List.of("100"));
        respond("full");
        assertThatThrownBy(() -> append(1)).hasMessage("full");
        assertThat(requests).endsWith("120+1");
    }

    @Test
    void aFullFollowerThatDiesLimitsNothing() throws BridgeException {
        respond("full");
        assertThatThrownBy(() -> append(1)).hasMessage("full");
        response = CompletableFuture.failedFuture(new IOException("connection refused"));
        now = now.plusSeconds(1);
        append(2);
        append(3);
        assertThat(requests).containsExactly("0+1", "0+2");
    }

    @Test
    void aSlowResponseIsAwaitedByRetriesUntilTheFollowerCountsAsAbsent() throws BridgeException {
        respond("10");
        append(10);
        response = new CompletableFuture<>();
        silence = Duration.ofSeconds(1);
        assertThatThrownBy(() -> append(1)).hasMessageContaining("has not confirmed");
        now = now.plusSeconds(4);
        append(1);
        assertThat(requests).containsExactly("0+10", "10+1");
    }

    @Test
    void oneErrorResponseDoesNotDisableTheFloor() throws BridgeException {
        respond("1");
        append(1);
        respond();
        append(1);
        respond("full");
        now = now.plusSeconds(1);
        assertThatThrownBy(() -> append(1)).hasMessage("full");
    }

    @Test
    void nearTheFloorEvenAFreshGrantIsConfirmedBeforeALargeAppend() throws BridgeException {
        respond("20000000");
        append(1);
        respond("full");
        append(1);
        assertThatThrownBy(() -> append(600_000)).hasMessage("full");
    }

    @Test
    void aBrokerThatGrantsNothingIsNotQueriedForEachAppend() throws BridgeException {
        respond();
        append(1);
        now = now.plusMinutes(1);
        append(1);
        grant.renew();
        assertThat(requests).hasSize(1);
    }
}
