// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.diff.GroupConfigComparison;
import io.kmirrord.daemon.coordinator.sync.diff.Part;
import io.kmirrord.model.view.Skipped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class GroupConfigsTest {
    private static final String ISOLATION = "share.isolation.level";
    private static final String RESET = "share.auto.offset.reset";

    private final GroupsFixture site = new GroupsFixture(Map.of());
    private final GroupSync sync = site.sync(site.commits(), GroupType.SHARE, 1);

    private static void group(GroupsFixture site, String group, TopicPartition partition) {
        site.source.commit(group, partition, at(50, -1));
        site.source.configurable(group);
        site.source.configs().set(group, ISOLATION, "read_committed");
    }

    private Part diff() {
        return GroupConfigComparison.of(
                List.of(new GroupConfigComparison.Sides(site.source, site.here)), GroupScope.ALL, Set.of(A0));
    }

    @Test
    void configsFollowTheSourceAndLocalKeysStay() {
        group(site, "g", A0);
        site.here.configs().set("g", RESET, "earliest");
        assertThat(diff().differences()).hasSize(2);
        assertThat(sync.rounds().now()).isEmpty();
        assertThat(site.here.configs().own("g")).isEqualTo(Map.of(ISOLATION, "read_committed", RESET, "earliest"));
        assertThat(diff().differences()).hasSize(1);
        sync.rounds().now();
        assertThat(site.here.configs().altered()).hasSize(1);
        site.source.configs().set("g", ISOLATION, null);
        sync.rounds().now();
        assertThat(site.here.configs().own("g")).containsOnlyKeys(RESET);
    }

    @Test
    void groupsOfOtherTopicsAndGroupsInUseAreNotChanged() {
        group(site, "unrelated", new TopicPartition("other", 0));
        group(site, "used", A0);
        site.here.kind("used", GroupList.Kind.ACTIVE);
        sync.rounds().now();
        assertThat(site.here.configs().altered()).isEmpty();
    }

    @Test
    void problemsAreNamedAndBlockNeitherOffsetsNorOtherKeys() {
        group(site, "denied", A0);
        group(site, "g", A0);
        site.source.configs().refuse("denied", new ConfigRefusal(ConfigRefusal.Kind.DENIED, "denied"));
        site.source.configs().set("g", RESET, "odd");
        site.here.configs().refuseKey(RESET, "invalid");
        assertThat(sync.rounds().now())
                .extracting(Skipped::name, Skipped::reason)
                .containsExactly(tuple("denied", "SOURCE_UNAUTHORIZED"), tuple("g " + RESET, "INVALID_VALUE"));
        assertThat(site.here.configs().own("g")).containsOnlyKeys(ISOLATION);
        assertThat(site.here.committed("denied", A0)).isEqualTo(at(50, -1));
        assertThat(diff().unread()).hasSize(1);
        site.here.configs().fail(new IllegalStateException("no response"));
        assertThat(sync.rounds().now()).extracting(Skipped::reason).containsExactly("UNREADABLE");
    }

    @Test
    void theSyncOfConfigsCanBeDisabled() {
        GroupsFixture disabled = new GroupsFixture(Map.of("groups.configs.sync.enabled", "false"));
        group(disabled, "g", A0);
        assertThat(disabled.sync(disabled.commits(), GroupType.SHARE, 1)
                        .rounds()
                        .now())
                .isEmpty();
        assertThat(disabled.here.configs().altered()).isEmpty();
    }

    @Test
    void configsThatVanishTogetherStayForTheDelay() {
        List<String> groups = List.of("a", "b", "c");
        groups.forEach(name -> group(site, name, A0));
        sync.rounds().now();
        groups.forEach(name -> site.source.configs().set(name, ISOLATION, null));
        assertThat(sync.rounds().now()).extracting(Skipped::reason).hasSize(3).containsOnly("GROUP_CONFIGS_VANISHED");

        group(site, "a", A0);
        assertThat(sync.rounds().now()).extracting(Skipped::name).containsExactly("b", "c");
        assertThat(site.here.configs().own("b")).containsOnlyKeys(ISOLATION);

        site.nowMs.addAndGet(86_400_000);
        assertThat(sync.rounds().now()).isEmpty();
        assertThat(site.here.configs().own("b")).isEmpty();
    }
}
