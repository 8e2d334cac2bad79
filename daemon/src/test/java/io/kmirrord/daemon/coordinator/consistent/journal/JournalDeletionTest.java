// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DeleteRecordsResult;
import org.apache.kafka.clients.admin.DeleteTopicsResult;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** The cleaner's limits are removed only after the journal, so a deletion that always fails would stop compaction permanently. */
final class JournalDeletionTest {
    private static final String TOPIC = "__mirror_journal.m";

    private final List<Object> trimmed = new ArrayList<>();

    private Journal journal(RuntimeException rejection) {
        KafkaFutureImpl<Void> deletion = new KafkaFutureImpl<>();
        deletion.completeExceptionally(rejection);
        Admin admin = (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (_, method, arguments) -> {
                    if (method.getName().equals("deleteTopics")) {
                        return new DeleteTopicsResult(null, Map.of(TOPIC, deletion)) {};
                    }
                    trimmed.add(arguments[0]);
                    return new DeleteRecordsResult(Map.of());
                });
        return new Journal(
                "m", StateTopicConfig.of("127.0.0.1:1"), new Cluster(admin, Duration.ofMinutes(1), Calls::failure));
    }

    @Test
    void aClusterThatDeletesNoTopicsEmptiesTheJournal() {
        journal(new TopicDeletionDisabledException()).delete();

        assertThat(trimmed).containsExactly(Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(-1)));
    }

    @Test
    void anotherRejectionIsReported() {
        assertThatThrownBy(journal(new TopicAuthorizationException("denied"))::delete)
                .hasMessageContaining("cannot be deleted");
        assertThat(trimmed).isEmpty();
    }
}
