// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.controller.Undrained;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A start that arrives after a node has died, but before Kafka reports the node as down. */
final class DyingNodeTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final RecordKey OUTCOME = new RecordKey.RequestOutcome("m", "s");

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void aStartedMirrorOnTwoCombinedNodes() {
        site.destination.nodes(Set.of(1, 2), Set.of(1, 2));
        site.states.mirror("m", "source", List.of(), List.of());
        site.source.topic("a", new UUID(1, 1), 3, 7);
        site.start();
        site.states.beat(2, 1, true);
        site.states.beat(2, 2, true);
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void theBrokerIsFencedBeforeItsVoterCountsAsSilent() {
        site.controller.unguarded(Map.of(2, "connection refused"));
        site.destination.down(Set.of(2), Set.of());
        startAndFindItWaiting();
        site.destination.down(Set.of(2), Set.of(2));
        assertThat(awaitOutcome().done()).isTrue();
    }

    @Test
    void theDaemonLosesItsBridgeBeforeTheBrokerIsFenced() {
        site.states.beat(2, 3, false);
        startAndFindItWaiting();
        site.destination.down(Set.of(2), Set.of(2));
        assertThat(awaitOutcome().done()).isTrue();
    }

    @Test
    void theDrainFailsWhileTheLastHeartbeatIsStillFresh() {
        site.destination.undrained(Map.of(2, new Undrained(false, "it is not responding")));
        startAndFindItWaiting();
        site.destination.down(Set.of(2), Set.of(2));
        assertThat(awaitOutcome().done()).isTrue();
    }

    @Test
    void aNodeThatKeepsRunningWithoutABridgeIsRejected() {
        site.controller.unguarded(Map.of(2, "no bridge"));
        startAndFindItWaiting();
        site.clock.addAndGet(30_000);
        assertThat(awaitOutcome().details()).containsEntry("code", "NODES_WITHOUT_BRIDGE");
        assertThat(site.bridge.requests(Request.CreateTopic.class)).isEmpty();
    }

    @Test
    void aRequestThatExpiresSoonGetsTheReason() {
        site.controller.unguarded(Map.of(2, "no bridge"));
        start(4_000);
        assertThat(awaitOutcome().details()).containsEntry("code", "NODES_WITHOUT_BRIDGE");
    }

    @Test
    void aBrokerWhoseBridgeDidNotLinkIsRejectedImmediately() {
        site.topic.put(new RecordKey.Heartbeat(2), new RecordValue.Heartbeat(3, "h", "1", false, 0, "not linked"));
        start(90_000);
        assertThat(awaitOutcome().details()).containsEntry("code", "NODES_WITHOUT_BRIDGE");
    }

    private void start(long timeoutMs) {
        site.topic.put(
                new RecordKey.Request("m", "s"),
                new DaemonRequest.StartRequest(
                        List.of("a"),
                        List.of(),
                        7,
                        true,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        site.clock.get() + timeoutMs));
    }

    private void startAndFindItWaiting() {
        start(90_000);
        assertThat(Poll.until(
                        SOON,
                        () -> outcome().isPresent()
                                || site.bridge
                                                .requests(Request.CheckControllers.class)
                                                .size()
                                        >= 3))
                .isTrue();
        assertThat(outcome()).isEmpty();
    }

    private Optional<RecordValue> outcome() {
        return site.topic.ask((StateView view) -> view.get(OUTCOME));
    }

    private RecordValue.Outcome awaitOutcome() {
        assertThat(Poll.until(SOON, () -> outcome().isPresent())).isTrue();
        return (RecordValue.Outcome) outcome().orElseThrow();
    }
}
