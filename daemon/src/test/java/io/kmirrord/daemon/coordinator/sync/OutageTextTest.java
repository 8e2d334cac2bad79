// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statetopic.kafka.Problems;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

final class OutageTextTest {
    @Test
    void neitherClientReportsAnUnreachableSourceAsAJavaException() {
        assertThat(Problems.text(new WireException(ErrorCategory.RETRY, "no broker responded", null)))
                .isEqualTo("no broker responded");
        assertThat(Problems.text(new TimeoutException("Call: listGroups"))).isEqualTo("no response (Call: listGroups)");
        assertThat(Problems.text(new java.util.concurrent.TimeoutException())).isEqualTo("no response");
    }

    @Test
    void anUnexpectedErrorKeepsItsClass() {
        assertThat(Problems.text(new IndexOutOfBoundsException("3"))).isEqualTo("IndexOutOfBoundsException: 3");
    }
}
