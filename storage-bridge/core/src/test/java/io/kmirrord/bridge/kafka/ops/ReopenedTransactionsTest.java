// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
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
        assertThat(scan(data(), marker(), ControlBatch.mark(1))).isEqualTo(11);
    }

    @Test
    void transactionsAfterTheMarkAreRemovedWhole() throws Exception {
        assertThat(scan(ControlBatch.mark(1), data(), marker())).isEqualTo(-1);
        assertThat(scan(data(), data())).isEqualTo(-1);
    }

    @Test
    void anUnreadableRangeIsAnError() {
        assertThatThrownBy(() -> ReopenedTransactions.firstMarker(offset -> ByteBuffer.allocate(0), 10, 12))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("offset 10");
    }
}
