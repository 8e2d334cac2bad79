// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.FailureCode;
import org.junit.jupiter.api.Test;

final class BrokerCheckTest {
    @Test
    void onlyAnUnreachableBrokerSuggestsTheAddressMap() {
        assertThat(FailureCode.values())
                .filteredOn(code -> BrokerCheck.remedy(code).contains("address.map"))
                .containsExactly(FailureCode.SOURCE_UNREACHABLE);
    }
}
