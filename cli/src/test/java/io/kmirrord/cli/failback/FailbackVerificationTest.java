// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.SalvageReason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A failback that has truncated a compacted topic advises a verification. */
final class FailbackVerificationTest {
    private final Scene scene = new Scene(false);

    @BeforeEach
    void failOver() {
        scene.west.configs.put("orders", Map.of("cleanup.policy", "delete"));
        scene.west.configs.put("payments", Map.of("cleanup.policy", "compact,delete"));
        scene.run("failover west --yes");
        scene.diverge();
    }

    private void truncates(String topic, SalvageReason reason) {
        Cuts.Cut cut = new Cuts.Cut(new EffectId(1, 1, 1), reason, 1_200, 1_205, 5, 100);
        scene.cuts.put(topic, new Cuts(1, 5, 100, List.of(cut)));
    }

    private String failBack(String options) {
        FakeCluster.Run run = scene.run("failback west --yes --active east" + options);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out().replaceAll("\\s+", " ");
    }

    @Test
    void theAdviceNamesTheReverseMirror() {
        truncates("payments", SalvageReason.PREPARING);
        assertThat(failBack(" --confirm-loss 10"))
                .contains(
                        "Compacted topics were truncated. Run `mirrorctl --cluster west verify east` before the switchover.");
    }

    @Test
    void theAdviceKeepsTheSelection() {
        truncates("payments", SalvageReason.PREPARING);
        assertThat(failBack(" --topics payments --confirm-loss 5"))
                .contains("`mirrorctl --cluster west verify east --topics payments`");
    }

    @Test
    void otherTopicsAndLogsThatAreReplicatedFromScratchNeedNoVerification() {
        truncates("orders", SalvageReason.PREPARING);
        truncates("payments", SalvageReason.FULL_COPY);
        assertThat(failBack(" --confirm-loss 10")).doesNotContain("verify");
    }

    @Test
    void aTopicWhoseConfigsAreUnreadableMayBeCompacted() {
        scene.west.configs.remove("orders");
        truncates("orders", SalvageReason.PREPARING);
        assertThat(failBack(" --confirm-loss 10")).contains("Topics that may be compacted were truncated. Run");
    }
}
