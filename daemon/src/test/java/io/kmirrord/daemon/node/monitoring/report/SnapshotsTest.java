// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SnapshotsTest {
    private static List<PartitionProgress> reports(int partitions, long end, long awaySinceMs, long atMs) {
        return IntStream.range(0, partitions)
                .mapToObj(index -> new PartitionProgress(
                        new PartitionId("west", new UUID(1, 1), index),
                        "orders",
                        3,
                        0,
                        end,
                        end,
                        end,
                        0,
                        awaySinceMs,
                        0,
                        "",
                        atMs))
                .toList();
    }

    /** Checks every 2 s for 24 s, and returns the seconds at which a snapshot is due. */
    private static List<Long> due(LongFunction<List<PartitionProgress>> reportsAt) {
        Snapshots snapshots = new Snapshots();
        List<Long> seconds = new ArrayList<>();
        for (long atMs = 0; atMs <= 24_000; atMs += 2_000) {
            if (snapshots.take(snapshots.measure(reportsAt.apply(atMs)), atMs)) {
                seconds.add(atMs / 1_000);
            }
        }
        return seconds;
    }

    @Test
    void aSmallNodeWritesEveryChange() {
        assertThat(due(atMs -> reports(500, atMs, -1, atMs))).hasSize(13);
    }

    @Test
    void anIdleNodeWritesItsFirstRatesAndThenEveryTenSeconds() {
        assertThat(due(atMs -> reports(24, 7, -1, atMs))).containsExactly(0L, 2L, 12L, 22L);
    }

    @Test
    void aLargeNodeWritesEveryTenSecondsAndWhenItLosesTheSource() {
        assertThat(due(atMs -> reports(3_000, atMs, -1, atMs))).containsExactly(0L, 10L, 20L);
        assertThat(due(atMs -> reports(3_000, atMs, atMs < 4_000 ? -1 : 3_000, atMs)))
                .containsExactly(0L, 4L, 14L, 24L);
    }

    @Test
    void earlierOffsetsAreSearchedOnlyIfTheSourceStaysSilentAndAgainAfterAFailure() {
        PartitionProgress before = reports(1, 70, -1, 0).get(0);
        List<Set<PartitionId>> searches = new ArrayList<>();
        try (EventQueue queue = new EventQueue("kmirrord-report")) {
            LastKnown known = new LastKnown(queue, wanted -> {
                searches.add(wanted);
                return searches.size() == 1
                        ? CompletableFuture.failedFuture(new IllegalStateException("no leader"))
                        : CompletableFuture.completedFuture(Map.of(before.partition(), before));
            });
            assertThat(check(queue, known, -1, 0)).isEqualTo(-1);
            assertThat(check(queue, known, 50, 2_000)).isEqualTo(50);
            assertThat(check(queue, known, -1, 4_000)).isEqualTo(-1);
            assertThat(searches).isEmpty();

            assertThat(check(queue, known, -1, 6_000)).isEqualTo(-1);
            assertThat(check(queue, known, -1, 8_000)).isEqualTo(-1);
            assertThat(searches).hasSize(1);

            check(queue, known, -1, 66_000);
            assertThat(check(queue, known, -1, 68_000)).isEqualTo(70);
            assertThat(check(queue, known, -1, 200_000)).isEqualTo(70);
            assertThat(searches).hasSize(2);

            assertThat(check(queue, known, 90, 202_000)).isEqualTo(90);
            assertThat(check(queue, known, -1, 204_000))
                    .as("the older figure is forgotten")
                    .isEqualTo(-1);
        }
    }

    /** Returns the source's end offset in the completed report. */
    private static long check(EventQueue queue, LastKnown known, long end, long atMs) {
        return CompletableFuture.supplyAsync(() -> known.complete(reports(1, end, -1, atMs), atMs), queue::post)
                .join()
                .get(0)
                .sourceEnd();
    }
}
