// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.DiskSnapshot;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * East, the former source, returns from a disk snapshot after west has removed the last mirrored batch by compaction. Only the evidence of
 * the stop then shows whether the logs agree. West's third broker is down.
 */
@Tag("failback")
final class RestoredCompactedIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** The snapshot has its last mirrored batch. */
    private static final TopicPartition INTACT = new TopicPartition("intact", 0);

    /** After the restore, another record takes the offset and the leader epoch of its last mirrored batch. */
    private static final TopicPartition REWRITTEN = new TopicPartition("rewritten", 0);

    private static UnevenSites sites;

    @BeforeAll
    static void restoreEastAfterAFailover() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        Site east = sites.east();
        for (TopicPartition log : List.of(INTACT, REWRITTEN)) {
            Records.create(east.cluster(), new NewTopic(log.topic(), 1, (short) 1).configs(UnevenSites.COMPACTED));
            UnevenSites.write(east, log, 0, "a");
        }
        UnevenSites.write(east, INTACT, 0, "b");
        DiskSnapshot snapshot = DiskSnapshot.take(east);
        UnevenSites.write(east, REWRITTEN, 0, "b");
        int lostEpoch = lastEpoch(east, REWRITTEN);
        for (TopicPartition log : List.of(INTACT, REWRITTEN)) {
            sites.run(ExitCode.OK, "west create " + log.topic() + " --source east --set replication.factor=3");
            sites.run(ExitCode.OK, "west start " + log.topic() + " --topics " + log.topic());
            sites.awaitEqual(log, 1, 2, 3);
        }
        sites.west().cluster().node(3).stop();
        sites.run(ExitCode.OK, "west failover --source east --yes");
        for (TopicPartition log : List.of(INTACT, REWRITTEN)) {
            UnevenSites.write(sites.west(), log, 80, "b");
            UnevenSites.write(sites.west(), log, 82, "filler");
            for (int broker : List.of(1, 2)) {
                eventually(() -> assertThat(UnevenSites.offsets(sites.west(), broker, log))
                        .doesNotContain(1L));
            }
        }
        snapshot.restore();
        east.reopenMirrors();
        UnevenSites.write(east, REWRITTEN, 0, "c");
        assertThat(UnevenSites.offsets(east, 1, REWRITTEN)).containsExactly(0L, 1L);
        assertThat(lastEpoch(east, REWRITTEN)).isEqualTo(lostEpoch);
    }

    private static int lastEpoch(Site site, TopicPartition log) {
        return LogBytes.batches(site.cluster().node(1), log).stream()
                .mapToInt(batch -> batch.header().leaderEpoch())
                .max()
                .orElseThrow();
    }

    private static String failback(TopicPartition log) {
        return "west failback " + log.topic() + " --peer east --yes --active west";
    }

    /** The oldest mirror's reverse mirror has the name of the cluster. */
    private static String reverse(TopicPartition log) {
        return log.equals(INTACT) ? "west" : "west-" + log.topic();
    }

    private static void requireSwitchBack(TopicPartition log) throws Exception {
        sites.run(ExitCode.OK, "east switchover " + reverse(log) + " --peer west --yes");
        UnevenSites.write(sites.east(), log, 84, "d");
        for (Site site : List.of(sites.east(), sites.west())) {
            eventually(() -> assertThat(Tables.of(site, log))
                    .isEqualTo(Map.of("a", "minute 0", "b", "minute 80", "filler", "minute 82", "d", "minute 84")));
        }
    }

    @Test
    void aLogThatStillHasTheRecordedBatchContinuesWithoutVerification() throws Exception {
        sites.run(ExitCode.OK, failback(INTACT));

        requireSwitchBack(INTACT);
        assertThat(sites.east().mirrors().<Map<?, ?>>read(view -> view.verifications(reverse(INTACT))))
                .isEmpty();
        assertThat(sites.east().mirrors().read(StateView::salvages).values())
                .noneMatch(salvage -> salvage.topic().equals(INTACT.topic()));
    }

    @Test
    void anotherBatchAtItsOffsetIsReplacedOnlyWithConsent() throws Exception {
        assertThat(sites.run(ExitCode.PARTIAL, failback(REWRITTEN))).contains(FailureCode.TAIL_DIFFERS.name());
        assertThat(Tables.of(sites.east(), REWRITTEN)).containsOnlyKeys("a", "c");

        sites.run(ExitCode.OK, "east start " + reverse(REWRITTEN) + " --topics rewritten --overwrite-local");

        eventually(() -> assertThat(
                        sites.east().mirrors().read(StateView::salvages).values())
                .filteredOn(salvage -> salvage.topic().equals(REWRITTEN.topic()))
                .singleElement()
                .satisfies(salvage -> assertThat(1L).isBetween(salvage.fromOffset(), salvage.endOffset() - 1)));
        requireSwitchBack(REWRITTEN);
    }
}
