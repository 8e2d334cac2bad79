// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.MIRROR;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DiscardedStopRoundTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());

    /** Returns the record of a first round in which partition 0 has a truncation without a salvage. */
    private RecordValue.GroupSync firstRound() {
        GroupFacts read = site.topic
                .ask(view -> GroupFacts.read(view, MIRROR, GroupType.CONSUMER))
                .orElseThrow();
        GroupFacts facts = new GroupFacts(
                read.settings(),
                read.generations(),
                read.states(),
                Map.of(),
                Map.of(A0, List.of(new GroupFacts.Cut(null, 10, 11))),
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                read.delay(),
                read.type(),
                read.topics(),
                read.partitions(),
                Set.of(),
                Set.of());
        GroupOffsets none = new GroupOffsets(Map.of(), Map.of());
        GroupRound round = new GroupRound(
                facts,
                GroupScope.ALL,
                site.source.list(GroupScope.ALL),
                OffsetsLog.UNKNOWN,
                none,
                site.here.list(GroupScope.ALL),
                none);
        return (RecordValue.GroupSync)
                Objects.requireNonNull(new GroupRecords(round, GroupPlan.NOTHING, Map.of(), new LocalGroups())
                        .records(MIRROR, GroupType.CONSUMER, new OffsetOrigins(), 0)
                        .get(0)
                        .value());
    }

    @Test
    void theTruncationStaysOpenUntilEveryCoordinatorHasListedItsGroups() {
        site.here.problem("no response");
        assertThat(firstRound().partitions()).containsExactly(1);
        site.here.problem(null);
        assertThat(firstRound().partitions()).containsExactly(0, 1);
        assertThat(firstRound().cutsFollowed()).isEmpty();
    }
}
