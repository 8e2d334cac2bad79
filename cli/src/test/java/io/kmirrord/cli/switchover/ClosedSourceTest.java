// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.HoldOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the finding of a source that was failed over, and the command that reopens it. */
final class ClosedSourceTest {

    private static final Hold HOLD = Hold.ofFailover(5, "west", "east-id");

    private final FakeCluster source = new FakeCluster();

    private void report(boolean closed) {
        HeldTopics held = new HeldTopics("west", "east-id", closed, List.of("orders", "users"), true);
        source.brokers = Set.of(1);
        source.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                new RecordValue.Heartbeat(
                        9,
                        "host",
                        "0.8.0",
                        true,
                        FakeCluster.NOW_MS,
                        "",
                        null,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(held),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1)));
        held.topics().forEach(topic -> source.topics.put(topic, Samples.facts(topic, 1)));
        Hold switchover = new Hold(6, Hold.Step.COMMITTED, 9, "west", "east-id");
        HoldOutcome holds = new HoldOutcome(
                Map.of(
                        HOLD.toText(),
                        List.of(Samples.id("orders"), Samples.id("users")),
                        switchover.toText(),
                        List.of(Samples.id("moved"))),
                List.of());
        source.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(true, "", 1, 1, holds.details())))
                : List.of());
    }

    private List<DaemonRequest.HoldRequest> releases() {
        return VerbFixture.written(source, DaemonRequest.HoldRequest.class).stream()
                .filter(DaemonRequest.HoldRequest::force)
                .toList();
    }

    @Test
    void aClosedSourceNamesTheFailbackAndTheCommandThatReopensIt() {
        report(true);
        for (String verb : List.of("list", "describe")) {
            assertThat(source.run(verb).out())
                    .contains("FORMER_SOURCE", "rejects writes to: orders, users", "plan failback west", "reopen west")
                    .doesNotContain("SWITCHOVER_UNFINISHED");
        }
        source.state.seed(Samples.mirror("east", "orders"), Samples.desired("east", "orders", Desired.MIRRORING));
        assertThat(source.run("list").out()).contains("rejects writes to: users");
    }

    @Test
    void anOpenSourceNamesTheCommandThatClosesIt() {
        report(false);
        assertThat(source.run("list").out())
                .contains("both clusters accept writes to: orders, users", "--accept SOURCE_RUNNING");
    }

    @Test
    void reopenReleasesTheSelectedHoldsOfTheFailoverWithTheirAttempt() {
        report(true);
        assertThat(source.run("reopen", "west", "--topics", "ord.*").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(source.run("reopen", "west", "--yes").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(releases())
                .allMatch(request ->
                        request.hold().equals(HOLD.at(Hold.Step.RELEASED).toText()));
        assertThat(releases())
                .extracting(request -> Set.copyOf(request.topicIds()))
                .containsExactly(Set.of(Samples.id("orders")), Set.of(Samples.id("orders"), Samples.id("users")));
    }

    @Test
    void reopenNeedsAConfirmationAndAClosedTopic() {
        report(true);
        source.type(null);
        assertThat(source.run("reopen", "west").err()).contains("KM2025");
        assertThat(source.run("reopen", "wets", "--yes").err()).contains("KM2081");
        assertThat(releases()).isEmpty();
    }
}
