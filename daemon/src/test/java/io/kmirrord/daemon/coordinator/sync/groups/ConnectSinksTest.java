// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.assessment.SyncReason;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class ConnectSinksTest {
    private static final String SINK = "connect-sink";

    private final GroupsFixture site = new GroupsFixture(Map.of("groups.exclude", "connect-intended"));
    private final GroupSync sync = site.sync(site.commits(), GroupType.CONSUMER, 1);

    private void joinBoth(String group) {
        site.source.kind(group, GroupList.Kind.ACTIVE);
        site.here.kind(group, GroupList.Kind.ACTIVE);
    }

    private List<String> problemsAfter(long ms) {
        site.nowMs.addAndGet(ms);
        return sync.rounds().now().stream()
                .filter(one -> SyncReason.isProblem(one.reason()))
                .map(one -> one.name() + " " + one.reason())
                .toList();
    }

    @Test
    void aSinkIsReportedOnceMovedMembersWouldHaveExpiredAlsoWithEqualOffsets() {
        site.source.commit(SINK, A0, at(50, 3));
        site.here.commit(SINK, A0, at(50, 3));
        joinBoth(SINK);
        assertThat(problemsAfter(0)).isEmpty();
        assertThat(problemsAfter(45_000)).isEmpty();
        assertThat(problemsAfter(15_000)).containsExactly(SINK + " CONNECT_ON_BOTH");

        site.here.kind(SINK, GroupList.Kind.EMPTY);
        assertThat(problemsAfter(1)).isEmpty();
        joinBoth(SINK);
        assertThat(problemsAfter(1)).containsExactly(SINK + " GROUP_ON_BOTH");
    }

    @Test
    void onlySyncedSinksWithMembersOnBothClustersAreReported() {
        for (String group : List.of(SINK, "billing", "connect-intended", "connect-moved")) {
            site.source.commit(group, A0, at(50, 3));
            joinBoth(group);
        }
        site.source.kind("connect-moved", GroupList.Kind.EMPTY);
        site.source.commit("connect-local", new TopicPartition("unmirrored", 0), at(50, 3));
        joinBoth("connect-local");
        joinBoth("connect-cluster");
        assertThat(problemsAfter(0)).isEmpty();
        assertThat(problemsAfter(60_000)).containsExactly(SINK + " CONNECT_ON_BOTH");
    }
}
