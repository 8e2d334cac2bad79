// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Partition 0 has stopped at offset 100 with an offset gap, and the source is lost. */
final class GroupsAtGapTest {
    private static final long AFTER = 1_000_101;

    private final GroupsFixture site = new GroupsFixture(Map.of("groups.exclude", "excluded"));
    private final GroupSync sync = site.sync(site.commits(), GroupType.CONSUMER, 1);

    @BeforeEach
    void failOver() {
        site.topic.put(
                new RecordKey.MirrorTopic(MIRROR, "a", 7, 1, "failover"),
                StateValues.topic(GroupsFixture.A, Desired.STOPPED, false, false, 0));
        site.marked(A0, StateName.STOPPED, 100, AFTER - 1);
        site.marked(A1, StateName.STOPPED, 5, 5);
        site.source.fail(new IllegalStateException("no route"));
        site.here.commit("g", A0, new CommittedOffset(100, 3, "note"));
    }

    @Test
    void aGroupThatHasReadItsLastRecordsMovesOnceItHasNoMembers() {
        site.here.kind("g", GroupList.Kind.ACTIVE);
        site.here.commit("g", A1, at(5, 3));
        site.here.commit("behind", A0, at(99, 3));
        site.here.commit("excluded", A0, at(100, 3));
        sync.rounds().now();
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(100, 3, "note"));

        site.here.kind("g", GroupList.Kind.EMPTY);
        sync.rounds().now();
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(AFTER, -1, "note"));
        assertThat(site.here.committed("g", A1)).isEqualTo(at(5, 3));
        assertThat(site.here.committed("behind", A0)).isEqualTo(at(99, 3));
        assertThat(site.here.committed("excluded", A0)).isEqualTo(at(100, 3));
    }

    @Test
    void aGroupThatHasOnlyTransactionMarkersLeftMovesToo() {
        site.markersFrom = 98;
        site.here.commit("sarama", A0, at(98, 3));
        site.here.commit("behind", A0, at(97, 3));
        sync.rounds().now();
        assertThat(site.here.committed("sarama", A0)).isEqualTo(at(AFTER, -1));
        assertThat(site.here.committed("behind", A0)).isEqualTo(at(97, 3));
        sync.rounds().now();
        assertThat(site.markerQueries).as("one for each offset").isEqualTo(2);
    }

    @Test
    void metadataThatCanDescribeNewRecordsIsDropped() {
        site.here.log(A0, 0, AFTER + 10);
        sync.rounds().now();
        assertThat(site.here.committed("g", A0)).isEqualTo(at(AFTER, -1));
    }

    @Test
    void aRecreatedOrTruncatedLogMovesNoGroup() {
        site.ids.put("a", new UUID(9, 9));
        sync.rounds().now();
        site.ids.put("a", GroupsFixture.A);
        site.here.log(A0, 0, 200);
        sync.rounds().now();
        assertThat(site.here.committed("g", A0)).isEqualTo(new CommittedOffset(100, 3, "note"));
    }
}
