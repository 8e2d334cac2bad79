// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.offsets;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks the batches that each move appends without any setting, while broker 3 of west is absent. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DefaultOpeningsIT {
    private static final TopicPartition PLANNED = new TopicPartition("planned", 0);
    private static final TopicPartition LOST = new TopicPartition("lost", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void mirrorAndLoseABroker() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        for (TopicPartition partition : List.of(PLANNED, LOST)) {
            String name = partition.topic();
            Records.create(sites.east().cluster(), name, 1, 1);
            write(sites.east(), partition, 0, "a", "b");
            sites.run(
                    ExitCode.OK,
                    "west create " + name + " --source east --topics " + name + " --set replication.factor=3");
            sites.run(ExitCode.OK, "west start " + name);
            sites.awaitEqual(partition, 1, 2, 3);
        }
        assertThat(sites.west().cluster().node(3).stop()).isTrue();
        List.of(PLANNED, LOST).forEach(partition -> sites.awaitInSync(partition, 1, 2));
    }

    @Test
    @Order(1)
    void aSwitchoverAndAPromotionBackAddNothingToTheLog() throws Exception {
        sites.run(ExitCode.OK, "west switchover planned --yes");
        write(sites.west(), PLANNED, 1, "c");
        sites.awaitEqual(PLANNED, 1, 2);
        sites.run(ExitCode.OK, "east promote west --yes --quiet-period 1s");
        assertThat(offsets(sites.east(), 1, PLANNED)).containsExactly(0L, 1L, 2L);

        // West's next record takes the offset at which east has opened, so only the state shows that it is west's own.
        write(sites.west(), PLANNED, 2, "stray");
        assertThat(sites.run(ExitCode.REFUSED, "west start planned --topics planned"))
                .contains("--confirm-loss 1");
        sites.run(ExitCode.OK, "west start planned --topics planned --confirm-loss 1");
        write(sites.east(), PLANNED, 3, "d");
        sites.awaitEqual(PLANNED, 1, 2);
    }

    @Test
    @Order(2)
    void aReaderThatStoredTheOffsetOfALostRecordSkipsNoNewOne() throws Exception {
        sites.run(ExitCode.OK, "west pause lost");
        write(sites.east(), LOST, 1, "lost-1", "lost-2", "lost-3");
        awaitEnd(sites.east(), LOST, 5);
        KafkaNode source = sites.east().cluster().node(1);
        source.kill();
        assertThat(sites.run(ExitCode.OK, "west failover lost --yes")).containsPattern("offset gap: [1-9][0-9]*000000");
        write(sites.west(), LOST, 2, "new-1", "new-2");
        assertThat(Committed.records(sites.west().cluster(), LOST.topic()))
                .filteredOn(record -> record.offset() >= 5)
                .extracting(ConsumerRecord::key)
                .containsExactly("new-1", "new-2");

        source.start();
        sites.run(ExitCode.OK, "west failback lost --yes --active west --confirm-loss 3");
        sites.awaitEqual(LOST, 1, 2);
    }

    @Test
    @Order(3)
    void theAbsentBrokerGetsTheSameLogs() {
        sites.west().cluster().node(3).start();
        List.of(PLANNED, LOST).forEach(partition -> sites.awaitEqual(partition, 1, 2, 3));
    }
}
