// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.protocol.ClusterMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives new mirror topics as many replicas as their source topics have. Stateless; blocks. */
public final class ReplicationFactors {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationFactors.class);

    private ReplicationFactors() {}

    /**
     * Returns the replication factors by topic; a topic for which any default suffices is left out.
     *
     * @throws NoAnswerException if a cluster does not respond
     */
    static Map<String, Short> choose(MirrorCalls calls, Set<String> topics) {
        // Brokers that are down count too, or a short outage would leave topics with fewer replicas permanently.
        int brokers = calls.parts().destination().nodes().brokers().size();
        Map<String, Short> factors = new HashMap<>();
        Map<String, Integer> wanted = brokers > 1 ? onSource(calls, topics) : new HashMap<>();
        wanted.values().removeIf(replicas -> replicas <= 1);
        if (!wanted.isEmpty()) {
            destinationDefault(calls)
                    .ifPresent(least -> wanted.forEach((topic, replicas) ->
                            factors.put(topic, (short) Math.min(brokers, Math.max(least, replicas)))));
        }
        return factors;
    }

    /** Without the permission, topics get the default whatever it is, and FEWER_REPLICAS reports if that is too low. */
    private static OptionalInt destinationDefault(MirrorCalls calls) {
        try {
            return OptionalInt.of(calls.parts()
                    .destination()
                    .defaultReplicationFactor(calls.parts().nodeId()));
        } catch (NoAnswerException e) {
            if (!(e.reason() instanceof AuthorizationException)) {
                throw e;
            }
            LOG.warn(
                    "mirror {}: new topics get the destination's default.replication.factor, which cannot be read: {}",
                    calls.mirror(),
                    Denials.named(
                            Denials.refusal(e.reason(), Permission.DESCRIBE_CLUSTER_CONFIGS.onCluster()),
                            calls.parts().writer()));
            return OptionalInt.empty();
        }
    }

    /**
     * Returns the replication factors of source topics: the smallest of each, because a reassignment adds replicas for a while.
     *
     * @throws NoAnswerException if the source does not respond
     */
    public static Map<String, Integer> onSource(MirrorCalls calls, Set<String> topics) {
        Map<String, Integer> factors = new HashMap<>();
        for (ClusterMetadata.Topic topic : calls.source().allTopics().answer().topics()) {
            String name = topic.name();
            if (name != null && topics.contains(name)) {
                topic.partitions()
                        .forEach(partition ->
                                factors.merge(name, partition.replicas().size(), Math::min));
            }
        }
        return factors;
    }
}
