// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;

/**
 * A cluster as its administrator sees it. Immutable.
 *
 * @param addresses of some brokers, as they advertise them; the applications' bootstrap name can later lead to the other cluster
 * @param acls empty without an authorizer
 * @param users the SCRAM users
 * @param lowDisks the brokers with a log directory below the default disk floor
 */
record ClusterFacts(
        String name,
        String id,
        String addresses,
        String stateTopic,
        String progressTopic,
        ClientSecurity security,
        KafkaVersions versions,
        BrokerFacts brokers,
        Optional<Set<AclBinding>> acls,
        Set<String> users,
        Set<String> topics,
        Set<Integer> lowDisks) {
    static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    /**
     * The input of a {@link io.kmirrord.model.brokers.BrokerComparison}.
     *
     * @param configs by broker id; empty if the cluster withholds them
     * @param used by the groups that the mirror syncs
     */
    record BrokerFacts(
            Map<Integer, Map<String, BrokerConfig>> configs,
            Map<String, FeatureLevel> features,
            Set<GroupFeature> used) {}

    boolean hasStateTopic() {
        return topics.contains(stateTopic);
    }

    /** Kafka hides the value of the key, so it can also be false. */
    boolean mayAllowEveryone() {
        return acls.isPresent()
                && (brokers.configs().isEmpty()
                        || brokers.configs().values().stream()
                                .anyMatch(configs -> configs.containsKey(ALLOW_EVERYONE)));
    }
}
