// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BuildTest {
    @ParameterizedTest
    @CsvSource({
        "0.2.0+0123456789ab,       0.2.0,          0123456789ab",
        "0.2.0+0123456789ab-dirty, 0.2.0,          0123456789ab-dirty",
        "0.1.0-SNAPSHOT,           0.1.0-SNAPSHOT, unknown"
    })
    void theTextOfAHeartbeatCarriesVersionAndCommit(String text, String version, String commit) {
        assertThat(Build.parse(text)).isEqualTo(new Build(version, commit));
        assertThat(new Build(version, commit).text()).isEqualTo(text);
    }

    @Test
    void withoutTheBuildInfoJarTheCommitIsUnknown() {
        assertThat(Build.running("0.2.0")).isEqualTo(new Build("0.2.0", "unknown"));
    }
}
