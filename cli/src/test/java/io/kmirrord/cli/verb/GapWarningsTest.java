// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.statemachine.view.RecordValue;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both topics are compacted, and only {@code users} has one partition. */
final class GapWarningsTest {
    private static final String WARNING = "can skip new records in users.";

    private final FakeCluster cluster = VerbFixture.west();

    @BeforeEach
    void compacted() {
        VerbFixture.caughtUp(cluster);
        Leaders.confirm(cluster);
        cluster.configs.put("users", Map.of("cleanup.policy", "compact"));
        cluster.configs.put("orders", Map.of("cleanup.policy", "compact"));
        cluster.type("no");
        set("failover.offset.gap=5000");
    }

    private void set(String setting) {
        FakeCluster.Run run = cluster.run("config", "west", "--set", setting);
        assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.OK);
    }

    private String printed(String command) {
        FakeCluster.Run run = cluster.run(command.split(" ", -1));
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private void requireNoWarning(String command) {
        assertThat(printed(command)).contains("Type the mirror's name").doesNotContain("no offset gap");
    }

    @Test
    void thePlanTheDryRunAndThePromptNameTheTopicAndBothSettings() {
        assertThat(printed("plan failover west"))
                .contains(WARNING, "unmarked.topics", "mirrorctl config west --set unmarked.state.logs=false");
        assertThat(printed("failover west --dry-run")).contains(WARNING);
        assertThat(printed("failover west")).containsSubsequence(WARNING, "Type the mirror's name");
        assertThat(VerbFixture.written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
    }

    @Test
    void theOptionsDecideWhetherThereIsAConflict() {
        requireNoWarning("failover west --topics orders");
        requireNoWarning("failover west --offset-gap 0");
        set("failover.offset.gap=0");
        assertThat(printed("stop west --offset-gap 5000")).contains(WARNING);
    }

    @Test
    void eitherSettingEndsTheWarning() {
        set("unmarked.topics=users");
        requireNoWarning("failover west");
        set("unmarked.topics=other");
        assertThat(printed("failover west")).contains(WARNING);
        set("unmarked.state.logs=false");
        requireNoWarning("failover west");
    }

    @Test
    void unreadableConfigsAreNotMistakenForThoseOfAnOrdinaryTopic() {
        cluster.configs.put("users", Map.of());
        requireNoWarning("failover west");
        cluster.configs.clear();
        assertThat(printed("failover west")).contains("the configs of users cannot be read");
    }
}
