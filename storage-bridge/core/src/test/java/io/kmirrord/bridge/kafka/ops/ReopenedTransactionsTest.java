// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReopenedTransactionsTest {
    private static ByteBuffer marker() {
        return ControlBatch.abort(1, 7, (short) 0, 0);
    }

    /** Only headers are read, so a marker without its attributes serves as a data batch. */
    private static ByteBuffer data() {
        return marker().putShort(ControlBatch.ATTRIBUTES_OFFSET, (short) 0);
    }

    /** Scans batches of one offset each, from offset 10 on, one per read. */
    private static long scan(ByteBuffer... batches) throws Exception {
        return ReopenedTransactions.firstMarker(
                offset -> ControlBatch.at(offset, 3, batches[(int) offset - 10]), 10, 10 + batches.length);
    }

    @Test
    void aMarkerBeforeTheMarkIsFound() throws Exception {
        assertThat(scan(data(), marker(), ControlBatch.mark(1, false))).isEqualTo(11);
    }

    @Test
    void transactionsAfterTheMarkAreRemovedWhole() throws Exception {
        assertThat(scan(ControlBatch.mark(1, false), data(), marker())).isEqualTo(-1);
        assertThat(scan(data(), data())).isEqualTo(-1);
    }

    @Test
    void aTransactionIsOpenFromItsFirstBatchToItsMarker() throws Exception {
        ByteBuffer transactional = marker();
        transactional.putShort(ControlBatch.ATTRIBUTES_OFFSET, (short) 0x10);
        ByteBuffer[] batches = {transactional, ControlBatch.commit(1, 9, (short) 0, 0), marker()};
        ReopenedTransactions.Log log = offset -> ControlBatch.at(offset, 3, batches[(int) offset - 10]);

        assertThat(ReopenedTransactions.openAt(Set.of(9L), log, 10, 11)).containsOnly(7L, 9L);
        assertThat(ReopenedTransactions.openAt(Set.of(9L), log, 10, 12)).containsOnly(7L);
        assertThat(ReopenedTransactions.openAt(Set.of(9L), log, 10, 13)).isEmpty();
    }

    @Test
    void onlyTheFirstMarkerOfAnOpenTransactionCounts() throws Exception {
        ByteBuffer[] batches = {
            data(), marker(), ControlBatch.commit(1, 9, (short) 0, 0), marker(), ControlBatch.commit(1, 8, (short) 0, 0)
        };
        ReopenedTransactions.Log log = offset -> ControlBatch.at(offset, 3, batches[(int) offset - 10]);

        assertThat(ReopenedTransactions.firstMarkerOf(Set.of(7L), log, 10, 11, 15))
                .isEqualTo(11);
        assertThat(ReopenedTransactions.firstMarkerOf(Set.of(7L), log, 10, 12, 15))
                .isEqualTo(-1);
        assertThat(ReopenedTransactions.firstMarkerOf(Set.of(7L, 8L), log, 10, 12, 15))
                .isEqualTo(14);
        assertThat(ReopenedTransactions.firstMarkerOf(Set.of(7L, 5L), log, 10, 12, 15))
                .as("still open at the end")
                .isEqualTo(-1);
    }

    @Test
    void nothingIsReadAfterTheOpenTransactionsEnded() throws Exception {
        List<Long> reads = new ArrayList<>();
        ReopenedTransactions.Log log = offset -> {
            reads.add(offset);
            return ControlBatch.at(offset, 3, marker());
        };

        assertThat(ReopenedTransactions.firstMarkerOf(Set.of(), log, 10, 500, 900))
                .isEqualTo(-1);
        assertThat(ReopenedTransactions.firstMarkerOf(Set.of(7L), log, 10, 500, 900))
                .isEqualTo(-1);
        assertThat(reads).containsExactly(10L);
    }

    @Test
    void anUnreadableRangeIsAnError() {
        assertThatThrownBy(() -> ReopenedTransactions.firstMarker(offset -> ByteBuffer.allocate(0), 10, 12))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("offset 10");
    }
}
