// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Difference.Kind;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class GroupComparisonTest {
    private static final TopicPartition A0 = new TopicPartition("a", 0);
    private static final TopicPartition LOCAL = new TopicPartition("local", 0);

    private final Map<String, Map<TopicPartition, CommittedOffset>> source = new HashMap<>();
    private final Map<String, Map<TopicPartition, CommittedOffset>> here = new HashMap<>();
    private final Map<String, GroupList.Kind> kinds = new HashMap<>();
    private Map<String, String> reported = Map.of();
    private StateName state = StateName.MIRRORING;
    private boolean syncing = true;

    private static Map<TopicPartition, CommittedOffset> at(long offset) {
        return Map.of(A0, new CommittedOffset(offset, -1, ""), LOCAL, new CommittedOffset(1_000 + offset, -1, ""));
    }

    private List<Difference> differences() {
        return new GroupComparison(Map.of(A0, state), source, here, kinds, reported, syncing, 10_000).differences();
    }

    private Difference only() {
        assertThat(differences()).hasSize(1);
        return differences().get(0);
    }

    @Test
    void onlyOffsetsOfMirrorTopicsAreComparedWithoutEpochsAndMetadata() {
        source.put("g", Map.of(A0, new CommittedOffset(7, 3, "theirs")));
        here.put("g", at(7));
        assertThat(differences()).isEmpty();
        here.put("g", at(8));
        assertThat(only().name()).isEqualTo("g a-0");
    }

    @Test
    void aLagWithinTheSyncIntervalIsNormalAndAnyOtherIsNot() {
        source.put("g", at(50));
        here.put("g", at(40));
        assertThat(only().kind()).isEqualTo(Kind.DIFFERS);
        assertThat(only().source()).isEqualTo("offset 50");
        assertThat(only().destination()).isEqualTo("offset 40");
        assertThat(only().note()).isEqualTo("behind by 10; synced every 10000 ms");
        assertThat(only().intended()).isTrue();

        syncing = false;
        assertThat(only().note()).startsWith("behind by 10; no group offset sync has completed recently");
        assertThat(only().intended()).isFalse();
        syncing = true;

        reported = Map.of("g", "UNREADABLE: denied");
        assertThat(only().note()).isEqualTo("behind by 10; UNREADABLE: denied");
        assertThat(only().intended()).isFalse();
        reported = Map.of("g in a-0", "REFUSED: why");
        assertThat(only().intended()).isFalse();
        reported = Map.of();

        kinds.put("g", GroupList.Kind.ACTIVE);
        assertThat(only().note())
                .isEqualTo("behind by 10; has active members on the destination, which commit their own offsets");
        assertThat(only().intended()).isFalse();
        kinds.put("g", GroupList.Kind.EMPTY);

        state = StateName.PAUSED;
        assertThat(only().note()).isEqualTo("behind by 10; not synced while the partition is PAUSED");
        assertThat(only().intended()).isFalse();
    }

    @Test
    void aGroupThatIsAheadOrOnOneSideOnlyNeedsAttention() {
        source.put("g", at(40));
        here.put("g", at(50));
        assertThat(only().note())
                .isEqualTo("ahead by 10; the sync does not rewind it unless the offset is rewound on the source");
        here.clear();
        assertThat(only().kind()).isEqualTo(Kind.ONLY_SOURCE);
        here.put("g", at(50));
        source.clear();
        assertThat(only().kind()).isEqualTo(Kind.ONLY_DESTINATION);
        assertThat(only().intended()).isFalse();
        kinds.put("g", GroupList.Kind.OTHER);
        assertThat(only().note()).contains("not a consumer group on the destination");
    }

    @Test
    void hiddenGroupsAreGrantedOnTheResourcesThatTheListingTests() {
        assertThat(GroupList.remedy(List.of("shop", "app-.*", "a|b")))
                .contains(
                        "--operation Describe --group shop --group '*'`",
                        "--resource-pattern-type prefixed --group app-`");
    }

    @Test
    void groupsThatOneSideCouldNotDescribeAreNamedAndNotCompared() {
        GroupReading theirs = new GroupReading(
                new GroupList(Map.of("g", GroupList.Kind.EMPTY, "h", GroupList.Kind.EMPTY), List.of(), List.of()),
                new GroupOffsets(Map.of("h", at(1)), Map.of("g", "GroupAuthorizationException")));
        GroupReading ours = new GroupReading(
                new GroupList(Map.of("g", GroupList.Kind.EMPTY), List.of("coordinator 2 is silent"), List.of()),
                new GroupOffsets(Map.of("g", at(1)), Map.of()));
        Part part = GroupReading.compare(theirs, ours, Map.of(A0, state), Map.of(), true, 1);
        assertThat(part.differences()).isEmpty();
        assertThat(part.unread()).extracting(Unread::side).containsExactly(Side.SOURCE, Side.DESTINATION);
        assertThat(part.unread().get(0).text()).contains("g cannot be read", "GroupAuthorizationException");
        assertThat(part.unread().get(0).remedy())
                .contains("DESCRIBE on group g to the mirror's principal", "--group g`");
        assertThat(part.unread().get(1).text()).contains("coordinator 2 is silent");
    }

    @Test
    void aGroupThatTheSourceMayHideIsUnreadAndNotMissing() {
        TopicPartition partition = new TopicPartition("hidden", 0);
        GroupReading source = new GroupReading(
                new GroupList(Map.of(), List.of(), List.of(".*")), new GroupOffsets(Map.of(), Map.of()));
        GroupReading here = new GroupReading(
                new GroupList(Map.of("g", GroupList.Kind.EMPTY), List.of(), List.of()),
                new GroupOffsets(Map.of("g", Map.of(partition, new CommittedOffset(5, -1, ""))), Map.of()));
        Part part = GroupReading.compare(source, here, Map.of(partition, StateName.MIRRORING), Map.of(), true, 1_000);
        assertThat(part.differences()).isEmpty();
        assertThat(part.unread())
                .singleElement()
                .satisfies(one -> assertThat(one.remedy()).contains("groups.include"));
    }
}
