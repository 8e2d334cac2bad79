// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

final class AdminBrokersTest {
    private static KafkaFuture<String> failed(RuntimeException error) {
        KafkaFutureImpl<String> response = new KafkaFutureImpl<>();
        response.completeExceptionally(error);
        return response;
    }

    @Test
    void aSilentBrokerDoesNotHideTheOthers() {
        Map<Integer, KafkaFuture<String>> responses =
                Map.of(1, failed(new TimeoutException("silent")), 2, KafkaFuture.completedFuture("read"));
        assertThat(AdminBrokers.readable("configs", responses).join()).isEqualTo(Map.of(2, "read"));
    }

    @Test
    void anErrorOfEveryBrokerFailsTheRequest() {
        RuntimeException denied = new ClusterAuthorizationException("denied");
        assertThatThrownBy(AdminBrokers.readable("configs", Map.of(1, failed(denied), 2, failed(denied)))::join)
                .hasCause(denied);
    }
}
