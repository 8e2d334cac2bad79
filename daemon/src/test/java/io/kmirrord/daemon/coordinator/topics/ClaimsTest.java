// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which mirror gets a topic that two discover concurrently, and which discoveries are repeated before the next interval. */
final class ClaimsTest {
    private static final RecordKey.Request START = new RecordKey.Request("m", "s1");
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(1, 2);

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));

    @BeforeEach
    void oneIsMirrored() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of(".*"), List.of());
        site.states.mirror("n", "source", List.of(".*"), List.of());
        site.source.topic("a", A, 1);
        site.destination.topic("a", A, 1);
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        site.states.state("m", "a", A, 0, 7, StateName.MIRRORING);
        site.source.topic("b", B, 1);
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void heard() {
        site.states.beat(1, 1, true);
        site.states.beat(1, 2, true);
    }

    private void start() {
        site.coordinator.start();
        site.queue.post(() -> site.coordinator.led(Set.of(StatePartitions.of("m"))));
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Poll.until(Duration.ofSeconds(20), condition)).isTrue();
    }

    private boolean reported(String reason) {
        RecordValue.SyncReport report =
                site.topic.ask(view -> view.newestSyncReports("m")).get(SyncReports.TOPICS);
        return report != null && report.skipped().stream().map(Skipped::reason).anyMatch(reason::equals);
    }

    private boolean desired(String mirror, String topic) {
        return site.topic.ask(view -> view.desired(mirror, topic)).isPresent();
    }

    private long retries() {
        return site.bridge.requests(Request.CreateTopic.class).size();
    }

    private static boolean isDesiredForB(StateRecord record) {
        return record.value() instanceof RecordValue.MirrorTopic
                && ((RecordKey.MirrorTopic) record.key()).topic().equals("b");
    }

    @Test
    void aMirrorThatSeesACompetingClaimWithdrawsAndRetries() {
        theOtherClaimsAtTheSameMoment();
        start();
        heard();
        await(() -> reported("ALSO_CLAIMED"));
        assertThat(desired("m", "b")).isFalse();
        assertThat(retries()).isZero();
        // The topic was only claimed, and the other mirror withdraws too.
        site.topic.put(new RecordKey.MirrorTopic("n", "b", 8, 0, "op"), null);
        await(() -> retries() == 1);
        assertThat(desired("m", "b")).isTrue();
    }

    private void theOtherClaimsAtTheSameMoment() {
        site.topic.afterWrite(records -> {
            if (records.stream().anyMatch(ClaimsTest::isDesiredForB)) {
                site.topic.afterWrite(later -> {});
                site.states.desired("n", "b", B, 8, 0, Desired.MIRRORING);
            }
        });
    }

    /** Writes the request {@link #START} for topic {@code b}, and returns its outcome. */
    private RecordValue.Outcome askToStartB() {
        site.topic.put(
                START,
                new DaemonRequest.StartRequest(
                        List.of("b"),
                        List.of(),
                        9,
                        false,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        site.clock.get() + 60_000));
        RecordKey key = new RecordKey.RequestOutcome("m", START.requestId());
        await(() -> site.topic.ask(view -> view.get(key).isPresent()));
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key).orElseThrow());
    }

    @Test
    void aStartReportsThatAnotherMirrorHasTheTopic() {
        site.states.configure("m", "source", Map.of(), List.of("a"));
        theOtherClaimsAtTheSameMoment();
        start();
        heard();
        RecordValue.Outcome outcome = askToStartB();
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.message()).contains("it belongs to mirror 'n'");
        assertThat(site.bridge.requests(Request.ReserveProducerIds.class)).hasSize(1);
        assertThat(desired("m", "b")).isFalse();
        assertThat(retries()).isZero();
    }

    /** A stop arrived while producer ids were being reserved, which takes seconds. */
    @Test
    void aStartThatWasWithdrawnWhileItWasServedStartsNothing() {
        site.states.configure("m", "source", Map.of(), List.of("a"));
        site.bridge.rule(request -> {
            if (request instanceof Request.ReserveProducerIds) {
                site.topic.put(START, null);
            }
            return site.controller.answer(request);
        });
        start();
        heard();
        RecordValue.Outcome outcome = askToStartB();
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.message()).contains("cancelled by a stop");
        assertThat(desired("m", "b")).isFalse();
        assertThat(retries()).isZero();
    }

    @Test
    void aPredecessorsClaimWithoutACreationRequestIsClaimedAgain() {
        site.states.desired("m", "b", B, 8, 0, Desired.MIRRORING);
        site.states.desired("n", "b", B, 9, 0, Desired.MIRRORING);
        start();
        heard();
        await(() -> reported("ALSO_CLAIMED"));
        assertThat(desired("m", "b")).isFalse();
        assertThat(desired("n", "b")).isTrue();
        assertThat(retries()).isZero();
    }

    @Test
    void aClaimWithACreationRequestIsNotWithdrawnAndAStopIsKept() {
        site.states.desired("m", "b", B, 8, 0, Desired.MIRRORING);
        site.states.desired("n", "b", B, 9, 0, Desired.MIRRORING);
        Request.CreateTopic request = new Request.CreateTopic(
                B, "b", 1, (short) 1, 20, Map.of(), new Fence("m", 8, Phase.PREPARING, -1, new TreeMap<>()));
        assertThat(check(request).lost()).containsOnlyKeys("b");
        assertThat(check(request).withdrawn()).hasSize(1);
        site.states.desired("m", "b", B, 8, 1, Desired.STOPPED);
        assertThat(check(request).lost()).containsOnlyKeys("b");
        assertThat(check(request).withdrawn()).isEmpty();
        site.states.desired("m", "b", B, 8, 2, Desired.MIRRORING);
        StateRecord taken = TopicWrites.taken(request, true, 0);
        site.topic.put(taken.key(), taken.value());
        assertThat(check(request).lost()).isEmpty();
        assertThat(check(request).withdrawn()).isEmpty();
    }

    private Claims.Check check(Request.CreateTopic request) {
        return site.topic.ask(view -> Claims.check(view, "m", Map.of("b", request)));
    }

    @Test
    void aDiscoveryThatSawTooFewNodesIsRetriedLongBeforeTheNextInterval() {
        start();
        await(() -> reported("NODES_UNKNOWN"));
        assertThat(retries()).isZero();
        heard();
        await(() -> retries() == 1);
    }

    @Test
    void aDiscoveryThatDidNotReachTheSourceIsRetriedLongBeforeTheNextInterval() {
        site.source.fail(new IllegalStateException("connection refused"));
        start();
        heard();
        await(() -> reported("SOURCE_UNREACHABLE"));
        site.source.fail(null);
        await(() -> retries() == 1);
        await(() -> !reported("SOURCE_UNREACHABLE"));
    }
}
