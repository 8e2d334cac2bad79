// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.testkit.fault.ConfigsAdmin;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class DiskTest {
    private final Admin admin = ConfigsAdmin.of(topic -> switch (topic) {
        case "compacted" -> Map.of("cleanup.policy", "compact,delete");
        case "tiered" -> Map.of("cleanup.policy", "delete", "remote.storage.enable", "true");
        case "deleted-by-key-repartition" -> throw new UnknownTopicOrPartitionException();
        case "denied" -> throw new TopicAuthorizationException("Topic authorization failed.");
        default -> Map.of("cleanup.policy", "delete", "remote.storage.enable", "false");
    });

    @Test
    void growingTopicsAreFoundAmongMoreThanFitIntoOneResponse() {
        Set<String> growing = Set.of("compacted", "tiered", "app-by-key-repartition");
        Set<String> topics = new HashSet<>(growing);
        IntStream.range(0, ConfigsAdmin.MAX_TOPICS).forEach(number -> topics.add("plain-" + number));
        assertThat(Disk.growing(new Cluster(admin, Duration.ofMinutes(1), Calls::failure), topics))
                .isEqualTo(growing);
    }

    @Test
    void aDeletedTopicDoesNotGrow() {
        assertThat(Disk.growing(
                        new Cluster(admin, Duration.ofMinutes(1), Calls::failure),
                        Set.of("compacted", "deleted-by-key-repartition")))
                .containsExactly("compacted");
    }

    @Test
    void aTopicWhoseConfigsCannotBeReadIsAnError() {
        assertThatThrownBy(() -> Disk.growing(
                        new Cluster(admin, Duration.ofMinutes(1), Calls::failure), Set.of("compacted", "denied")))
                .isInstanceOf(NoAnswerException.class)
                .hasMessageContainingAll("topic denied", "authorization failed");
    }
}
