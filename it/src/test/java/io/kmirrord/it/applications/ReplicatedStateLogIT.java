// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Without the mark, an idle log has no batch in the epochs in which it was open. Its replicas must still agree afterwards. */
@Tag("applications")
final class ReplicatedStateLogIT {
    private static final TopicPartition LOG = new TopicPartition("history", 0);
    private static final List<String> TOPICS = List.of(LOG.topic());

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void formerLeadersOfTheOpenLogFollowWhenMirroringResumes() {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(),
                KafkaCluster.builder().brokers(3),
                List.of(),
                Map.of("replication.factor", "3"));
        Records.create(fixture.source(), new NewTopic(LOG.topic(), 1, (short) 1).configs(Map.of("retention.ms", "-1")));
        Records.write(fixture.source(), LOG, 10, "first");
        fixture.startTopics(TOPICS);
        fixture.awaitMirrored(TOPICS);

        Console failover = Console.at(fixture.destination(), "failover", fixture.mirror(), "--yes");
        assertThat(failover.exitCode()).as(failover.out() + failover.err()).isZero();
        assertThat(fixture.destinationOffsets().require(LOG).highWatermark())
                .as("no mark")
                .isEqualTo(10);
        Leaders leaders = new Leaders(fixture.destinationOffsets().admin());
        leaders.moveOn(LOG);
        leaders.moveOn(LOG);

        Records.write(fixture.source(), LOG, 10, "second");
        fixture.startTopics(TOPICS);
        fixture.awaitMirrored(TOPICS);
        Equality equality = new Equality(fixture);
        equality.require(TOPICS);
        equality.requireOnEveryLeader(LOG);
        assertThat(fixture.destinationOffsets().require(LOG).highWatermark()).isEqualTo(20);
    }
}
