// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.fixture.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Changes the topics of one cluster with Kafka's Admin API, without regard to mirrors. Arguments have west's topic names. Each method
 * returns once every broker has applied the change.
 */
record Administrator(Site site, Observer cluster, History history) {
    /** Kafka rejects a name that is taken or collides, partitions that a daemon has just added, and configs that contradict others. */
    private static final Set<Class<?>> REJECTIONS = Set.of(
            TopicExistsException.class,
            InvalidTopicException.class,
            InvalidPartitionsException.class,
            InvalidConfigurationException.class);

    /** Returns a name that Kafka does not allow beside the topic's, and that the mirror's pattern does not match. */
    static String colliding(String topic) {
        return topic.replace('.', '_');
    }

    boolean has(String topic) {
        return answer(cluster.admin().listTopics().names()).contains(cluster.local(topic));
    }

    void create(String topic, int partitions, Map<String, String> configs) {
        NewTopic definition = new NewTopic(cluster.local(topic), Optional.of(partitions), Optional.empty());
        await(
                "create " + topic + " with " + partitions + " partitions",
                cluster.admin()
                        .createTopics(List.of(definition.configs(configs)))
                        .all());
    }

    /** Does nothing if the topic does not exist. */
    void delete(String topic) {
        if (has(topic)) {
            await(
                    "delete " + topic,
                    cluster.admin().deleteTopics(List.of(cluster.local(topic))).all());
        }
    }

    int partitions(String topic) {
        return (int) cluster.partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .count();
    }

    void widen(String topic, int added) {
        int count = partitions(topic) + added;
        await(
                "widen " + topic + " to " + count,
                cluster.admin()
                        .createPartitions(Map.of(cluster.local(topic), NewPartitions.increaseTo(count)))
                        .all());
    }

    /** Takes changes in the form of {@link ConfigChanges}. */
    void configure(String topic, List<String> changes) {
        List<AlterConfigOp> operations = changes.stream()
                .map(change -> change.split("=", 2))
                .map(parts -> new AlterConfigOp(
                        new ConfigEntry(parts[0], parts[1]),
                        parts[1].isEmpty() ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET))
                .toList();
        await(
                "configure " + topic + " " + changes,
                cluster.admin()
                        .incrementalAlterConfigs(Map.of(resource(topic), operations))
                        .all());
    }

    void resetConfigs(String topic) {
        configure(
                topic, cluster.ownConfigs(topic).stream().map(key -> key + "=").toList());
    }

    private ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, cluster.local(topic));
    }

    private void await(String change, KafkaFuture<Void> response) {
        String outcome = "done";
        try {
            response.toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            if (cause == null || !REJECTIONS.contains(cause.getClass())) {
                throw e;
            }
            outcome = cause.toString();
        }
        Testbed.awaitMetadata(site);
        history.add("on " + cluster.name() + ", " + change + ": " + outcome);
    }
}
