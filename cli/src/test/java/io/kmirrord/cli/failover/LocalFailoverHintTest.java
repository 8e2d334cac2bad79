// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LocalFailoverHintTest {
    private static final String EMERGENCY = "kmirrord --failover";

    private final FakeCluster cluster = VerbFixture.west();
    private final LocalFailoverHint hint =
            new LocalFailoverHint("west", TopicPatterns.parse(List.of("orders-.*", "bills")), OffsetGapPlan.BY_SETTING);

    @Test
    void theCommandOpensOnlyTheRequestedTopics() {
        CliException error = hint.addTo(CliError.LEADERLESS.with("west", 7, "__mirror_state"), () -> false);
        assertThat(error.remedy())
                .contains("start a broker", "`kmirrord --failover west --topics 'orders-.*,bills' --yes ");
        assertThat(error.error()).isEqualTo(CliError.LEADERLESS);
    }

    @Test
    void aMissingPermissionIsNoReasonToBypassTheStateTopic() {
        CliException denied = CliError.NOT_AUTHORIZED.with("no WRITE");
        assertThat(hint.addTo(denied, () -> true)).isSameAs(denied);
    }

    @Test
    void aMistypedNameIsNotAnEmergency() {
        cluster.state.seed(Samples.forgotten(0, new FencedTopic("west", "lost", 1)));
        assertThat(cluster.run("failover", "west", "--topics", "ordres", "--yes")
                        .err())
                .contains(CliError.NO_TOPIC_MATCHES.number())
                .doesNotContain(EMERGENCY);
        assertThat(cluster.run("stop", "wset", "--yes").err())
                .contains(CliError.UNKNOWN_MIRROR.number())
                .doesNotContain(EMERGENCY);
        assertThat(cluster.run("failover", "west", "--topics", "lost", "--yes").err())
                .contains(EMERGENCY);
    }

    @Test
    void anEmptyStateTopicMayHaveLostTheMirror() {
        assertThat(new FakeCluster().run("failover", "west", "--yes").err()).contains(EMERGENCY);
    }

    @Test
    void aDeletedTopicCannotBeOpenedByTheEmergencyCommandEither() {

        cluster.topics.remove("orders");
        FakeCluster.Run run = cluster.run("failover", "west", "--topics", "orders", "--yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out() + run.err()).doesNotContain(EMERGENCY);
    }
}
