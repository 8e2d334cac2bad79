// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the input of a {@code BrokerComparison} from a cluster. Thread-safe; blocks. A request for configs or features fails as a whole.
 */
public interface ClusterBrokers {
    /** Requests the configs of the running brokers, by broker id. Omits a broker that fails, unless all do. Needs DESCRIBE_CONFIGS on the cluster. */
    Map<Integer, Map<String, BrokerConfig>> configs();

    /** Requests those of some topic names, which need not exist, that the principal may not describe. */
    Set<String> hiddenTopics(Set<String> names);

    /**
     * Requests the fewest replicas that a partition of each topic has on the running brokers; a topic without any is omitted. Needs
     * DESCRIBE on the cluster, and no permission on the topics. Omits a broker that fails, unless all do.
     */
    Map<String, Integer> runningReplicas(Set<String> topics);

    /** Requests the supported features, by name. */
    Map<String, FeatureLevel> features();

    /**
     * Requests the ids of the selected groups that use each feature; a feature without any is omitted. Needs DESCRIBE on the groups.
     * Dead-letter queues are found only with DESCRIBE_CONFIGS on the share groups.
     */
    Groups groups(Predicate<String> selected);

    /** The groups that were listed, and why others may be missing, such as those of a broker that did not respond. */
    record Groups(Map<GroupFeature, Set<String>> byFeature, List<String> problems) {}
}
