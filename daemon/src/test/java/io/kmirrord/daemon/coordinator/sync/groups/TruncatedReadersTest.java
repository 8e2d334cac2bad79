// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A1;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.groups.TruncatedReaders.Reader;
import io.kmirrord.daemon.fake.FakeGroups;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TruncatedReadersTest {
    private final FakeGroups groups = new FakeGroups();
    private final FakeGroups shares = new FakeGroups();

    private TruncatedReaders find() {
        return TruncatedReaders.find(List.of(groups, shares), Map.of(A0, 100L));
    }

    @Test
    void namesGroupsPastTheOffsetAndAllActiveConsumersOfThePartition() {
        groups.commit("at", A0, at(100, 1));
        groups.commit("past", A0, at(101, 1));
        groups.commit("busy", A0, at(100, 1));
        groups.kind("busy", GroupList.Kind.ACTIVE);
        groups.assign("new", A0);
        groups.assign("other", A1);
        shares.commit("share", A0, at(101, -1));
        TruncatedReaders found = find();
        assertThat(found.readers())
                .containsExactly(
                        new Reader("busy", A0, 100, true),
                        new Reader("new", A0, -1, true),
                        new Reader("past", A0, 101, false),
                        new Reader("share", A0, 101, false));
        assertThat(found.activeGroups()).containsExactly("busy", "new");
        assertThat(found.unknown()).isEmpty();
    }

    @Test
    void reportsWhyItMayHaveMissedGroups() {
        groups.commit("secret", A0, at(101, 1));
        groups.deny("secret");
        groups.problem("no leader");
        groups.hide(".*");
        assertThat(find().unknown()).hasSize(3).contains("no leader", "group secret: not authorized");
    }
}
