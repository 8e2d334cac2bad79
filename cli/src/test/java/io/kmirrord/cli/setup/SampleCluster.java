// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.model.brokers.BrokerConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Builds the facts of a cluster: by default, one broker of Kafka 4.4 with TLS, SCRAM and an authorizer without ACLs. */
final class SampleCluster {
    final Map<String, BrokerConfig> configs = new HashMap<>();
    final Set<AclBinding> acls = new HashSet<>();
    final Set<String> users = new HashSet<>();
    final Set<String> topics = new HashSet<>(Set.of("orders", "billing-eu"));
    ClientSecurity security = new ClientSecurity("SASL_SSL", "SCRAM-SHA-512", "certificate\n", false, true, Map.of());
    KafkaVersions versions = new KafkaVersions(33, Map.of(1, 33));
    boolean authorizer = true;

    private final String name;

    SampleCluster(String name) {
        this.name = name;
        configs.put("transaction.max.timeout.ms", new BrokerConfig("900000", false, BrokerConfig.Origin.DEFAULT));
        configs.put("auto.create.topics.enable", new BrokerConfig("true", false, BrokerConfig.Origin.DEFAULT));
    }

    /** An empty value is one that Kafka hides. */
    void set(String key, String value) {
        configs.put(key, new BrokerConfig(value, value.isEmpty(), BrokerConfig.Origin.FILE));
    }

    void allow(String principal, ResourceType type, String resource, PatternType pattern) {
        acls.add(new AclBinding(
                new ResourcePattern(type, resource, pattern),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW)));
    }

    ClusterFacts facts() {
        return facts(new ClusterFacts.BrokerFacts(Map.of(1, configs), Map.of(), Set.of()));
    }

    ClusterFacts facts(ClusterFacts.BrokerFacts brokers) {
        return new ClusterFacts(
                name,
                name + "-id",
                "kafka-1." + name + ":9092",
                "__mirror_state",
                "__mirror_progress",
                security,
                versions,
                brokers,
                Optional.of(acls).filter(all -> authorizer),
                users,
                topics,
                Set.of());
    }
}
