// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import org.junit.jupiter.api.Test;

final class TrailingGapTest {
    private final Walk walk =
            Walk.mirroring().result(id -> new Event.FetchProgressed(id, 60, true, new TrailingGap(60, 65)));

    private Gaps recorded() {
        return walk.recorded().memory().gaps();
    }

    @Test
    void aGapIsRecordedUntilTheLogEndMovesAndIsNoLoss() {
        assertThat(recorded().reached(60)).isEqualTo(65);
        assertThat(recorded().reached(59)).isEqualTo(59);
        assertThat(recorded().batchesEnd(65)).isEqualTo(60);
        assertThat(recorded().batchesEnd(66)).isEqualTo(66);
        assertThat(recorded().offsets()).isZero();

        walk.result(id -> new Event.FetchProgressed(id, 60, false));
        assertThat(recorded().trailing()).isEqualTo(new TrailingGap(60, 65));
        walk.result(id -> new Event.FetchProgressed(id, 62, false));
        assertThat(recorded()).isEqualTo(Gaps.NONE);
    }

    @Test
    void aGapIsStored() {
        Recorded state = walk.recorded();
        StateRecord record = new StateRecord(
                new RecordKey.MirrorPartitionState(
                        "west",
                        Walk.PARTITION.topicId(),
                        3,
                        state.id().generation(),
                        state.id().leaderEpoch()),
                new RecordValue.MirrorPartitionState("orders", state));
        StateCodec codec = new StateCodec();
        assertThat(codec.decode(codec.encode(record.key()), codec.encode(record.value())))
                .isEqualTo(new Decoded.Known(record));
    }
}
