// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.NameList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Each response reads the details of release 0.5.0, and writes the same ones. */
final class ResponsesTest {
    private static final UUID ID = new UUID(1, 2);

    @Test
    void start() {
        Map<String, String> stored = Map.of(
                "generation",
                "7",
                "topics",
                "a,b",
                "skipped",
                "",
                "created",
                "b",
                "refused",
                "c,and 2 more",
                "left stopped",
                "d",
                "retention",
                "longer",
                "groups with active members",
                "g,, h");
        StartOutcome read = StartOutcome.of(stored);
        assertThat(read.refused()).isEqualTo(new NameList(List.of("c"), 2));
        assertThat(read.effects().remarks()).isEmpty();
        assertThat(read.details()).isEqualTo(stored);
    }

    @Test
    void preview() {
        Map<String, String> stored = Map.of(
                "taken over by the destination",
                "",
                "would be rejected",
                "LOCAL_RECORDS",
                "creation not tested",
                "a",
                "would cut more-0",
                "5 records",
                "would cut more",
                "2 partitions",
                "groups past the truncation offset",
                "g",
                "groups not checked",
                "h",
                "of a later release",
                "x");
        PreviewOutcome read = PreviewOutcome.of(stored);
        assertThat(read.takenOver()).contains(NameList.EMPTY);
        assertThat(read.rejectsNothing()).isFalse();
        assertThat(read.effects().truncations()).containsOnlyKeys("more-0");
        assertThat(read.effects().remarks()).containsOnlyKeys("of a later release");
        assertThat(read.details()).isEqualTo(stored);
    }

    @Test
    void check() {
        Map<String, String> failed = Map.of("connection", "refused\nretry", "order", "declare one");
        assertThat(CheckOutcome.of(failed).problems()).containsOnlyKeys("connection");
        assertThat(CheckOutcome.of(failed).details()).isEqualTo(failed);
        for (Map<String, String> stored : List.of(
                Map.of("start accepted", "", "retention", "longer"),
                Map.of("start rejected", "why", "code", "NO_TOPIC"))) {
            assertThat(CheckOutcome.of(stored).problems()).isEmpty();
            assertThat(CheckOutcome.of(stored).details()).isEqualTo(stored);
        }
    }

    @Test
    void promotion() {
        Map<String, String> stored = Map.of("generation", "7", "notes", "a\nand 3 more", "transactionalIds", "t");
        assertThat(PromotionOutcome.of(stored).details()).isEqualTo(stored);
        assertThat(PromotionOutcome.of(Map.of("generation", "x")).generation()).isEmpty();
    }

    @Test
    void syncAndPrune() {
        Map<String, String> sync = Map.of("started", "2024", "groups", "3");
        assertThat(SyncOutcome.of(sync).notSynced()).containsOnlyKeys("groups");
        assertThat(SyncOutcome.of(sync).details()).isEqualTo(sync);
        Map<String, String> prune = Map.of("bytes", "9", "a-0/1-2-3", "denied");
        assertThat(PruneOutcome.of(prune).problems()).containsOnlyKeys("a-0/1-2-3");
        assertThat(PruneOutcome.of(prune).details()).isEqualTo(prune);
    }

    @Test
    void holdsAndLimitsAreReadWholeOrNotAtAll() {
        Map<String, String> holds = Map.of("held", ID.toString(), "released", "", "listeners", "A,B");
        assertThat(HoldOutcome.of(holds).details()).isEqualTo(holds);
        Map<String, String> limits = Map.of("attempt", "4", "limit", ID + "=a");
        assertThat(RpoOutcome.Listed.of(limits).details()).isEqualTo(limits);
        assertThatIllegalArgumentException().isThrownBy(() -> HoldOutcome.of(Map.of(RecordSize.OMITTED, "1")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RpoOutcome.Listed.of(Map.of("attempt", "4", RecordSize.OMITTED, "1")));
    }
}
