// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statetopic.StateTopicException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state writes of a plain stop, and the waits for them. */
final class StopWritesTest {
    private static final int STOP_EPOCH = 1 << 20;

    @TempDir
    Path salvage;

    private EngineFixture it;

    @BeforeEach
    void askToStop() {
        it = new EngineFixture(salvage);
        it.mirror(1, Map.of("source.bootstrap.servers", "127.0.0.1:1"));
        it.desired(1, Desired.STOPPED);
        it.recorded(StateName.MIRRORING);
        Memory replicated = Memory.beginning(null).withTouch(Touch.MIRRORED).withContact("source", 1);
        StateName state = StateName.MIRRORING;
        it.topic.put(
                new RecordKey.MirrorPartitionState("m", EngineFixture.ID, 0, 1, 5),
                new RecordValue.MirrorPartitionState(
                        "orders",
                        new Recorded(
                                new EffectId(1, 5, 2),
                                state,
                                "",
                                state,
                                replicated,
                                -1,
                                null,
                                -1,
                                -1,
                                null,
                                0,
                                -1,
                                0)));
    }

    @AfterEach
    void close() {
        it.close();
    }

    private void leadUntilTheEpochIsRaised() {
        it.led(6);
        it.await(() -> !it.bridge.requests(Request.EnsureEpoch.class).isEmpty());
    }

    private List<String> written() {
        return it.topic.writes().stream()
                .flatMap(List::stream)
                .flatMap(record -> record.value() instanceof RecordValue.MirrorPartitionState value
                        ? Stream.of(value.state().state() + " " + value.state().job())
                        : Stream.empty())
                .toList();
    }

    @Test
    void aStopThatWaitsAnnouncesItsLastStep() {
        leadUntilTheEpochIsRaised();
        it.await(() -> written().contains("STOPPING RAISING_EPOCH"));
        it.led(STOP_EPOCH);
        it.await(StateName.STOPPED);

        assertThat(written())
                .containsExactly("STOPPING RAISING_EPOCH", "STOPPING REMOVING_FETCHER", "STOPPING OPENING", "STOPPED ");
    }

    @Test
    void aPromptStopWritesThreeRecords() {
        leadUntilTheEpochIsRaised();
        it.led(STOP_EPOCH);
        it.await(StateName.STOPPED);

        assertThat(written()).containsExactly("STOPPING REMOVING_FETCHER", "STOPPING OPENING", "STOPPED ");
    }

    @ParameterizedTest
    @CsvSource({"0.7.0, true", "0.8.0, false"})
    void theMarkHasAMaxTimestampOnlyWhileANodeNeedsIt(String release, boolean expected) {
        it.topic.put(
                new RecordKey.Heartbeat(2),
                new RecordValue.Heartbeat(1, "host", release, true, System.currentTimeMillis(), ""));
        leadUntilTheEpochIsRaised();
        it.led(STOP_EPOCH);
        it.await(StateName.STOPPED);

        assertThat(it.bridge.requests(Request.ResetMark.class))
                .extracting(Request.ResetMark::withMaxTimestamp)
                .containsExactly(expected);
    }

    @Test
    void withoutTheStateTopicTheEpochIsRaisedButNothingIsAppended() {
        it.topic.refuse(new StateTopicException(StateTopicException.Reason.TIMEOUT, "no leader"));
        leadUntilTheEpochIsRaised();
        it.await(() -> it.topic.refused() == 1);

        it.led(STOP_EPOCH);
        // Until the position's first retry, which would follow that of the announced state.
        it.await(() -> it.topic.refused() > 2);
        assertThat(it.state().orElseThrow().state()).isEqualTo(StateName.MIRRORING);
        assertThat(it.bridge.requests(Request.AbortOpen.class)).isEmpty();
        assertThat(it.bridge.requests(Request.ResetMark.class)).isEmpty();

        it.topic.refuse(null);
        it.await(StateName.STOPPED);
        assertThat(it.bridge.requests(Request.AbortOpen.class)).hasSize(1);
        assertThat(written())
                .as("an announced state is never retried, so it cannot land after a later one")
                .containsExactly("STOPPING REMOVING_FETCHER", "STOPPING OPENING", "STOPPED ");
    }
}
