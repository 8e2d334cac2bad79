// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoverySets.Status;
import io.kmirrord.model.view.RecoverySets.TopicSet;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetRulesTest {
    private static final long LAST_ROUND_MS = 1_000_000;

    private final FakeStateTopic topic = new FakeStateTopic();
    private final States states = new States(topic);
    private final Set<String> takenOver = new HashSet<>();

    private long nowMs = LAST_ROUND_MS;

    SetRulesTest() {
        states.configure(
                "m",
                "source",
                Map.of("source.bootstrap.servers", "localhost:1", "consistent.failover", "true"),
                List.of("a", "b"));
        Stream.of("a", "b").forEach(name -> states.desired("m", name, id(name), 1, 0, Desired.MIRRORING));
    }

    private static UUID id(String name) {
        return new UUID(1, name.charAt(0));
    }

    private TopicSet judge(long ageMs, long truncated, Map<String, Long> limitsMs, List<List<String>> linked) {
        Scope scope = topic.ask(view -> Scope.read(view, "m")).orElseThrow();
        return new SetRules(scope, LAST_ROUND_MS, nowMs, limitsMs, linked, takenOver)
                .judge(List.of(
                        new TopicSet(Status.READY, List.of("a"), List.of(), LAST_ROUND_MS - ageMs, truncated, "")))
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "4000, 10, 5000, READY",
        "6000, 10, 5000, NEEDS_CONFIRMATION",
        "6000, 0, 5000, READY",
        "-20, 1, 0, NEEDS_CONFIRMATION"
    })
    void aRewindThatPassesAnRpoLimitNeedsConsent(long ageMs, long truncated, long limitMs, Status status) {
        assertThat(judge(ageMs, truncated, Map.of("a", limitMs), List.of()).status())
                .isEqualTo(status);
        assertThat(judge(ageMs, truncated, Map.of("b", limitMs), List.of()).status())
                .isEqualTo(Status.READY);
    }

    @ParameterizedTest
    @CsvSource({"500, 10, READY", "1000, 10, NEEDS_CONFIRMATION", "600000, 10, NEEDS_CONFIRMATION", "600000, 0, READY"})
    void theSourceCanHaveAcceptedWritesSinceTheLastRound(long outageMs, long truncated, Status status) {
        nowMs += outageMs;
        assertThat(judge(4_000, truncated, Map.of("a", 5_000L), List.of()).status())
                .isEqualTo(status);
    }

    @Test
    void aSetIsNotRewoundWithoutATopicThatItsTransactionsUse() {
        List<List<String>> linked = List.of(List.of("a", "b"));
        assertThat(judge(0, 0, Map.of(), linked).problem().cause()).isEqualTo(RecoveryCause.PART_OF_SET);
        stop("b", 1, LAST_ROUND_MS + 5_000);
        assertThat(judge(0, 0, Map.of(), linked).reason()).endsWith(": b");
        stop("b", 2, LAST_ROUND_MS - 120_000);
        assertThat(judge(0, 0, Map.of(), linked).status())
                .as("b has not been mirrored for two windows")
                .isEqualTo(Status.READY);
        takenOver.add("b");
        assertThat(judge(0, 0, Map.of(), linked).status())
                .as("b has been in a drill since then")
                .isEqualTo(Status.BLOCKED);
    }

    private void stop(String name, int revision, long atMs) {
        topic.put(
                new RecordKey.MirrorTopic("m", name, 1, revision, "stop"),
                new RecordValue.MirrorTopic(id(name), Desired.STOPPED, false, false, Map.of(), Map.of(), atMs));
    }

    @ParameterizedTest
    @CsvSource({"SOURCE_DIVERGED, BLOCKED", "SOURCE_LOST_DATA, BLOCKED", "SOURCE_UNREACHABLE, READY"})
    void aTopicThatDivergedIsNotRewound(FailureCode code, Status status) {
        Recorded failed = new Recorded(
                new EffectId(1, 5, 1),
                StateName.FAILED,
                "",
                StateName.MIRRORING,
                Memory.beginning(null),
                -1,
                null,
                -1,
                -1,
                new Failure(code, ""),
                1,
                -1,
                0);
        topic.put(
                new RecordKey.MirrorPartitionState("m", id("a"), 0, 1, 5),
                new RecordValue.MirrorPartitionState("a", failed));
        assertThat(judge(0, 0, Map.of(), List.of()).status()).isEqualTo(status);
    }
}
