// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.rpo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.rpo.Confirmations;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProbedPrincipalTest {
    private static String probe(String reported) {
        return RpoDestination.principal(2, new Confirmations.Receipt(reported, List.of()).toBytes());
    }

    @Test
    void aSessionThatAnEarlierBridgeReportsIsNotStoredInALimit() {
        assertThat(probe("User:mirror")).isEqualTo("User:mirror");
        assertThatThrownBy(() -> probe("OAuthKafkaPrincipal(User:mirror, groups: null, session: 7, token: eyJh**Q)"))
                .hasMessageContainingAll("source broker 2", "User:mirror", "upgrade its storage bridge")
                .hasMessageNotContaining("eyJh");
    }
}
