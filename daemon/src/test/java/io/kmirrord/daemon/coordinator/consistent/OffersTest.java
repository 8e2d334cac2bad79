// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.consistent.Offers.Range;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class OffersTest {
    private static final TopicPartition LEFT = new TopicPartition("left", 0);
    private static final TopicPartition RIGHT = new TopicPartition("right", 0);
    private static final Map<TopicPartition, Range> GROWN = Map.of(LEFT, new Range(10, 90), RIGHT, new Range(7, 9));

    private final Offers offers = new Offers();

    @BeforeEach
    void offerFive() {
        offers.add(5, Map.of(LEFT, new Range(10, 15), RIGHT, new Range(7, 7)), 0);
    }

    @Test
    void recordsThatArriveLaterDoNotCount() {
        assertThat(offers.covers(5, GROWN, Offers.VALID.toNanos())).isTrue();
    }

    @Test
    void aConfirmationOfAnExpiredFigureIsNotAccepted() {
        assertThat(offers.covers(5, GROWN, Offers.VALID.toNanos() + 1)).isFalse();
    }

    @Test
    void aFigureThatWasNotReportedStaysAPlainLimit() {
        offers.add(-1, Map.of(), 0);

        assertThat(offers.covers(6, GROWN, 0)).isFalse();
        assertThat(offers.covers(-1, Map.of(), 0)).isFalse();
    }

    @Test
    void anOlderPointOrAnotherTopicIsNotCovered() {
        assertThat(offers.covers(5, Map.of(LEFT, new Range(9, 15)), 0)).isFalse();
        assertThat(offers.covers(5, Map.of(LEFT, new Range(10, 15), new TopicPartition("new", 0), new Range(0, 1)), 0))
                .isFalse();
    }

    @Test
    void aNewerPointOfOnePartitionGivesNoCreditForAnother() {
        assertThat(offers.covers(5, Map.of(LEFT, new Range(80, 90), RIGHT, new Range(1, 7)), 0))
                .isFalse();
    }

    @Test
    void onlyTheNewestFiguresAreKept() {
        for (int later = 1; later <= Offers.MOST; later++) {
            assertThat(offers.covers(5, GROWN, 0)).isTrue();
            offers.add(5L + later, GROWN, 0);
        }

        assertThat(offers.covers(5, GROWN, 0)).isFalse();
    }
}
