// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Precaution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Two clusters with the mirror and the accounts that connect them. Immutable.
 *
 * @param options with the mirror settings that follow from the clusters
 */
record Site(
        SetupOptions options,
        ClusterFacts destination,
        ClusterFacts source,
        List<Account> accounts,
        AclSelection acls) {
    static final String ACL_SYNC = "acls.sync.enabled";
    static final String ACL_RULES = "acls.include";
    static final String ONE_WAY_DISMISSED = "failback,switchover";

    /**
     * Checks the clusters, and completes the options.
     *
     * @throws io.kmirrord.cli.base.io.CliException SETUP_REJECTED, BAD_SETUP
     */
    static Site of(SetupOptions chosen, ClusterFacts destination, ClusterFacts source) {
        if (destination.id().equals(source.id())) {
            throw CliError.SETUP_REJECTED.withRemedy(
                    "correct the bootstrap servers of one of them",
                    destination.name(),
                    "it has the same cluster id as " + source.name() + ", " + source.id());
        }
        requireSupport(destination, "upgrade it, then retry");
        if (!chosen.oneWay()) {
            requireSupport(source, "add --one-way to mirror it without a failback or switchover, or upgrade it");
        }
        List<Account> accounts = Stream.of(destination, source)
                .flatMap(cluster -> Account.of(cluster, chosen).stream())
                .toList();
        SetupOptions options = chosen;
        if (chosen.oneWay() && !chosen.settings().containsKey(Precaution.DISMISSED)) {
            options = options.with(Precaution.DISMISSED, ONE_WAY_DISMISSED);
        }
        AclSelection acls = AclSelection.of(new Site(chosen, destination, source, accounts, AclSelection.NONE));
        if (acls.enabled()) {
            options = options.with(ACL_SYNC, "true");
        }
        return new Site(options, destination, source, accounts, acls);
    }

    private static void requireSupport(ClusterFacts cluster, String remedy) {
        cluster.versions().obstacle().ifPresent(obstacle -> {
            throw CliError.SETUP_REJECTED.withRemedy(
                    remedy, cluster.name(), "kmirrord needs Kafka 4.1 to 4.4 in KRaft mode, but " + obstacle);
        });
    }

    /** Returns this site with the type of key store that the operator has supplied for each account. */
    Site withKeyStores(Path secrets) {
        UnaryOperator<Account> supplied = account -> Stream.of(Account.KeyStoreType.values())
                .map(account::with)
                .filter(one -> Files.exists(secrets.resolve(folder(one) + one.keyFile())))
                .findFirst()
                .orElse(account);
        return new Site(
                options, destination, source, accounts.stream().map(supplied).toList(), acls);
    }

    List<ClusterFacts> clusters() {
        return List.of(destination, source);
    }

    /** Returns the clusters that run kmirrord. */
    List<ClusterFacts> installed() {
        return options.oneWay() ? List.of(destination) : clusters();
    }

    ClusterFacts peerOf(ClusterFacts cluster) {
        return cluster.name().equals(source.name()) ? destination : source;
    }

    List<Account> accounts(ClusterFacts cluster) {
        return accounts.stream()
                .filter(account -> account.cluster().name().equals(cluster.name()))
                .toList();
    }

    Account account(ClusterFacts cluster, Role role) {
        return accounts(cluster).stream()
                .filter(account -> account.role() == role)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the directory of an account's files within the secrets: that of the nodes that use it, or else the top. */
    String folder(Account account) {
        return switch (account.role()) {
            case DAEMON -> account.cluster().name() + "/";
            case MIRROR -> peerOf(account.cluster()).name() + "/";
            default -> "";
        };
    }

    /** Returns the grants of each principal of a cluster; none without an authorizer. */
    Map<String, List<Grant>> grants(ClusterFacts cluster) {
        MirrorSettings mirror = options.mirror();
        Set<Feature> features = Feature.of(mirror);
        if (!cluster.versions().hasGroupConfigs()) {
            features.remove(Feature.GROUP_CONFIGS);
        }
        if (!options.oneWay() && cluster.name().equals(source.name())) {
            features.add(Feature.SOURCE_CLOSURE);
        }
        Scope scope = new Scope(
                cluster.stateTopic(),
                cluster.progressTopic(),
                options.topics().texts(),
                mirror.groups().includes(),
                features);
        Map<String, List<Grant>> grants = new LinkedHashMap<>();
        for (Account account : accounts(cluster)) {
            if (cluster.acls().isPresent() && !account.principal().isEmpty()) {
                grants.put(
                        account.principal(),
                        Permission.grants(
                                scope, roles(cluster, account.principal()).toArray(Role[]::new)));
            }
        }
        return grants;
    }

    /** Returns whether a cluster needs ACLs, and already has each of them. */
    boolean isGranted(ClusterFacts cluster) {
        Map<String, List<Grant>> grants = grants(cluster);
        Set<AclBinding> present = cluster.acls().orElse(Set.of());
        return !grants.isEmpty()
                && grants.entrySet().stream()
                        .flatMap(own -> own.getValue().stream().flatMap(grant -> bindings(own.getKey(), grant)))
                        .allMatch(present::contains);
    }

    static Stream<AclBinding> bindings(String principal, Grant grant) {
        Resource resource = grant.resource();
        ResourcePattern pattern = new ResourcePattern(
                ResourceType.valueOf(resource.type().name()),
                resource.name(),
                resource.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL);
        return grant.operations().stream()
                .map(operation -> new AclBinding(
                        pattern,
                        new AccessControlEntry(
                                principal, "*", AclOperation.valueOf(operation.name()), AclPermissionType.ALLOW)));
    }

    List<Role> roles(ClusterFacts cluster, String principal) {
        return accounts(cluster).stream()
                .filter(account -> account.principal().equals(principal))
                .map(Account::role)
                .toList();
    }
}
