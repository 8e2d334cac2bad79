// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import static io.kmirrord.daemon.sync.groups.GroupsFixture.A0;
import static io.kmirrord.daemon.sync.groups.GroupsFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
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
                new RecordValue.MirrorTopic(new UUID(2, id), Desired.MIRRORING, false, false, 0));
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
    void topicsOfAnApplicationThatIsNotSyncedAreIgnored() {
        site.source.commit("app", A0, at(50, 3));
        site.source.commit("app-2", new TopicPartition("other", 0), at(50, 3));
        site.source.listTopics("app-2-counts-changelog", "apple-counts-changelog");
        assertThat(sync.rounds().now()).isEmpty();
    }
}
