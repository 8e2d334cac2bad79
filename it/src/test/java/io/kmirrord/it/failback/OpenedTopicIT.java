// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The durability and retention of a topic after a failover to west, whose third broker is down. */
@Tag("failback")
final class OpenedTopicIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final TopicPartition LOG = new TopicPartition("orders", 0);

    private static String minInSync(UnevenSites sites) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, LOG.topic());
        return sites.west()
                .offsets()
                .admin()
                .describeConfigs(List.of(topic))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(MIN_IN_SYNC)
                .value();
    }

    @Test
    void theTopicGetsTheMinimumOfItsLostSourceAndNoNewTimestamp() throws Exception {
        UnevenSites sites = UnevenSites.start(CLUSTERS);
        sites.west()
                .offsets()
                .admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(new ConfigEntry(MIN_IN_SYNC, "1"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        Records.create(
                sites.east().cluster(), new NewTopic(LOG.topic(), 1, (short) 1).configs(Map.of(MIN_IN_SYNC, "3")));
        UnevenSites.write(sites.east(), LOG, 0, "a", "b");
        sites.run(ExitCode.OK, "west create east --source east --set replication.factor=3");
        sites.run(ExitCode.OK, "west start east --topics orders");
        sites.awaitEqual(LOG, 1, 2, 3);
        eventually(() -> assertThat(sites.west()
                        .mirrors()
                        .read(view -> view.configSyncs("east"))
                        .values())
                .extracting(sync -> sync.origins().minInSync().source())
                .containsExactly(3));
        assertThat(minInSync(sites)).isEqualTo("1");

        sites.west().cluster().node(3).stop();
        sites.east().cluster().node(1).kill();
        sites.run(ExitCode.OK, "west failover east --yes");

        eventually(() -> assertThat(minInSync(sites)).isEqualTo("2"));
        UnevenSites.write(sites.west(), LOG, 1, "c");
        for (int broker : List.of(1, 2)) {
            assertThat(LogBytes.batches(sites.west().cluster().node(broker), LOG))
                    .filteredOn(batch -> batch.header().control())
                    .isNotEmpty()
                    .allSatisfy(mark -> {
                        assertThat(mark.header().maxTimestamp()).isEqualTo(-1);
                        assertThat(mark.header().baseTimestamp()).isPositive();
                    });
        }
    }
}
