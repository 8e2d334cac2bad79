// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The source loses offsets. Its offsets topic has four partitions, which store the groups d, a, b and c. */
final class VanishedOffsetsTest {
    private static final long DAY_MS = 86_400_000;
    private static final List<String> GROUPS = List.of("a", "b", "c", "d");

    private final GroupsFixture site = new GroupsFixture(Map.of());
    private FakeCommits commits = site.commits();
    private GroupSync sync = site.sync(commits, GroupType.CONSUMER, 1);

    @BeforeEach
    void syncFourGroups() {
        site.source.log(A0, 0, 100);
        site.source.offsetsLog(new OffsetsLog(4, Map.of(0, 9L, 1, 9L, 2, 9L, 3, 9L)));
        GROUPS.forEach(group -> site.source.commit(group, A0, at(50, 3)));
        assertThat(vanished()).isEmpty();
        site.source.offsetsLog(OffsetsLog.UNKNOWN);
    }

    /** Runs a round, and returns the groups that it reports. */
    private List<String> vanished() {
        return sync.rounds().now().stream()
                .filter(one -> one.reason().equals("OFFSETS_VANISHED"))
                .map(one -> one.name().replace(" in a", ""))
                .toList();
    }

    private Set<String> onDestination() {
        return site.here.offsets(Set.copyOf(GROUPS)).in(A0::equals);
    }

    private void changeCoordinator() {
        commits = site.commits();
        sync = site.sync(commits, GroupType.CONSUMER, 2);
    }

    private void onShrink(int revision, String value) {
        Map<String, String> config = Map.of("source.bootstrap.servers", "source:9092", "on.source.shrink", value);
        site.topic.put(
                new RecordKey.Mirror(GroupsFixture.MIRROR, revision, "op"),
                new RecordValue.Mirror(config, List.of("a"), List.of(), "source", 1, false, 0));
    }

    @Test
    void theDelayOutlastsTheCoordinatorAndTheReturnOfOtherGroups() {
        GROUPS.forEach(site.source::delete);
        assertThat(vanished()).isEqualTo(GROUPS);
        int writes = site.topic.writes().size();
        site.nowMs.addAndGet(DAY_MS - 1);
        assertThat(vanished()).isEqualTo(GROUPS);
        assertThat(site.topic.writes()).hasSize(writes);

        changeCoordinator();
        List.of("a", "b", "c").forEach(group -> site.source.commit(group, A0, at(60, 3)));
        assertThat(vanished()).containsExactly("d");
        assertThat(onDestination()).hasSize(4);

        site.nowMs.addAndGet(1);
        assertThat(vanished()).isEmpty();
        assertThat(onDestination()).containsOnly("a", "b", "c");
    }

    @Test
    void keepRecommitsVanishedOffsetsBeforeTheyExpireAndApplyRemovesThem() {
        onShrink(2, "keep");
        GROUPS.forEach(site.source::delete);
        vanished();
        AtomicBoolean recommitted = new AtomicBoolean();
        commits.beforeCommit(() -> recommitted.set(true));
        site.nowMs.addAndGet(400 * DAY_MS);
        assertThat(vanished()).isEqualTo(GROUPS);
        assertThat(recommitted).isTrue();
        assertThat(onDestination()).hasSize(4);

        onShrink(3, "apply");
        assertThat(vanished()).isEmpty();
        assertThat(onDestination()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4, 9})
    void aLostPartitionIsDistinguishedFromADeletion(long end) {
        site.source.delete("a");
        site.source.delete("b");
        site.source.offsetsLog(new OffsetsLog(4, Map.of(0, 9L, 1, end, 2, 10L, 3, 9L)));

        assertThat(vanished()).containsExactly("a");
        assertThat(onDestination()).containsOnly("a", "c", "d");
    }

    @Test
    void aCoordinatorThatStillServesOffsetsOfTheDeletedTopicHidesNothing() {
        site.source.offsetsLog(OffsetsLog.ABSENT);
        vanished();
        site.source.delete("a");

        assertThat(vanished()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartitionThatDoesNotRespondProvesNoDeletion(boolean lost) {
        site.source.delete("a");
        site.source.offsetsLog(new OffsetsLog(4, Map.of(0, 9L)));
        assertThat(sync.rounds().now()).extracting(Skipped::reason).containsExactly("DELETION_UNCONFIRMED");
        assertThat(onDestination()).hasSize(4);

        site.source.offsetsLog(new OffsetsLog(4, Map.of(1, lost ? 0L : 10L)));
        assertThat(vanished()).hasSize(lost ? 1 : 0);
        assertThat(onDestination()).hasSize(lost ? 4 : 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupOfUnknownOriginCountsOnlyWithThoseThatDisappearWithIt(boolean together) {
        site.here.commit("a", A0, at(55, 3));
        site.source.delete("a");
        changeCoordinator();
        if (!together) {
            assertThat(sync.rounds().now()).extracting(Skipped::reason).containsExactly("DELETED_ON_SOURCE");
        }
        List.of("b", "c").forEach(site.source::delete);

        assertThat(vanished()).hasSize(together ? 3 : 0);
        assertThat(onDestination()).containsExactlyInAnyOrderElementsOf(together ? GROUPS : List.of("a", "d"));
    }

    @Test
    void aSourceThatNeverHadTheTopicCanDeleteGroups() {
        changeCoordinator();
        site.source.offsetsLog(OffsetsLog.ABSENT);
        vanished();
        site.source.delete("a");

        assertThat(vanished()).isEmpty();
        assertThat(onDestination()).containsOnly("b", "c", "d");
    }

    @ParameterizedTest
    @EnumSource
    void vanishedOffsetsAreReportedUntilTheTopicStops(GroupType type) {
        site.sync(commits, type, 1).rounds().now();
        GROUPS.forEach(site.source::delete);
        sync = site.sync(site.commits(), type, 2);
        assertThat(vanished()).isEqualTo(GROUPS);
        site.source.problem("no leader");
        assertThat(vanished()).isEqualTo(GROUPS);

        sync = site.sync(site.commits(), type, 3);
        List.of(A0, A1).forEach(partition -> site.state(partition, 7, StateName.PAUSED));
        assertThat(vanished()).isEqualTo(GROUPS);
        List.of(A0, A1).forEach(partition -> site.state(partition, 7, StateName.STOPPED));
        assertThat(vanished()).isEmpty();
        assertThat(onDestination()).hasSize(4);
    }

    @Test
    void deletingVanishedOffsetsOnTheDestinationEndsTheReport() {
        GROUPS.forEach(site.source::delete);
        vanished();
        site.here.delete("a");

        assertThat(vanished()).containsExactly("b", "c", "d");
    }
}
