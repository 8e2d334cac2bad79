// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.fake.FakeCluster;
import org.junit.jupiter.api.Test;

final class RpoReleaseAdviceTest {
    private static final String LOCAL = "`kmirrord --release-rpo west --topics 'pay.*' --yes ";

    private final FakeCluster source = new FakeCluster();

    private String release() {
        return source.run("rpo release west --force --topics pay.* --yes --timeout 50ms".split(" ", -1))
                .err();
    }

    @Test
    void aSourceWithoutDaemonsIsNotSentBackToTheFailedCommand() {
        assertThat(release())
                .contains("no response from the daemons", LOCAL, "was not failed over")
                .doesNotContain("mirrorctl rpo release");
    }

    @Test
    void aSourceWithoutAStateTopicGetsTheSameAdvice() {
        source.failOpening(() -> CliError.STATE_TOPIC_MISSING.with("__mirror_state"));
        assertThat(release()).contains(CliError.STATE_TOPIC_MISSING.number(), LOCAL);
    }

    @Test
    void theListOfSuchASourceNamesTheReleaseUnlessItIsUnreachable() {
        source.failOpening(() -> CliError.STATE_TOPIC_MISSING.with("__mirror_state"));
        assertThat(source.run("list").err()).contains("`kmirrord --release-rpo MIRROR", "was not failed over");
        source.failOpening(() -> CliError.UNREACHABLE.with("no broker"));
        assertThat(source.run("list").err()).contains("no broker").doesNotContain("--release-rpo");
    }

    @Test
    void aMissingPermissionIsNoReasonToBypassTheStateTopic() {
        source.failOpening(() -> CliError.NOT_AUTHORIZED.with("no READ"));
        assertThat(release()).contains("no READ").doesNotContain("--release-rpo");
    }
}
