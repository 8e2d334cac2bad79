// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.model.view.ApiReceipts;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two servers receive one Idempotency-Key. */
final class TwoServersTest extends ApiFixture {
    private final Operations one = new Operations();
    private final Operations two = new Operations();
    private final AtomicInteger runs = new AtomicInteger();
    private final CompletableFuture<Object> result = new CompletableFuture<>();
    private final Invocation call = invocation("west");

    @AfterEach
    void stop() {
        result.complete("ended");
        one.close();
        two.close();
    }

    /** @param meanwhile runs after the server has found no receipt, and before it writes its claim */
    private OperationReport.State submit(Operations server, Route route, Runnable meanwhile) {
        return server.submit(call, new LazyState(() -> call.open(false)), new Input(route, Map.of()), "id", () -> {
                    meanwhile.run();
                    return state -> {
                        runs.incrementAndGet();
                        return result.join();
                    };
                })
                .operation()
                .state();
    }

    private void await(Operations server, OperationReport.State expected) {
        Poll.until(Duration.ofMinutes(1), () -> submit(server, Route.PAUSE, () -> {}) == expected);
        assertThat(submit(server, Route.PAUSE, () -> {})).isEqualTo(expected);
    }

    @Test
    void onlyOneRunsItAndBothReportIt() {
        assertThat(submit(two, Route.PAUSE, () -> submit(one, Route.PAUSE, () -> {})))
                .isEqualTo(OperationReport.State.RUNNING);
        // Only a renewal of the lease lets the other server report it now.
        nowMs = FakeCluster.NOW_MS + 10 * Receipt.LEASE.toMillis();
        await(two, OperationReport.State.RUNNING);
        result.complete("ended");
        await(two, OperationReport.State.SUCCEEDED);
        assertThat(runs).hasValue(1);
    }

    @Test
    void theFirstClaimWinsAlthoughTheSecondReplacesIt() {
        Stamp stamp = call.stamp();
        StateRecord own = stamp.operation("west", "own", List.of());
        StateRecord other = stamp.operation("west", "other", List.of());
        // The other claim arrives between this client's last read and its write.
        cluster.state.lose(record ->
                record.equals(own) && !cluster.state.write(List.of(other)).isDone());

        assertThat(call.open(false).claim(own)).isEqualTo(other.value());
        assertThat(cluster.state.written()).containsExactly(other, own);
    }

    @Test
    void aDifferentRequestWithTheKeyIsRejected() {
        assertThatThrownBy(() -> submit(two, Route.STOP, () -> submit(one, Route.PAUSE, () -> {})))
                .hasMessageContaining("KM2071");
    }

    @Test
    void aClaimWhoseServerWritesNothingMoreBecomesUnknown() {
        cluster.state.lose(record -> record.key() instanceof RecordKey.OperationOutcome);
        result.complete("ended");
        await(one, OperationReport.State.SUCCEEDED);
        await(two, OperationReport.State.RUNNING);
        nowMs = FakeCluster.NOW_MS + Receipt.LEASE.toMillis();
        await(two, OperationReport.State.UNKNOWN);
        assertThat(runs).hasValue(1);
    }

    @Test
    void aReceiptWithoutALeaseIsStillRead() {
        String stored =
                "{'fingerprint':'f','quotesCoordinator':false,'operation':{'id':'old','url':'u','mirror':'west','verb':'stop',"
                        + "'by':'User:owner','at':'t','state':'UNKNOWN','truncated':false}}";
        cluster.state.seed(new Stamp("old", nowMs, call.stamp().operator())
                .outcome("west", false, "", nowMs, Map.of(ApiReceipts.KEY, stored.replace('\'', '"'))));
        assertThat(send("owner", "GET mirrors/west/operations/old").text()).contains("UNKNOWN", "KM5010");
    }
}
