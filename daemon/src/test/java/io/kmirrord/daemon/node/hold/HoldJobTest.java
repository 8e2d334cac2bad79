// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.view.DaemonRequest.HoldRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Hold requests and their expiry, against a bridge in memory. */
final class HoldJobTest implements HoldCalls {
    private static final UUID TOPIC = new UUID(1, 1);
    private static final long EXPIRES_MS = 60_000;
    private static final Hold DRAINING = new Hold(1, Hold.Step.DRAINING, EXPIRES_MS, "west", "east-id");

    private final Map<UUID, Hold> holds = new HashMap<>();
    private List<String> movedAfterPut = List.of();
    private long viewOffset = 10;
    private List<String> open = List.of();
    private List<String> completing = List.of();
    private List<String> unsettled = List.of();

    @Override
    public long put(Request.PutHold request) {
        request.topicIds().forEach(id -> holds.put(id, request.hold()));
        movedAfterPut = request.moved();
        return 10;
    }

    @Override
    public Response.Holds describe(List<UUID> topicIds) {
        return new Response.Holds(viewOffset, Map.copyOf(holds), open, completing, unsettled, List.of());
    }

    @Override
    public List<String> moved() {
        return List.of("APPS");
    }

    private HoldJob job(Hold.Step step) {
        return new HoldJob(
                this, new HoldRequest(1, List.of(TOPIC), DRAINING.at(step).toText(), List.of(), false, EXPIRES_MS));
    }

    @Test
    void aTransactionIsAwaitedUntilItsLastMarkerButLaterOnesOfOtherTopicsAreNot() {
        HoldJob job = job(Hold.Step.DRAINING);
        open = List.of("ours");
        assertThat(job.poll(0)).isEmpty();
        open = List.of();
        completing = List.of("ours", "unrelated");
        assertThat(job.poll(0)).isEmpty();
        completing = List.of("unrelated");
        assertThat(job.poll(0))
                .hasValueSatisfying(outcome -> assertThat(outcome.done()).isTrue());
    }

    @Test
    void aSourceIsClosedOnlyOnceTheBrokerHasTheHoldAndItsLogsAreSettled() {
        HoldJob job = job(Hold.Step.CLOSED);
        viewOffset = 9;
        assertThat(job.poll(0)).isEmpty();
        viewOffset = 10;
        unsettled = List.of("orders-0 has records above its high watermark 7");
        assertThat(job.poll(0)).isEmpty();
        assertThat(job.poll(EXPIRES_MS).orElseThrow().message()).isEqualTo("timed out: " + unsettled.get(0));
    }

    @Test
    void aHoldThatWasReleasedMeanwhileIsNotReportedAsInForce() {
        HoldJob job = job(Hold.Step.CLOSED);
        open = List.of("ours");
        assertThat(job.poll(0)).isEmpty();
        open = List.of();
        holds.put(TOPIC, DRAINING.at(Hold.Step.RELEASED));
        assertThat(job.poll(0).orElseThrow().done()).isFalse();
    }

    @Test
    void reopeningAFormerSourceKeepsTheMovedClients() {
        String released =
                Hold.ofFailover(1, "west", "east-id").at(Hold.Step.RELEASED).toText();
        HoldJob job = new HoldJob(this, new HoldRequest(1, List.of(TOPIC), released, List.of(), true, EXPIRES_MS));
        assertThat(job.poll(0).orElseThrow().done()).isTrue();
        assertThat(movedAfterPut).containsExactly("APPS");
    }

    @Test
    void aMalformedHoldIsNamed() {
        HoldJob job = new HoldJob(this, new HoldRequest(1, List.of(TOPIC), "v1;x", List.of(), false, EXPIRES_MS));
        assertThat(job.poll(0).orElseThrow().message()).contains("'v1;x'");
        assertThat(holds).isEmpty();
    }

    @Test
    void onlyAPendingHoldExpires() {
        UUID committed = new UUID(2, 2);
        holds.putAll(Map.of(TOPIC, DRAINING, committed, DRAINING.at(Hold.Step.COMMITTED)));
        assertThat(new HoldExpiry(this, () -> EXPIRES_MS - 1).run()).isNotNull();
        assertThat(holds).containsEntry(TOPIC, DRAINING);

        HoldExpiry late = new HoldExpiry(this, () -> EXPIRES_MS);
        assertThat(late.run()).isNotNull();
        assertThat(late.run()).isNull();
        assertThat(holds)
                .isEqualTo(Map.of(TOPIC, DRAINING.at(Hold.Step.RELEASED), committed, DRAINING.at(Hold.Step.COMMITTED)));
    }
}
