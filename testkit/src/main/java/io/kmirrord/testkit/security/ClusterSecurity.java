// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import io.kmirrord.testkit.cluster.ClusterStartException;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NodeOptions;
import io.kmirrord.testkit.cluster.NodePlan;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.AuthenticationException;

/**
 * Security of one KRaft cluster: SASL_SSL on every listener, that of the controllers included, Kafka's StandardAuthorizer, and users with a
 * random password each. Nodes authenticate with PLAIN as {@link #SUPER_USER}, and all other users with SCRAM-SHA-512. Thread-safe.
 */
public final class ClusterSecurity {
    /** The user with all permissions, for the nodes themselves and for the cluster's setup. */
    public static final String SUPER_USER = "kafka";

    private static final String LISTENER = "SASL_SSL";
    private static final int ITERATIONS = 4_096;
    private static final int ANSWER_SECONDS = 60;
    private static final Duration KNOWN = Duration.ofSeconds(60);

    private final CertificateAuthority authority;
    private final IssuedCertificate certificate;
    private final Map<String, String> passwords = new ConcurrentHashMap<>();
    private final SecureRandom random = new SecureRandom();

    /**
     * Issues the certificate of all nodes, for 127.0.0.1 and localhost.
     *
     * @param name of the certificate, unique with its authority
     */
    public ClusterSecurity(String name, CertificateAuthority authority) {
        this.authority = authority;
        this.certificate = authority.issue(name, "ip:127.0.0.1", "dns:localhost");
    }

    /** Secures a cluster that is about to be started. */
    public KafkaClusterBuilder addTo(KafkaClusterBuilder builder) {
        var login = nodeLogin();
        return builder.client(client(SUPER_USER))
                .property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:" + SUPER_USER)
                .property("listener.security.protocol.map", LISTENER + ":SASL_SSL,CONTROLLER:SASL_SSL")
                .property("inter.broker.listener.name", LISTENER)
                .property("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512")
                .property("listener.name.controller.sasl.enabled.mechanisms", "PLAIN")
                .property("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .property("sasl.mechanism.controller.protocol", "PLAIN")
                .property("listener.name.controller.plain.sasl.jaas.config", login)
                .property("listener.name.sasl_ssl.plain.sasl.jaas.config", login)
                .property(
                        "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required;")
                .property("ssl.keystore.type", "PKCS12")
                .property("ssl.keystore.location", certificate.keyStore().toString())
                .property("ssl.keystore.password", CertificateAuthority.PASSWORD)
                .property("ssl.truststore.type", "PKCS12")
                .property("ssl.truststore.location", authority.trustStore().toString())
                .property("ssl.truststore.password", CertificateAuthority.PASSWORD)
                .eachNode(ClusterSecurity::listen);
    }

    private static void listen(NodePlan node, NodeOptions options) {
        var clients = LISTENER + "://127.0.0.1:" + node.port();
        var controllers = "CONTROLLER://127.0.0.1:" + node.controllerPort();
        switch (node.role()) {
            case COMBINED -> options.property("listeners", clients + "," + controllers);
            case BROKER -> options.property("listeners", clients);
            case CONTROLLER -> options.property("listeners", controllers);
            case ZOOKEEPER -> throw new IllegalArgumentException("secured clusters are KRaft: Kafka 3.3 or later");
        }
        if (node.role().isBroker()) {
            options.property("advertised.listeners", clients);
        }
    }

    private String nodeLogin() {
        var password = password(SUPER_USER);
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + SUPER_USER
                + "\" password=\"" + password + "\" user_" + SUPER_USER + "=\"" + password + "\";";
    }

    /** Returns the security settings with which a user authenticates to the cluster, for Kafka's clients. */
    public Map<String, String> client(String user) {
        var plain = user.equals(SUPER_USER);
        var module = plain ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                plain ? "PLAIN" : "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=\"" + user + "\" password=\""
                        + password(user) + "\";",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.trustPem().toString());
    }

    /** Returns the PEM file with the authority that issued the certificates of the nodes. */
    public Path trustedAuthorities() {
        return authority.trustPem();
    }

    /** Returns the password of a user, generated when it is first needed. */
    public String password(String user) {
        return passwords.computeIfAbsent(user, name -> {
            var bytes = new byte[16];
            random.nextBytes(bytes);
            return HexFormat.of().formatHex(bytes);
        });
    }

    /**
     * Adds ACLs, then users with their passwords, and returns once every broker authenticates them.
     *
     * @throws ClusterStartException if the cluster rejects a request or does not respond in time
     */
    public void admit(KafkaCluster cluster, Collection<String> users, Collection<AclBinding> rights) {
        try (var admin = cluster.admin()) {
            admin.createAcls(rights).all().get(ANSWER_SECONDS, TimeUnit.SECONDS);
            admin.alterUserScramCredentials(users.stream().map(this::credential).toList())
                    .all()
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new ClusterStartException("users " + users + " were not added to " + cluster + ": " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterStartException("interrupted while adding users to " + cluster);
        }
        // All users were created by one request, so a broker that knows one knows all.
        var user = users.iterator().next();
        for (var broker : cluster.brokers()) {
            if (!Poll.until(KNOWN, () -> letsIn(broker, user))) {
                throw new ClusterStartException(broker + " does not know user " + user + " yet");
            }
        }
    }

    private UserScramCredentialAlteration credential(String user) {
        return new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS), password(user));
    }

    private boolean letsIn(KafkaNode broker, String user) {
        var properties = new HashMap<String, Object>(client(user));
        properties.put("bootstrap.servers", broker.address());
        try (var admin = Admin.create(properties)) {
            admin.describeCluster().clusterId().get(ANSWER_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AuthenticationException) {
                return false;
            }
            throw new ClusterStartException(broker + " does not answer user " + user + ": " + e.getCause());
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterStartException("interrupted while " + broker + " learns of user " + user);
        }
    }
}
