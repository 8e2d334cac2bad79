// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RejectedOptionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"switchover", "promote", "end-drill", "sync"})
    void aCommandThatAlwaysWaitsDoesNotOfferToSkipTheWait(String command) {
        FakeCluster cluster = new FakeCluster();
        assertThat(cluster.run(command, "--help").out()).contains("--timeout").doesNotContain("--no-wait");
        FakeCluster.Run rejected = cluster.run(command, "west", "--no-wait");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(rejected.err()).contains("KM1009");
    }
}
