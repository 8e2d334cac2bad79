// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.cluster.AdminSession;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.AdminBrokers;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.utils.Utils;

/** Reads a cluster with an administrator's credentials. Sends no request that changes anything. For one thread; blocks. */
record ClusterSurvey(Cluster cluster) {
    private static final int MOST_ADDRESSES = 5;
    private static final long FLOOR_BYTES = 10L << 30;
    private static final int FLOOR_DIVISOR = 20;
    /** The JDK has no public exception type for it. */
    private static final Pattern NAME_MISMATCH = Pattern.compile("No subject alternative|No name matching");

    /**
     * Reads a cluster.
     *
     * @param synced selects the groups that the mirror syncs
     * @throws io.kmirrord.cli.base.io.CliException UNREACHABLE, LOGIN_REFUSED, NOT_AUTHORIZED, BAD_CLIENT_CONFIG
     */
    static ClusterFacts read(String name, StateTopicConfig config, Predicate<String> synced) {
        try (AdminSession session = AdminSession.open(config)) {
            return new ClusterSurvey(session.cluster()).facts(name, config, synced);
        }
    }

    private ClusterFacts facts(String name, StateTopicConfig config, Predicate<String> synced) {
        List<Node> nodes = cluster.brokers().stream()
                .sorted(Comparator.comparingInt(Node::id))
                .toList();
        String addresses = nodes.stream()
                .limit(MOST_ADDRESSES)
                .map(node -> Utils.formatAddress(node.host(), node.port()))
                .collect(Collectors.joining(","));
        ClientSecurity security = security(config, nodes, addresses);

        Map<String, FeatureLevel> features =
                optional(client -> new AdminBrokers(() -> client).features()).orElse(Map.of());
        return new ClusterFacts(
                name,
                String.valueOf(cluster.id()),
                addresses,
                config.stateTopic(),
                config.progressTopic(),
                security,
                versions(nodes, features),
                new ClusterFacts.BrokerFacts(
                        optional(
                                        client -> new AdminBrokers(() -> client).configs(),
                                        ClusterAuthorizationException.class)
                                .orElse(Map.of()),
                        features,
                        optional(client -> new AdminBrokers(() -> client).groups(synced))
                                .map(ClusterBrokers.Groups::byFeature)
                                .orElse(Map.of())
                                .keySet()),
                optional(
                                client -> client.call(
                                        "reading ACLs",
                                        admin -> admin.describeAcls(AclBindingFilter.ANY)
                                                .values()),
                                SecurityDisabledException.class)
                        .map(Set::copyOf),
                security.isScram() ? users() : Set.of(),
                cluster.topicNames(),
                lowDisks(nodes));
    }

    /** Many client files switch off the verification of host names without need, so it stays off only if a broker fails it. */
    private static ClientSecurity security(StateTopicConfig config, List<Node> nodes, String addresses) {
        ClientSecurity given = ClientSecurity.of(config.clientProperties());
        if (given.verifiesHosts()) {
            return given;
        }
        Map<String, Object> verifying = new HashMap<>(config.clientProperties());
        verifying.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, addresses);
        verifying.remove(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG);
        try (AdminSession trial = AdminSession.open(new StateTopicConfig(
                verifying, config.stateTopic(), config.progressTopic(), config.timeout(), config.memory()))) {
            new ClusterSurvey(trial.cluster()).versions(nodes, Map.of());
            return ClientSecurity.of(verifying);
        } catch (CliException e) {
            if (!NAME_MISMATCH.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
            return given;
        }
    }

    /** Requests the version from each broker, because they differ during a rolling upgrade. */
    private KafkaVersions versions(List<Node> nodes, Map<String, FeatureLevel> features) {
        Map<Integer, Integer> supported = new TreeMap<>();
        for (Node node : nodes) {
            DescribeFeaturesOptions broker = new DescribeFeaturesOptions().nodeId(node.id());
            supported.put(
                    node.id(),
                    optional(client -> client.call(
                                    "reading the version of broker " + node.id(),
                                    admin -> admin.describeFeatures(broker).featureMetadata()))
                            .map(metadata -> metadata.supportedFeatures().get(KafkaVersions.FEATURE))
                            .map(range -> (int) range.maxVersion())
                            .orElse(0));
        }
        FeatureLevel level = features.get(KafkaVersions.FEATURE);
        return new KafkaVersions(level == null ? 0 : level.finalized(), supported);
    }

    private Set<String> users() {
        return optional(client -> client.call(
                        "listing SCRAM users",
                        admin -> admin.describeUserScramCredentials().users()))
                .map(Set::copyOf)
                .orElse(Set.of());
    }

    private Set<Integer> lowDisks(List<Node> nodes) {
        Set<Integer> low = new TreeSet<>();
        cluster.require(
                        "reading log directories",
                        cluster.logDirs(nodes.stream().map(Node::id).toList()),
                        problem -> !(problem instanceof UnsupportedVersionException
                                || problem instanceof ClusterAuthorizationException))
                .found()
                .forEach((broker, dirs) -> {
                    for (LogDirDescription dir : dirs.values()) {
                        if (dir.usableBytes().orElse(Long.MAX_VALUE)
                                < Math.max(FLOOR_BYTES, dir.totalBytes().orElse(0) / FLOOR_DIVISOR)) {
                            low.add(broker);
                        }
                    }
                });
        return low;
    }

    /** Returns nothing if the cluster lacks the request, as old versions and hosted services do. */
    private <T> Optional<T> optional(Function<Cluster, T> read) {
        return optional(read, UnsupportedVersionException.class);
    }

    /** Like the other overload, but also tolerates one more kind of failure. */
    private <T> Optional<T> optional(Function<Cluster, T> read, Class<? extends Throwable> tolerated) {
        return cluster.unless(
                cause -> cause instanceof UnsupportedVersionException || tolerated.isInstance(cause), read);
    }
}
