// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.accounts;

import io.kmirrord.statetopic.cluster.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.security.JaasContext;

/**
 * Reads quotas and users through Kafka's Admin client.
 *
 * @param cluster created or supplied for each request; not closed here
 */
public record AdminAccounts(Supplier<Cluster> cluster, Optional<String> ownUser) implements ClusterAccounts {
    private static final String DEFAULT = "<default>";
    /** The order in which Kafka's tools name them. */
    private static final List<String> TYPES =
            List.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);

    public AdminAccounts(Supplier<Cluster> cluster) {
        this(cluster, Optional.empty());
    }

    /** Returns the SCRAM user in the valid properties of a Kafka client. */
    public static Optional<String> userOf(Map<String, Object> client) {
        Object jaas = client.get(SaslConfigs.SASL_JAAS_CONFIG);
        if (jaas == null
                || !String.valueOf(client.get(SaslConfigs.SASL_MECHANISM)).startsWith("SCRAM-")) {
            return Optional.empty();
        }
        Password entry = jaas instanceof Password password ? password : new Password(jaas.toString());
        JaasContext context = JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, entry));
        return Optional.ofNullable(JaasContext.configEntryOption(context.configurationEntries(), "username", null));
    }

    @Override
    public Map<String, Map<String, Double>> quotas() {
        Map<String, Map<String, Double>> quotas = new HashMap<>();
        cluster.get()
                .call(
                        "reading quotas",
                        admin -> admin.describeClientQuotas(ClientQuotaFilter.all())
                                .entities())
                .forEach((entity, values) -> quotas.put(name(entity), values));
        return quotas;
    }

    /** Returns an entity as text; a null name in Kafka denotes the default entity. */
    static String name(ClientQuotaEntity entity) {
        List<String> parts = new ArrayList<>();
        List<String> types = new ArrayList<>(TYPES);
        entity.entries().keySet().stream()
                .filter(type -> !TYPES.contains(type))
                .sorted()
                .forEach(types::add);
        for (String type : types) {
            if (entity.entries().containsKey(type)) {
                String name = entity.entries().get(type);
                parts.add(type + "=" + (name == null ? DEFAULT : name));
            }
        }
        return String.join(",", parts);
    }

    @Override
    public Map<String, List<String>> users() {
        Map<String, List<String>> users = new HashMap<>();
        cluster.get()
                .call(
                        "reading SCRAM users",
                        admin -> admin.describeUserScramCredentials().all())
                .forEach((name, described) -> users.put(name, mechanisms(described)));
        return users;
    }

    private static List<String> mechanisms(UserScramCredentialsDescription described) {
        return described.credentialInfos().stream()
                .map(info -> info.mechanism().mechanismName())
                .sorted()
                .toList();
    }
}
