// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

/** Logs in which every batch has one record. */
final class BatchSearchTest {
    private int comparisons;

    /** Searches logs that are equal below an offset. */
    private BatchSearch search(long end, long equalBelow, LongPredicate comparable) {
        comparisons = 0;
        BatchSearch search = BatchSearch.of(0, end);
        while (!search.isDone()) {
            long offset = search.offset();
            assertThat(offset).isBetween(0L, end - 1);
            assertThat(++comparisons).isLessThan(1_000);
            if (!comparable.test(offset)) {
                search = search.skipTo(offset + 1);
            } else {
                search = offset < equalBelow ? search.equal(offset + 1) : search.different(offset);
            }
        }
        return search;
    }

    @Test
    void itFindsEveryPointOfDivergence() {
        for (long common = 0; common <= 100; common++) {
            BatchSearch done = search(100, common, offset -> true);

            assertThat(done.commonEnd()).isEqualTo(common == 0 ? -1 : common);
            assertThat(done.differs()).isEqualTo(common < 100);
        }
    }

    @Test
    void theComparisonsFollowTheDifferenceAndNotTheSizeOfTheLogs() {
        long end = 1L << 40;
        search(end, end, offset -> true);
        assertThat(comparisons).isOne();

        search(end, end - 1_000, offset -> true);
        assertThat(comparisons).isLessThan(20);
        search(end, 1, offset -> true);
        assertThat(comparisons).isLessThan(70);
    }

    @Test
    void shortRangesThatCannotBeComparedAreSkipped() {
        for (long common = 1; common <= 100; common++) {
            assertThat(search(100, common, offset -> offset % 5 == 0).commonEnd())
                    .isEqualTo((common - 1) / 5 * 5 + 1);
        }
    }

    @Test
    void aLongRangeThatCannotBeComparedIsNotReadAndNotTakenForEqual() {
        BatchSearch done = search(1_000_000, 1_000_000, offset -> offset < 100);

        assertThat(done.commonEnd()).isEqualTo(100);
        assertThat(done.differs()).isFalse();
    }
}
