// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.settings.Precaution;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Finds the internal topics of the destination that cannot be created, or that would not survive the loss of a broker although the
 * mirror's topics would. For one use by one thread; blocks.
 */
final class InternalTopics {
    /** An internal topic, and the broker configs with which Kafka creates it. */
    private record Internal(String name, String replicasKey, String minIsrKey) {}

    private static final String MIN_ISR = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
    private static final Internal OFFSETS =
            new Internal("__consumer_offsets", "offsets.topic.replication.factor", MIN_ISR);
    private static final Internal TRANSACTIONS = new Internal(
            "__transaction_state", "transaction.state.log.replication.factor", "transaction.state.log.min.isr");
    private static final Internal SHARES = new Internal(
            "__share_group_state",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.min.isr");

    /** Kafka's default for all of them. */
    private static final int RECOMMENDED_REPLICAS = 3;

    private final Reads reads;
    private final Map<String, String> stepsByKey = new TreeMap<>();

    InternalTopics(Reads reads) {
        this.reads = reads;
    }

    /** Returns the risk, or a ready item. A broker that is down is assumed to have a replica. */
    ReadinessItem item() {
        List<Internal> used = new ArrayList<>(List.of(OFFSETS, TRANSACTIONS));
        if (Reads.optional(reads::sourceMetadata).stream()
                .flatMap(metadata -> metadata.topics().stream())
                .anyMatch(topic -> SHARES.name.equals(topic.name()))) {
            used.add(SHARES);
        }
        Set<String> names = used.stream().map(Internal::name).collect(Collectors.toSet());
        Map<String, Integer> running = reads.destination(
                Reads.Permission.CLUSTER, parts -> parts.destination().brokers().runningReplicas(names));
        int down = (int) reads.brokers().values().stream().filter(Map::isEmpty).count();
        for (Internal topic : used) {
            Integer replicas = running.get(topic.name);
            if (replicas == null) {
                checkSettings(topic);
            } else {
                checkExisting(topic, replicas + down);
            }
        }
        stepsByKey.keySet().removeAll(Precaution.dismissedKeys(reads.facts.config()));
        return ReadinessItem.ifAny(Risk.WEAK_INTERNAL_TOPICS, List.of(), stepsByKey.keySet())
                .resolvedBy(
                        stepsByKey.values().stream()
                                .map(text -> new Step(Place.ADVICE, text))
                                .toList(),
                        Map.of());
    }

    /** Any broker can create the topic, so the settings of each one count. */
    private void checkSettings(Internal topic) {
        int brokers = reads.brokers().size();
        int wanted = Math.min(RECOMMENDED_REPLICAS, brokers);
        for (int replicas : values(topic.replicasKey).toList()) {
            int minIsr = values(topic.minIsrKey).max(Integer::compare).orElse(1);
            if (replicas > brokers || isWeak(replicas, minIsr)) {
                stepsByKey.put(
                        topic.replicasKey,
                        topic.name + " would be created with " + replication(replicas, minIsr) + " on " + brokers
                                + (brokers == 1 ? " broker" : " brokers") + "; set " + topic.replicasKey + "=" + wanted
                                + " and "
                                + topic.minIsrKey + "=" + Math.max(1, wanted - 1)
                                + " on the destination's brokers, and restart them");
            }
        }
    }

    /** The daemons need no permission on the topic. Without one, the brokers' setting is the only evidence of its minimum ISR. */
    private void checkExisting(Internal topic, int replicas) {
        int minIsr = Reads.optional(() -> reads.destination(
                        Reads.Permission.TOPICS, parts -> parts.configs().read(Set.of(topic.name))))
                .map(answers -> answers.get(topic.name))
                .map(ConfigAnswer::configs)
                .map(configs -> configs.effective(MIN_ISR))
                .flatMap(InternalTopics::number)
                .or(() -> values(topic.minIsrKey).max(Integer::compare))
                .orElse(1);
        if (isWeak(replicas, minIsr)) {
            int wanted = Math.min(RECOMMENDED_REPLICAS, reads.brokers().size());
            stepsByKey.put(
                    topic.replicasKey,
                    topic.name + " has " + replication(replicas, minIsr) + "; give each partition " + wanted
                            + " replicas with kafka-reassign-partitions.sh, and the topic a " + MIN_ISR + " of at most "
                            + (wanted - 1));
        }
    }

    private static String replication(int replicas, int minIsr) {
        return "a replication factor of " + replicas + " and a minimum ISR of " + minIsr;
    }

    private boolean isWeak(int replicas, int minIsr) {
        return replicas <= Math.max(1, minIsr)
                && reads.topics().values().stream()
                        .anyMatch(mirrored -> replicas(mirrored) > (replicas == 1 ? 1 : minIsr(mirrored.name())));
    }

    private static int replicas(DestinationAccess.Topic topic) {
        return topic.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
    }

    private int minIsr(String mirrored) {
        return reads.configs(mirrored)
                .map(configs -> configs.effective(MIN_ISR))
                .flatMap(InternalTopics::number)
                .orElse(1);
    }

    private Stream<Integer> values(String key) {
        return reads.brokers().values().stream()
                .flatMap(configs -> Stream.ofNullable(configs.get(key)))
                .map(BrokerConfig::value)
                .flatMap(text -> number(text).stream());
    }

    private static Optional<Integer> number(String text) {
        return Optional.of(text).filter(value -> value.matches("[0-9]{1,9}")).map(Integer::valueOf);
    }
}
