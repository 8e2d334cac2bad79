// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetsLeft;
import io.kmirrord.model.view.Skipped;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GroupsLeftTest {
    @Test
    void skippedItemsOfTheFinalSyncAreLeftBehindUnlessTheyAreNotes() {
        GroupsLeft groups = new GroupsLeft(Map.of(), GroupsLeft.Rule.PROMOTING);
        groups.synced(List.of(
                new Skipped("groups", ".*", "SOURCE_UNAUTHORIZED", "can be hidden"),
                new Skipped("coordinator", "the source", "UNREADABLE", "has no leader"),
                new Skipped("group config", "g", "INVALID_VALUE", "was rejected"),
                new Skipped("group", "moved", "GROUP_ACTIVE", "has members"),
                new Skipped("group", "app", "STREAMS_TOPICS_MISSING", "lacks its changelog"),
                new Skipped("group", "job", "STREAMS_TOPICS_PREFIXED", "has a renamed changelog")));
        assertThat(groups.obstacles())
                .containsExactly(
                        new Obstacle(Obstacle.Kind.LASTING, "groups SOURCE_UNAUTHORIZED", "groups .*: can be hidden"),
                        new Obstacle(
                                Obstacle.Kind.PASSING,
                                "coordinator UNREADABLE",
                                "coordinator the source: has no leader"),
                        new Obstacle(
                                Obstacle.Kind.LASTING, "group config INVALID_VALUE", "group config g: was rejected"));
        assertThat(groups.notes())
                .containsExactly("group app: lacks its changelog", "group job: has a renamed changelog");
    }

    @Test
    void deletedOffsetsAreLeftBehindIfTheSyncWroteThemOrCouldNotRemoveThem() {
        GroupsLeft before = new GroupsLeft(Map.of(), GroupsLeft.Rule.SWITCHING);
        before.synced(List.of(new Skipped("group", "denied", "REFUSED", "not authorized")));
        before.deleted(new OffsetsLeft.Left("used", "a", false), GroupType.CONSUMER);
        assertThat(before.notes()).hasSize(1);
        assertThat(before.obstacles()).isEmpty();
        before.deleted(new OffsetsLeft.Left("denied", "a", false), GroupType.SHARE);
        before.deleted(new OffsetsLeft.Left("synced", "a", true), GroupType.CONSUMER);
        assertThat(before.obstacles()).hasSize(2);
        assertThat(Obstacle.anyLasts(before.obstacles())).isFalse();

        GroupsLeft promoted = new GroupsLeft(Map.of(), GroupsLeft.Rule.PROMOTED);
        promoted.deleted(new OffsetsLeft.Left("synced", "a", true), GroupType.CONSUMER);
        assertThat(Obstacle.anyLasts(promoted.obstacles())).isTrue();

        GroupsLeft switched = new GroupsLeft(Map.of(), GroupsLeft.Rule.SWITCHED);
        switched.deleted(new OffsetsLeft.Left("synced", "a", true), GroupType.CONSUMER);
        assertThat(switched.obstacles()).isEmpty();
        assertThat(switched.notes()).hasSize(1);
    }
}
