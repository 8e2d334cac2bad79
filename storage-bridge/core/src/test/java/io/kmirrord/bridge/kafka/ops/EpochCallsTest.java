// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Request;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EpochCallsTest {
    private final EpochCalls calls = new EpochCalls();

    private List<EpochCalls.Call> add(int topic, int partitions) {
        return calls.add(new Request.EnsureEpoch(
                new MirrorRef("west", 1),
                new UUID(0, topic),
                IntStream.range(0, partitions).boxed().collect(Collectors.toMap(each -> each, each -> 7))));
    }

    @Test
    void thousandsOfTopicsShareAFewEvents() {
        for (int topic = 0; topic < 1_000; topic++) {
            add(topic, 4);
        }
        int events = 0;
        for (List<EpochCalls.Call> next = calls.next(); !next.isEmpty(); next = calls.next()) {
            assertThat(next.stream().mapToInt(call -> call.minEpochs().size()).sum())
                    .isLessThanOrEqualTo(EpochCalls.MAX_RECORDS_PER_EVENT);
            events++;
        }
        assertThat(events).isEqualTo(8);
    }

    @Test
    void twoCallsOfOneTopicAreTwoEvents() {
        List<EpochCalls.Call> first = add(1, 1);
        List<EpochCalls.Call> second = add(1, 1);
        List<EpochCalls.Call> other = add(2, 1);
        assertThat(calls.next()).containsExactly(first.get(0), other.get(0));
        assertThat(calls.next()).isEqualTo(second);
    }

    @Test
    void aLargeTopicTakesSeveralEvents() {
        assertThat(add(1, 1_100)).extracting(call -> call.minEpochs().size()).containsExactly(500, 500, 100);
        assertThat(calls.next()).hasSize(1);
    }

    @Test
    void aCallKeepsItsOwnRejection() {
        EpochCalls.Call call = add(1, 1).get(0);
        assertThat(call.isDone()).isFalse();
        call.refuse(new BridgeException(ErrorCode.UNKNOWN_PARTITION, "its own"));
        call.committed(5);
        assertThat(call.isDone()).isTrue();
        assertThatThrownBy(call::offset).hasMessageContaining("its own");
    }
}
