// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.plan.OffsetGapPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LocalFailoverHintTest {
    private final LocalFailoverHint hint =
            new LocalFailoverHint("west", List.of("orders-.*", "bills"), OffsetGapPlan.BY_SETTING);

    @Test
    void theCommandOpensOnlyTheRequestedTopics() {
        CliException error = hint.addTo(CliError.LEADERLESS.with("west", 7, "__mirror_state"));
        assertThat(error.remedy())
                .contains("start a broker", "`kmirrord --failover west --topics 'orders-.*,bills' --yes ");
        assertThat(error.error()).isEqualTo(CliError.LEADERLESS);
    }

    @Test
    void aMissingPermissionIsNoReasonToBypassTheStateTopic() {
        CliException denied = CliError.NOT_AUTHORIZED.with("no WRITE");
        assertThat(hint.addTo(denied)).isSameAs(denied);
    }
}
