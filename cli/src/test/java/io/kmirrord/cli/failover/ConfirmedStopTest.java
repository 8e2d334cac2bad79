// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.ClosedPartitions.Cause;
import io.kmirrord.model.view.DaemonRequest.WriteCheck;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partition is done only if its leader confirms that it is writable. */
final class ConfirmedStopTest {
    private static final PartitionId USERS = new PartitionId("west", Samples.id("users"), 0);

    private final FakeCluster cluster = VerbFixture.west();

    @BeforeEach
    void obey() {
        VerbFixture.obey(cluster, StateName.STOPPED);
    }

    private String run(int exitCode, String line) {
        FakeCluster.Run run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        return run.out();
    }

    @ParameterizedTest
    @CsvSource({
        "FENCE, still fences it",
        "HOLD, switchover away",
        "RPO_LIMIT, RPO limit on this cluster",
        "OPEN_TRANSACTION, transaction is still open",
        "NOT_LEADER, not confirmed as writable"
    })
    void aStoppedPartitionThatItsLeaderDoesNotConfirmIsNotDone(Cause cause, String text) {
        Leaders.respond(cluster, check -> Map.of(USERS, cause));
        for (String verb : List.of("failover", "failover", "stop")) {
            assertThat(run(ExitCode.PARTIAL, verb + " west --timeout 100ms"))
                    .contains("2 of 3 partitions done")
                    .containsPattern("users-0 +STOPPED +failed .*" + text);
        }
    }

    @Test
    void theCheckFollowsAnElection() {
        Leaders.respond(cluster, check -> {
            cluster.topics.put("users", Samples.facts("users", 2));
            return check.nodeId() == 1 ? Map.of(USERS, Cause.NOT_LEADER) : Map.of();
        });
        assertThat(run(ExitCode.OK, "failover west")).contains("all 3 partitions are done");
        assertThat(VerbFixture.written(cluster, WriteCheck.class))
                .filteredOn(check -> check.mirroredEnds().containsKey(USERS.topicId()))
                .extracting(WriteCheck::nodeId)
                .containsExactly(1, 2);
    }

    @Test
    void aTopicThatThePrincipalMayNotDescribeIsConfirmedByAnyNode() {
        cluster.topics.put("users", DestinationTopic.HIDDEN);
        Leaders.respond(cluster, check -> check.nodeId() == 1 ? Map.of(USERS, Cause.NOT_LEADER) : Map.of());
        assertThat(run(ExitCode.OK, "failover west")).contains("all 3 partitions are done");
    }

    @Test
    void aPartitionThatHasLostItsLeaderSinceItStoppedIsNotDone() {
        Leaders.confirm(cluster);
        run(ExitCode.OK, "failover west");
        cluster.topics.put("users", Samples.facts("users", -1));
        assertThat(run(ExitCode.PARTIAL, "failover west --degraded")).containsPattern("users-0 .*has no leader");
    }

    @Test
    void aCheckThatCannotBeSentConfirmsNothingAndPreventsNoStop() {
        Leaders.confirm(cluster);
        cluster.state.lose(record -> record.value() instanceof WriteCheck);
        assertThat(run(ExitCode.PARTIAL, "failover west")).contains("0 of 3 partitions done", "not confirmed");
        assertThat(cluster.state.view().topics("west").values()).allMatch(topic -> topic.state() == Desired.STOPPED);
    }

    @Test
    void manyPartitionsAreCheckedInSeveralRequests() {
        cluster.topics.put(
                "users", Samples.facts("users", Collections.nCopies(1_200, 1).toArray(Integer[]::new)));
        Leaders.respond(cluster, check -> Map.of(new PartitionId("west", USERS.topicId(), 1_199), Cause.FENCE));
        assertThat(run(ExitCode.PARTIAL, "failover west --topics users")).contains("1199 of 1200 partitions done");
        assertThat(VerbFixture.written(cluster, WriteCheck.class)).hasSize(3);
    }
}
