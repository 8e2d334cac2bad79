// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.ClusterSecurity;
import io.kmirrord.testkit.security.SecretFile;
import io.kmirrord.testkit.security.SiteAcls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The certificates, users and permissions of both clusters. Daemons, an operator, a viewer and an application each have exactly the
 * permissions of their roles, and the operator also has the recovery role.
 * Passwords are stored under one folder, in files that only the current user can read.
 */
public final class SiteSecurity {
    private static final String DAEMONS = "kmirrord";

    /** Name of the source profile. */
    static final String PROFILE = "sandbox";

    private static final String PROFILES = "sources";
    private static final String MIRROR = "mirror";
    private static final String OPERATOR = "mirror-operator";
    private static final String VIEWER = "mirror-viewer";
    static final String APPLICATION = "app";

    private final Path dir;
    private final ClusterSecurity source;
    private final ClusterSecurity destination;
    private final boolean reversible;
    private final List<ClientFile> files = new ArrayList<>();

    /**
     * The Kafka client properties that authenticate as one user.
     *
     * @param cluster source or destination
     * @param use a human-readable description of what the user may do
     */
    public record ClientFile(String user, String cluster, String file, String use) {}

    /**
     * @param dir folder of certificates and passwords, which this constructor creates
     * @param reversible whether each cluster also gets the other's users, with the same passwords
     */
    SiteSecurity(Path dir, boolean reversible) {
        this.dir = dir;
        this.reversible = reversible;
        var authority = CertificateAuthority.create(dir);
        source = new ClusterSecurity("source", authority);
        destination = reversible ? source : new ClusterSecurity("destination", authority);
    }

    ClusterSecurity source() {
        return source;
    }

    ClusterSecurity destination() {
        return destination;
    }

    /**
     * Grants the users access once both clusters are running.
     *
     * @param topics the prefixes of the topics that the users may use
     */
    void admit(KafkaCluster from, KafkaCluster to, Collection<String> topics) {
        SiteAcls acls = new SiteAcls(List.copyOf(topics));
        List<AclBinding> asSource = acls.of(MIRROR, Role.MIRROR);
        List<AclBinding> asDestination = Stream.of(
                        acls.of(DAEMONS, Role.DAEMON),
                        acls.of(OPERATOR, Role.OPERATOR, Role.RECOVERY),
                        acls.of(VIEWER, Role.VIEWER),
                        acls.application(APPLICATION))
                .flatMap(List::stream)
                .toList();
        source.admit(
                from,
                List.of(MIRROR, APPLICATION),
                Stream.concat(asSource.stream(), owner(topics).stream()).toList());
        destination.admit(to, List.of(DAEMONS, OPERATOR, VIEWER, APPLICATION), asDestination);
        profile(PROFILE, from, topics);
        if (reversible) {
            source.admit(from, List.of(DAEMONS, OPERATOR, VIEWER), asDestination);
            destination.admit(to, List.of(MIRROR), asSource);
            profile(to.name(), to, topics);
            file(source, from, OPERATOR, "mirrorctl, all commands");
        }
        file(source, from, APPLICATION, "reads and writes topics");
        file(destination, to, APPLICATION, "reads topics, and writes them after a failover");
        file(destination, to, OPERATOR, "mirrorctl, all commands");
        file(destination, to, VIEWER, "mirrorctl list and describe");
    }

    /** Writes the source profile of the daemons, with the password in a file of its own. */
    private void profile(String name, KafkaCluster from, Collection<String> topics) {
        var profiles = dir.resolve(PROFILES);
        var password = SecretFile.write(dir.resolve(from.name() + "-" + MIRROR + ".password"), source.password(MIRROR));
        SecretFile.write(
                profiles.resolve(name + ".properties"),
                Map.of(
                        "bootstrap.servers",
                        from.bootstrapServers(),
                        "topics",
                        topics.stream()
                                .map(prefix -> prefix.replace(".", "\\\\.") + ".*")
                                .collect(Collectors.joining(",")),
                        "security.protocol",
                        "SASL_SSL",
                        "ssl.truststore.location",
                        source.trustedAuthorities().toString(),
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.username",
                        MIRROR,
                        "sasl.password.file",
                        password.toString()));
    }

    /** The application creates its topics on the source, and has full control of them. */
    private static List<AclBinding> owner(Collection<String> topics) {
        var everything = new AccessControlEntry("User:" + APPLICATION, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        var resources = new ArrayList<ResourcePattern>();
        topics.forEach(prefix -> resources.add(new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED)));
        resources.add(new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL));
        resources.add(new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "*", PatternType.LITERAL));
        return resources.stream()
                .map(resource -> new AclBinding(resource, everything))
                .toList();
    }

    private void file(ClusterSecurity security, KafkaCluster cluster, String user, String use) {
        var properties = new HashMap<>(security.client(user));
        properties.put("bootstrap.servers", cluster.bootstrapServers());
        var file = SecretFile.write(dir.resolve(cluster.name() + "-" + user + ".properties"), properties);
        files.add(new ClientFile(user, cluster.name(), file.toString(), use));
    }

    List<ClientFile> files() {
        return List.copyOf(files);
    }

    Map<String, Object> application(KafkaCluster cluster) {
        var properties = new HashMap<String, Object>(
                (cluster.name().equals("source") ? source : destination).client(APPLICATION));
        properties.put("bootstrap.servers", cluster.bootstrapServers());
        return properties;
    }

    /** Returns the settings with which every daemon authenticates to both clusters. */
    Map<String, String> daemons() {
        var settings = new HashMap<String, String>();
        destination.client(DAEMONS).forEach((key, value) -> settings.put("kafka." + key, value));
        settings.put("sources.dir", dir.resolve(PROFILES).toString());
        settings.put("sources.unlisted.allowed", "false");
        return settings;
    }

    Path operatorFile(KafkaCluster cluster) {
        return dir.resolve(cluster.name() + "-" + OPERATOR + ".properties");
    }
}
