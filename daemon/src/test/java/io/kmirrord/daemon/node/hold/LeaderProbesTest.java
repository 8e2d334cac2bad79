// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.Takeover.Verdict;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.WireException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class LeaderProbesTest {
    private static Verdict after(Throwable problem) {
        return LeaderProbes.verdict(null, new CompletionException(problem));
    }

    private static Verdict with(ClusterMetadata.Topic... topics) {
        return LeaderProbes.verdict(new ClusterMetadata("west-id", Map.of(), List.of(topics)), null);
    }

    private static ClusterMetadata.Topic topic(String name, int... leaders) {
        List<ClusterMetadata.Partition> partitions = IntStream.range(0, leaders.length)
                .mapToObj(one -> new ClusterMetadata.Partition(one, leaders[one], 0, List.of(), List.of(), Errors.NONE))
                .toList();
        return new ClusterMetadata.Topic(name, Uuid.ZERO_UUID, Errors.NONE, false, partitions);
    }

    @Test
    void aSourceThatStillLeadsASelectedPartitionIsNotClosed() {
        assertThat(List.of(
                        with(topic("orders", 1, 2), topic("users", 1)),
                        with(topic("orders", 1, -1), topic("users", 1)),
                        with(topic("orders", -1, -1), topic("users", 1))))
                .containsOnly(Verdict.RESPONDED);
    }

    @Test
    void aSourceThatLeadsNoSelectedPartitionIsClosedUnlessItHidesThem() {
        assertThat(with(topic("orders", -1, -1), topic("users", -1))).isEqualTo(Verdict.CLOSE);
        assertThat(with(topic("hidden"))).isEqualTo(Verdict.RESPONDED);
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
