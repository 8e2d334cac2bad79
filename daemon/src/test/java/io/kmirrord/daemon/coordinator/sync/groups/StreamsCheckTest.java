// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.coordinator.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.daemon.source.prefix.PrefixedAdmin;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StreamsCheckTest {
    private final GroupsFixture site = new GroupsFixture(Map.of());
    private final GroupSync sync = site.sync(site.commits(), GroupType.CONSUMER, 1);

    private void mirror(String topic, long id) {
        site.topic.put(
                new RecordKey.MirrorTopic(GroupsFixture.MIRROR, topic, 7, 0, "op"),
                StateValues.topic(new UUID(2, id), Desired.MIRRORING, false, false, 0));
    }

    @Test
    void aSyncedGroupIsReportedUntilItsInternalTopicsAreMirrored() {
        site.source.commit("app", A0, at(50, 3));
        site.source.listTopics("a", "app-counts-changelog", "app-counts-repartition", "app-output");
        assertThat(sync.rounds().now()).singleElement().satisfies(one -> {
            assertThat(one.name() + " " + one.reason()).isEqualTo("app STREAMS_TOPICS_MISSING");
            assertThat(one.text()).contains(": app-counts-changelog, app-counts-repartition;");
        });
        assertThat(site.here.committed("app", A0)).isEqualTo(at(50, 3));
        mirror("app-counts-changelog", 1);
        mirror("app-counts-repartition", 2);
        assertThat(sync.rounds().now()).isEmpty();
    }

    @Test
    void aPrefixHidesNoMissingTopicAndARenamedOneIsReported() {
        GroupSync prefixed = prefixed(new TopicNames("", "west."), "a", "west.a");
        assertThat(prefixed.rounds().now()).extracting(Skipped::reason).containsExactly("STREAMS_TOPICS_MISSING");
        mirror("west.app-counts-changelog", 1);
        assertThat(prefixed.rounds().now())
                .extracting(Skipped::name, Skipped::reason)
                .containsExactly(tuple("app", "STREAMS_TOPICS_PREFIXED"));
        mirror("app-counts-changelog", 2);
        assertThat(prefixed.rounds().now()).isEmpty();
    }

    @Test
    void aReverseMirrorReportsTheTopicsThatTheApplicationCreatedWithoutThePrefix() {
        GroupSync reverse = prefixed(new TopicNames("west.", ""), "west.b", "b");
        assertThat(reverse.rounds().now()).extracting(Skipped::reason).containsExactly("STREAMS_TOPICS_MISSING");
    }

    /** Returns the sync of a mirror with a prefix, whose application reads one topic and has a changelog. */
    private GroupSync prefixed(TopicNames names, String sourceName, String localName) {
        Map<String, String> config = new HashMap<>(names.settings());
        config.put("source.bootstrap.servers", "source:9092");
        site.topic.put(
                new RecordKey.Mirror(GroupsFixture.MIRROR, 2, "op"),
                new RecordValue.Mirror(config, List.of(localName), List.of(), "source", 1, false, 0));
        mirror(localName, 9);
        UUID id = new UUID(2, 9);
        StateRecord state = RecordedStates.of(GroupsFixture.MIRROR, localName, id, 0, 7, StateName.MIRRORING, null);
        site.topic.put(state.key(), state.value());
        site.ids.put(localName, id);
        site.here.log(new TopicPartition(localName, 0), 0, 100);
        FakeAdmin admin = new FakeAdmin();
        admin.fake().commit("app", new TopicPartition(sourceName, 0), at(50, 3));
        admin.fake().listTopics(sourceName, "app-counts-changelog");
        return new GroupSync(new GroupSync.Parts(
                new MirrorState(site.topic, site.topic, GroupsFixture.MIRROR, 1, site.nowMs::get),
                new PrefixedAdmin(admin, names)::groups,
                site.here,
                topics -> site.ids,
                _ -> Map.of(),
                new FakeConfigs(),
                site.commits(),
                GroupType.CONSUMER));
    }

    @Test
    void topicsOfAnApplicationThatIsNotSyncedAreIgnored() {
        site.source.commit("app", A0, at(50, 3));
        site.source.commit("app-2", new TopicPartition("other", 0), at(50, 3));
        site.source.listTopics("app-2-counts-changelog", "apple-counts-changelog");
        assertThat(sync.rounds().now()).isEmpty();
    }
}
