// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.DrillOffsets;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Groups that do not fit into a state record are named, and do not affect the others. */
final class OversizedRecordsTest {
    @Test
    void aDrillSavesTheGroupsThatFitAndNamesTheOthers() {
        Map<String, Map<TopicPartition, CommittedOffset>> offsets =
                new HashMap<>(Map.of("small", Map.of(A0, at(5, 1))));
        for (int n = 0; n < 300; n++) {
            offsets.put("large-" + n, Map.of(A0, new CommittedOffset(Long.MAX_VALUE, 1 << 30, "m".repeat(4_000))));
        }
        DrillRound round = new DrillRound(
                MIRROR, GroupType.CONSUMER, Map.of(A0, new DrillOffsets(9, List.of(), false, 0)), Map.of(), Set.of());
        Set<String> omitted = new HashSet<>();
        List<StateRecord> records = round.saved(new GroupOffsets(offsets, Map.of()), GroupFacts.NONE, true, 0, omitted);
        assertThat(records).hasSize(1).allMatch(RecordSize::fits);
        DrillOffsets saved =
                (DrillOffsets) Objects.requireNonNull(records.get(0).value());
        assertThat(saved.complete()).isFalse();
        assertThat(omitted).hasSizeBetween(1, 90);
        assertThat(saved.groups())
                .extracting(DrillOffsets.Saved::id)
                .contains("small")
                .doesNotContainAnyElementsOf(omitted)
                .hasSize(301 - omitted.size());
    }

    @Test
    void aTopicWhoseProgressDoesNotFitIsNamedAndItsGroupsAreSynced() {
        GroupsFixture site = new GroupsFixture(Map.of());
        for (int n = 0; n < 40; n++) {
            String group = n + "g".repeat(30_000);
            site.source.commit(group, A0, at(50, 3));
            site.here.commit(group, A0, at(60, 3));
            site.here.kind(group, GroupList.Kind.ACTIVE);
        }
        site.source.commit("small", A0, at(50, 3));
        List<Skipped> skipped =
                site.sync(site.commits(), GroupType.CONSUMER, 1).rounds().now();
        assertThat(skipped)
                .filteredOn(one -> one.reason().equals("REFUSED"))
                .extracting(Skipped::name)
                .containsExactly("a");
        assertThat(site.here.committed("small", A0)).isEqualTo(at(50, 3));
    }
}
