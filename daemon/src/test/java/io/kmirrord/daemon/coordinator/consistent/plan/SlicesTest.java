// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A journal of 40 spans, each of one round and one second. The window is 10 s. */
class SlicesTest {
    private final Example example = new Example();

    SlicesTest() {
        example.rounds.remove(1);
        for (int round = 1; round < 40; round++) {
            example.append(A);
            example.append(B);
            if (round == 30) {
                example.version2(1, 100).write(B).commit();
            }
            example.round(List.of(0L, 0L, 0L));
        }
    }

    private Slices slices(long bytes) {
        List<Span> spans = IntStream.range(0, 40)
                .mapToObj(at -> new Span(
                        new Round.EntryId("writer", at), at, at + 1, bytes, example.rounds.get(at), Example.TOPICS))
                .toList();
        return new Slices(spans, new ExampleSearch(example), Example.WINDOW_MS);
    }

    @Test
    void aPlanReadsOneWindowBeforeAndOneAfterItsSpan() throws NoRecoveryPoint {
        Slices slices = slices(1);

        assertThat(slices.around(20, 39).rounds()).isEqualTo(example.rounds.subList(10, 32));
        assertThat(slices.around(20, 25).rounds()).isEqualTo(example.rounds.subList(10, 26));
        assertThat(slices.around(21, 25).rounds()).isEqualTo(example.rounds.subList(11, 26));
    }

    @Test
    void aPlanReadsALimitedNumberOfBytes() throws NoRecoveryPoint {
        assertThat(slices(Slices.MOST_BYTES / 4).around(20, 39).rounds()).isEqualTo(example.rounds.subList(18, 22));
        assertThat(slices(Slices.MOST_BYTES / 2).around(0, 39).rounds()).hasSize(2);
        assertThat(slices(Slices.MOST_BYTES).around(20, 39).rounds()).hasSize(1);
        assertThatThrownBy(() -> slices(Slices.MOST_BYTES + 1).around(20, 39))
                .hasMessageEndingWith("Lower that setting");
    }

    @Test
    void onlyALogThatNoLaterTransactionWritesToIsSkippedAndOnlyUpToTheSecondNewestBase() throws NoRecoveryPoint {
        Slices slices = slices(1);
        Slices.Slice old = slices.around(5, 39);

        assertThat(slices.unwrittenUntil(old, A, false)).isEqualTo(38);
        assertThat(slices.unwrittenUntil(old, A, true)).isEqualTo(37);
        assertThat(slices.unwrittenUntil(old, B, false)).isZero();
        assertThat(slices.unwrittenUntil(slices.around(30, 38), A, false)).isZero();
    }

    @Test
    void aTransactionThatIsPendingAtABaseWritesToItsPartitions() {
        Round.Base base = new Round.Base(
                Example.TOPICS, List.of(0L, 0L, 0L), example.rounds.get(30).prepared(), List.of(), List.of());
        Span span = new Span(
                new Round.EntryId("writer", 0), 0, 1, 1, example.rounds.get(0).with(base), Example.TOPICS);

        assertThat(IntStream.of(A, B).filter(span::writes)).containsExactly(B);
    }
}
