// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.offsets;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.junit.Clusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The guard against emptying a log, and the delay of large deletions, on a cluster whose broker 3 is down. The tests build on each other.
 */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LossGuardsIT {
    private static final long GAP = 2_000_000_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;
    private static TopicPartition empty;
    private static TopicPartition quiet;
    private static TopicPartition expired;
    private static TopicPartition chained;

    @BeforeAll
    static void failOverAndLoseABroker() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        empty = sites.create("t-empty", UnevenSites.COMPACTED, 1, 2, 3);
        quiet = sites.create("t-quiet", Map.of(), 3, 1, 2);
        expired = sites.create("t-expired", Map.of(), 2, 3, 1);
        chained = sites.create("chained", Map.of(), 1, 2);
        write(sites.west(), expired, 0, "a", "b");
        Records.write(sites.west().cluster(), chained, 1_000, 10);
        String settings = " --source west --set replication.factor=1 --topics ";
        sites.run(
                ExitCode.OK,
                "east create west" + settings + "t-.* --set source.shrink.delay.ms=0 --set failover.offset.gap=0");
        sites.run(ExitCode.OK, "east create upstream" + settings + "chained");
        sites.run(ExitCode.OK, "east start west");
        sites.run(ExitCode.OK, "east start upstream");
        awaitEnd(sites.east(), expired, 2);
        awaitEnd(sites.east(), chained, 1_000);
        deleteBefore(sites.west(), expired, 2);
        awaitStart(sites.east(), expired, 2);
        sites.run(ExitCode.OK, "east failover west --yes");
        sites.run(ExitCode.OK, "east failover upstream --yes --offset-gap " + GAP);
        for (TopicPartition partition : List.of(empty, quiet, expired)) {
            write(sites.west(), partition, 0, "lost");
        }
        sites.west().cluster().node(3).stop();
        List.of(empty, quiet, expired).forEach(partition -> sites.awaitInSync(partition, 1, 2));
    }

    private static void deleteBefore(Site site, TopicPartition partition, long offset) throws Exception {
        new TopicChanges(site.offsets().admin()).deleteBefore(partition, offset);
    }

    private static void awaitStart(Site site, TopicPartition partition, long start) {
        eventually(
                () -> assertThat(site.offsets().require(partition).logStart()).isEqualTo(start));
    }

    private static List<String> keys(TopicPartition partition) {
        List<String> keys = new ArrayList<>();
        Tables.read(sites.west(), partition, record -> keys.add(record.key()));
        return keys;
    }

    @Test
    @Order(1)
    void aFailbackEmptiesPartitionsThatWereEmptyAtTheFailover() throws Exception {
        write(sites.east(), quiet, 0, "after");
        assertThat(sites.run(ExitCode.OK, "east plan failback west"))
                .contains("records to truncate: 3")
                .doesNotContain("scratch", "--overwrite-local");
        assertThat(sites.run(ExitCode.REFUSED, "east failback west --yes --active east"))
                .contains("--confirm-loss 3");
        assertThat(sites.run(ExitCode.OK, "east failback west --yes --active east --confirm-loss 3"))
                .contains("records cut: 3 (");
        sites.awaitEqual(empty, 1, 2);
        sites.awaitEqual(quiet, 1, 2);
        awaitEnd(sites.west(), expired, 3);
        assertThat(keys(expired)).isEmpty();
        assertThat(sites.run(ExitCode.OK, "west salvage replay east --peer east"))
                .contains("replayed 3 records");
    }

    /** West mirrors a cluster whose state topic reports no gap to it, as the third cluster of a chain does. */
    @Test
    @Order(2)
    void aLargeDeletionWaitsAlthoughAnOffsetGapFollowsIt() throws Exception {
        Records.write(sites.east().cluster(), chained, 10, 10);
        sites.run(ExitCode.OK, "east delete upstream --yes");
        sites.west().offsets().admin().deleteTopics(List.of("chained")).all().get();
        sites.run(
                ExitCode.OK,
                "west create chain --source east --topics chained --set replication.factor=2 --set nodes.ignored=3");
        sites.run(ExitCode.OK, "west start chain");
        awaitEnd(sites.west(), chained, GAP + 1_011);

        deleteBefore(sites.east(), chained, 100);
        awaitStart(sites.west(), chained, 100);
        deleteBefore(sites.east(), chained, 1_000);
        eventually(() ->
                assertThat(sites.output("west describe chain -o json")).containsPattern("\"heldSince\" ?: ?\"20"));
        assertThat(sites.west().offsets().require(chained).logStart()).isEqualTo(100);
    }

    private static TopicPartition emptyMirrorTopic(String name) {
        Records.create(sites.east().cluster(), name, 1, 1);
        sites.run(ExitCode.OK, "west start east --topics " + name);
        return new TopicPartition(name, 0);
    }

    @Test
    @Order(3)
    void aDrillEndsWithTheSource() throws Exception {
        sites.run(ExitCode.OK, "west config east --set replication.factor=3");
        TopicPartition letters = emptyMirrorTopic("dead-letters");
        sites.run(ExitCode.OK, "west failover east --drill --yes --topics dead-letters");
        write(sites.west(), letters, 0, "test");
        write(sites.east(), letters, 0, "real");
        assertThat(sites.run(ExitCode.OK, "west end-drill east --dry-run")).doesNotContain("scratch");
        assertThat(sites.run(ExitCode.OK, "west end-drill east --yes")).contains("records cut: 1 (");
        sites.awaitEqual(letters, 1, 2);
        assertThat(keys(letters)).containsExactly("real");
    }

    @Test
    @Order(4)
    void aDrillThatDeletedMirroredRecordsStillNeedsConsent() throws Exception {
        sites.run(ExitCode.OK, "west failover east --drill --yes --topics t-quiet");
        write(sites.west(), quiet, 0, "test");
        deleteBefore(sites.west(), quiet, 2);
        assertThat(sites.run(ExitCode.REFUSED, "west end-drill east --yes")).contains("--overwrite-local");
        write(sites.west(), quiet, 0, "still open");
        sites.run(ExitCode.OK, "west end-drill east --yes --overwrite-local");
        sites.awaitEqual(quiet, 1, 2);
    }

    @Test
    @Order(5)
    void aDrillEndsWithoutTheSourceAndTheAbsentBrokerDropsItsRecords() throws Exception {
        TopicPartition retries = emptyMirrorTopic("retries");
        sites.run(ExitCode.OK, "west failover east --drill --yes --topics retries");
        write(sites.west(), retries, 0, "test");
        sites.east().cluster().node(1).kill();
        sites.run(ExitCode.OK, "west end-drill east --yes");
        sites.run(ExitCode.OK, "west failover east --yes");
        write(sites.west(), retries, 0, "real");
        assertThat(keys(retries)).containsExactly("real");

        sites.west().cluster().node(3).start();
        for (TopicPartition partition : List.of(empty, quiet, retries)) {
            sites.awaitInSync(partition, 1, 2, 3);
            eventually(() -> assertThat(LogBytes.join(
                            LogBytes.batches(sites.west().cluster().node(3), partition)))
                    .as("%s on broker 3: %s", partition, offsets(sites.west(), 3, partition))
                    .isEqualTo(LogBytes.join(
                            LogBytes.batches(sites.west().cluster().node(1), partition))));
        }
    }
}
