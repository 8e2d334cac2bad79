// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.SavedRecords;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Mirrors in every state meet a {@link RestoredSource}. */
@Tag("sources")
final class RestoredSourceIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static RestoredSource restored;

    @BeforeAll
    static void restore() throws IOException {
        restored = new RestoredSource(CLUSTERS, RestoredSource.TOPICS);
    }

    @Test
    void aRunningMirrorIsRecoveredAfterTheSourceHasPassedItsEnd() {
        restored.followTheAdvice("running");
    }

    @Test
    void otherBatchBoundariesAreADivergenceToo() {
        restored.resume("boundaries");
        restored.followTheAdvice("boundaries");
    }

    @Test
    void aMirrorThatReconnectsComparesFirst() {
        restored.link.heal();
        restored.awaitFailed("unreachable", FailureCode.SOURCE_DIVERGED);
        restored.followTheAdvice("unreachable");
    }

    @Test
    void aLowerLeaderEpochIsADivergenceAndNoForeignWrite() {
        restored.awaitFailed("lower", FailureCode.SOURCE_DIVERGED);
        restored.followTheAdvice("lower");
    }

    @Test
    void aLowerLeaderEpochIsRecognizedByDaemonsThatNeverSawTheHigherOne() {
        for (int node = 1; node <= 2; node++) {
            restored.sites.site("east").daemons().beside(node).kill();
            restored.sites.site("east").daemons().beside(node).start();
        }
        restored.resume("lower-paused");
        restored.followTheAdvice("lower-paused");
    }

    /** The leader checks the log cleaner of every replica, and none has passed the divergence. */
    @Test
    void aCompactedTopicIsTruncatedOnlyToTheDivergence() {
        restored.resume("compacted");
        restored.followTheAdvice("compacted");
    }

    @Test
    void aFailbackToTheRestoredClusterTruncatesItsNewHistoryOnlyWithConsent() {
        TopicPartition partition = new TopicPartition("back", 0);
        restored.sites.run(ExitCode.OK, "--cluster east failover back --yes");
        MirrorFixture reverse = MirrorFixture.between(
                CLUSTERS, "east", restored.sites.cluster("east"), restored.sites.site("west"), Map.of());
        SavedRecords saved = RestoredSource.remember(reverse, "back");
        restored.sites.run(ExitCode.PARTIAL, "--cluster west start east --topics back --confirm-loss 100");
        reverse.mirrors().awaitFailed("east", "back", 1, FailureCode.TAIL_DIFFERS, RestoredSource.SOON);
        assertThat(reverse.destinationOffsets().require(partition).highWatermark())
                .isEqualTo(300);

        restored.sites.run(ExitCode.OK, "--cluster west start east --topics back --overwrite-local");
        saved.require(partition, 100);
        new Equality(reverse).require(List.of("back"));
    }
}
