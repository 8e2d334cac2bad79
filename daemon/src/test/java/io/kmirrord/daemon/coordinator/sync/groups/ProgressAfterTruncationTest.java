// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.StateName;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which offsets above a truncation are rewound. The log of the fixture ends at 100 afterwards. */
class ProgressAfterTruncationTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());

    /** Each round has a new coordinator, so only recorded evidence counts. */
    private void round() {
        site.sync(site.commits(), GroupType.CONSUMER, 1).rounds().now();
    }

    private void commit(long offset, GroupList.Kind kind, String... groups) {
        for (String group : groups) {
            site.here.commit(group, A0, at(offset, -1));
            site.here.kind(group, kind);
        }
    }

    @Test
    void groupsThatCommitAfterTheTruncationKeepTheirOffsets() {
        site.source.commit("synced", A0, at(20, 3));
        commit(40, GroupList.Kind.ACTIVE, "synced", "local", "idle");
        site.cut(A0, 7, 30, 500);
        round();
        commit(90, GroupList.Kind.EMPTY, "synced", "local");
        site.here.kind("idle", GroupList.Kind.EMPTY);
        round();
        round();
        assertThat(site.here.committed("synced", A0)).isEqualTo(at(90, -1));
        assertThat(site.here.committed("local", A0)).isEqualTo(at(90, -1));
        assertThat(site.here.committed("idle", A0)).isEqualTo(at(30, -1));
    }

    @Test
    void anOffsetAboveTheOldLogEndIsKeptInTheFirstRound() {
        site.source.commit("synced", A0, at(20, 3));
        commit(90, GroupList.Kind.EMPTY, "synced", "local");
        commit(31, GroupList.Kind.EMPTY, "behind-the-mark");
        site.cut(A0, 7, 30, 31);
        round();
        round();
        assertThat(site.here.committed("synced", A0)).isEqualTo(at(90, -1));
        assertThat(site.here.committed("local", A0)).isEqualTo(at(90, -1));
        assertThat(site.here.committed("behind-the-mark", A0)).isEqualTo(at(30, -1));
    }

    @Test
    void aTruncationIsFollowedBeforeItsSalvageIsListedAndNotAgainAfterwards() {
        commit(40, GroupList.Kind.EMPTY, "local");
        site.truncated(A0, StateName.MIRRORING, 30);
        round();
        assertThat(site.here.committed("local", A0)).isEqualTo(at(30, -1));

        commit(90, GroupList.Kind.EMPTY, "local");
        site.cut(A0, 7, 30);
        round();
        assertThat(site.here.committed("local", A0)).isEqualTo(at(90, -1));
    }

    @Test
    void aLateCommitOfATruncatedPositionIsNoProgress() {
        commit(300, GroupList.Kind.ACTIVE, "late");
        site.cut(A0, 7, 30, 500);
        round();
        commit(400, GroupList.Kind.ACTIVE, "late");
        round();
        site.here.log(A0, 10, 450);
        site.here.kind("late", GroupList.Kind.EMPTY);
        round();
        assertThat(site.here.committed("late", A0)).isEqualTo(at(30, -1));
    }
}
