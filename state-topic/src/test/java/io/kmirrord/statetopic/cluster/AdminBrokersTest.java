// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.testkit.fault.ConfigsAdmin;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

final class AdminBrokersTest {

    private final Cluster cluster =
            new Cluster(ConfigsAdmin.of(_ -> Map.of()), Duration.ZERO, IllegalStateException::new);

    @Test
    void aSilentBrokerDoesNotHideTheOthers() {
        Results<Integer, String> read = new Results<>(Map.of(2, "read"), Map.of(1, new TimeoutException("silent")));
        assertThat(AdminBrokers.readable(cluster, "configs", read)).isEqualTo(Map.of(2, "read"));
    }

    @Test
    void anErrorOfEveryBrokerFailsTheRequest() {
        RuntimeException denied = new ClusterAuthorizationException("denied");
        assertThatThrownBy(() -> AdminBrokers.readable(
                        cluster, "configs", new Results<>(Map.of(), Map.of(1, denied, 2, denied))))
                .hasCause(denied);
    }
}
