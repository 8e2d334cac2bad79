// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

final class AdminBrokersTest {
    @Test
    void aSilentBrokerDoesNotHideTheOthers() {
        Config config = new Config(List.of(new ConfigEntry("num.partitions", "3")));
        assertThat(AdminBrokers.readable(
                                Map.of(1, failedFuture(new TimeoutException("silent")), 2, completedFuture(config)))
                        .join())
                .containsOnlyKeys(2)
                .hasEntrySatisfying(2, configs -> assertThat(configs).containsOnlyKeys("num.partitions"));
    }

    @Test
    void anErrorOfEveryBrokerFailsTheRequest() {
        RuntimeException denied = new ClusterAuthorizationException("denied");
        assertThatThrownBy(AdminBrokers.readable(Map.of(1, failedFuture(denied), 2, failedFuture(denied)))::join)
                .hasCause(denied);
    }
}
