// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.FetchTiming;
import org.junit.jupiter.api.Test;

/** Tests how the size and number of reads depend on the round trip, the throughput and waiting partitions. */
final class ReadWindowTest {
    private static final int MIB = 1 << 20;

    /** A response of 1 MiB. */
    private static FetchTiming timing(double roundTripMs, double bytesPerSecond) {
        long first = (long) (roundTripMs * 1e6);
        return new FetchTiming(first, first + (long) (MIB * 1e9 / bytesPerSecond));
    }

    private static ReadWindow line(double roundTripMs, double bytesPerSecond) {
        ReadWindow window = ReadWindow.START;
        for (int i = 0; i < 20; i++) {
            window = window.measured(timing(roundTripMs, bytesPerSecond), MIB);
        }
        return window;
    }

    @Test
    void aFewPartitionsAreReadAheadOnceTheLinkIsMeasured() {
        assertThat(line(0.5, 300e6).admits(0)).as("one machine").isTrue();
        assertThat(line(20, 100e6).admits(15)).isTrue();
        assertThat(line(20, 100e6).admits(16)).as("ordinary fetches do as well").isFalse();
        assertThat(ReadWindow.START.measured(timing(100, 100e6), MIB).admits(0))
                .as("one late response is not evidence")
                .isFalse();
    }

    @Test
    void readsGrowWithRoundTripAndRateOfAConnectionAndWithTheBatches() {
        assertThat(line(100, 2e6).readBytes(16_384, MIB, 10 * MIB)).isBetween(MIB - 10_000, MIB);
        assertThat(line(100, 50e6).readBytes(16_384, MIB, 10 * MIB)).isBetween(2 * MIB - 10_000, 2 * MIB);
        assertThat(line(100, 500e6).readBytes(16_384, MIB, 10 * MIB)).isBetween(4 * MIB - 10_000, 4 * MIB);
        assertThat(line(100, 2e6).readBytes(MIB, MIB, 10 * MIB)).isBetween(8 * MIB - 10_000, 8 * MIB);
        assertThat(line(100, 500e6).readBytes(MIB, MIB, MIB))
                .as("never above fetch.max.bytes")
                .isLessThanOrEqualTo(MIB);
    }

    @Test
    void onlyAFastLinkGetsLargerReadsToSaveCpuTime() {
        assertThat(line(1, 1e9).efficientBytes()).isBetween(4 * MIB - 10_000, 4 * MIB);
        assertThat(line(1, 125e6).efficientBytes()).as("1 Gbit/s").isLessThan(MIB);
        assertThat(line(100, 20e6).efficientBytes()).isLessThan(MIB);
        assertThat(ReadWindow.START.efficientBytes()).isZero();
    }

    @Test
    void largerReadsNeverTurnReadAheadOff() {
        for (double roundTripMs : new double[] {0.05, 0.1, 0.2, 0.5, 1, 5}) {
            ReadWindow window = line(roundTripMs, 1.2e9);
            assertThat(window.worthwhile(16 << 10, window.efficientBytes()))
                    .as("%s ms", roundTripMs)
                    .isTrue();
        }
    }

    @Test
    void readsIncreaseWhilePartitionsWaitUntilResponsesAreDelayed() {
        ReadWindow window = line(100, 100e6);
        for (int i = 0; i < 10; i++) {
            window = window.arrived(timing(110, 100e6), MIB, true, 0);
        }
        assertThat(window.reads()).isEqualTo(18);
        ReadWindow queued = window.arrived(timing(400, 100e6), MIB, true, 0);
        assertThat(queued.reads()).isEqualTo(17);
        assertThat(window.arrived(timing(110, 100e6), MIB, false, 3).reads())
                .as("enough reads for the rate of replication")
                .isEqualTo(18);
        assertThat(window.arrived(timing(110, 100e6), MIB, false, 10).reads())
                .as("more reads than replication consumes")
                .isEqualTo(17);
        for (int i = 0; i < 100; i++) {
            window = window.arrived(timing(110, 100e6), MIB, true, 0);
        }
        assertThat(window.reads()).isEqualTo(64);
    }

    /** Returns the final number of reads if each gets its share of a link and replication consumes all data. */
    private static int settled(double line, double connection) {
        ReadWindow window = line(100, Math.min(line, connection));
        for (int i = 0; i < 20_000; i++) {
            FetchTiming shared = timing(100, Math.min(line / window.reads(), connection));
            window = window.measured(shared, MIB).arrived(shared, MIB, true, 0);
        }
        return window.reads();
    }

    @Test
    void aSaturatedLinkGetsNoMoreReads() {
        assertThat(settled(5e6, 5e6)).as("thin").isBetween(2, 5);
        assertThat(settled(10e6, 10e6)).isBetween(2, 5);
        assertThat(settled(100e6, 20e6)).as("10 reads fill it").isBetween(10, 40);
        assertThat(settled(1e9, 2e6)).as("small socket buffers").isEqualTo(64);
    }

    @Test
    void aFailureHalvesTheReadsForALongTime() {
        ReadWindow window = line(100, 100e6);
        for (int i = 0; i < 12; i++) {
            window = window.arrived(timing(100, 100e6), MIB, true, 0);
        }
        ReadWindow failed = window.failed();
        assertThat(failed.known()).as("the link is measured again").isFalse();
        assertThat(failed.reads()).isEqualTo(8);
        assertThat(failed.most()).isEqualTo(10);
        assertThat(failed.renewed().most()).isEqualTo(13);
        assertThat(failed.failed().failed().failed().reads()).isEqualTo(2);
        assertThat(ReadWindow.START.renewed()).isEqualTo(ReadWindow.START);
    }

    @Test
    void largeBatchesAreReadAheadOnlyWhereAReadHoldsSeveral() {
        ReadWindow window = line(100, 20e6);
        for (int batch : new int[] {16 << 10, 900_000, MIB}) {
            int read = window.readBytes(batch, MIB, 10 * MIB);
            assertThat(window.worthwhile(batch, read))
                    .as("%s in %s", batch, read)
                    .isTrue();
        }
        for (int batch : new int[] {2 * MIB, 5 * MIB}) {
            assertThat(window.worthwhile(batch, window.readBytes(batch, MIB, 10 * MIB)))
                    .as("%s", batch)
                    .isFalse();
        }
    }

    @Test
    void aLowBandwidthLinkIsAlreadySaturated() {
        assertThat(line(100, 1e6).worthwhile(16 << 10, MIB))
                .as("small socket buffers")
                .isTrue();
        assertThat(line(100, 500e3).worthwhile(16 << 10, MIB)).isFalse();
        assertThat(line(100, 5e6).worthwhile(MIB, 8 * MIB)).isFalse();
    }

    @Test
    void aSmallPartitionGetsItsReadBesideABigOne() {
        ReadWindow window = line(100, 100e6);
        assertThat(window.allows(7, 7, 1)).as("one partition alone may use all").isTrue();
        assertThat(window.allows(8, 8, 1)).isFalse();
        assertThat(window.allows(0, 8, 2)).as("another read starts").isTrue();
        assertThat(window.allows(4, 7, 2)).as("the big one leaves half").isFalse();
        assertThat(window.allows(3, 7, 2)).isTrue();
        assertThat(window.allows(0, 16, 17))
                .as("the others use ordinary fetches")
                .isFalse();
    }
}
