// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the end offset of an epoch after a missed truncation, on the broker's own log and epochs. */
final class EpochEndTest {
    private static final int ABOVE = 1 << 20;
    private static final int CURRENT = ABOVE + 10;

    @TempDir
    private Path dir;

    private RealLog real;

    @BeforeEach
    void open() throws IOException {
        real = new RealLog(dir, "orders");
    }

    @AfterEach
    void close() {
        real.close();
    }

    @Test
    void anEpochAboveAllOthersEndsWhereTheHighestDoes() {
        real.mirrored(2, 50, 0);
        real.mirrored(3, 50, 3);
        assertThat(real.log.endOffsetForEpoch(ABOVE)).as("stock Kafka").isEmpty();
        assertThat(EpochEnd.of(real.log, ABOVE, CURRENT)).contains(new OffsetAndEpoch(6, 3));
    }

    @Test
    void onlyTheCurrentLeaderEpochDoesNotDiverge() {
        real.mirrored(3, 50, 0);
        assertThat(EpochEnd.of(real.log, CURRENT, CURRENT)).contains(new OffsetAndEpoch(3, CURRENT));
        assertThat(EpochEnd.of(real.log, CURRENT - 1, CURRENT)).contains(new OffsetAndEpoch(3, 3));
        assertThat(EpochEnd.of(real.log, CURRENT + 1, CURRENT)).contains(new OffsetAndEpoch(3, 3));
    }

    @Test
    void anEpochThatArrivedInTheMeantimeIsQueriedAgain() {
        real.mirrored(2, 50, 0);
        real.mirrored(ABOVE, 50, 3);
        assertThat(EpochEnd.of(real.log, ABOVE, CURRENT)).contains(new OffsetAndEpoch(6, ABOVE));
        assertThat(EpochEnd.of(real.log, ABOVE - 1, CURRENT)).contains(new OffsetAndEpoch(3, 2));
    }

    @Test
    void everyEpochEndsAtTheLogEndIfTheLogHasNoEpochs() {
        assertThat(EpochEnd.of(real.log, 3, CURRENT)).contains(new OffsetAndEpoch(0, 3));
        real.mirrored(2, 50, 0);
        assertThat(EpochEnd.of(real.log, -1, CURRENT)).isEmpty();
    }
}
