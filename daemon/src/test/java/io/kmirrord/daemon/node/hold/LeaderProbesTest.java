// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.Takeover.Verdict;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.WireException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class LeaderProbesTest {
    private static Verdict after(Throwable problem) {
        return LeaderProbes.verdict(null, new CompletionException(problem));
    }

    @Test
    void aSourceThatRejectsTheMirrorIsNotClosed() {
        assertThat(List.of(
                        new WireException(Errors.SASL_AUTHENTICATION_FAILED, "wrong password"),
                        WireException.withoutIssuer("the token endpoint is down", null),
                        new WireException(ErrorCategory.UNAUTHENTICATED, "the certificate has expired", null),
                        new WireException(Errors.INCONSISTENT_CLUSTER_ID, "the address leads to another cluster")))
                .map(LeaderProbesTest::after)
                .containsOnly(Verdict.RESPONDED);
    }

    @Test
    void aSourceThatDoesNotRespondIsClosed() {
        assertThat(after(new NoBrokerException("no broker responded", null))).isEqualTo(Verdict.CLOSE);
        assertThat(after(new WireException(ErrorCategory.FATAL, "the client was closed", null)))
                .isEqualTo(Verdict.CLOSE);
        assertThat(after(new CancellationException())).isEqualTo(Verdict.CLOSE);
    }
}
