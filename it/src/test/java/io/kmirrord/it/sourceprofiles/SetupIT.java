// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code mirrorctl setup} on running clusters without kmirrord. One has every kind of listener, and allows everyone. */
@Tag("security")
final class SetupIT {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final Duration SOON = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KafkaCluster secured;
    private static KafkaCluster plain;

    @TempDir
    Path dir;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("authority"));
        listeners = new SecuredListeners(authority);
        List<KafkaCluster> both = CLUSTERS.both(
                () -> CLUSTERS.start(
                        "secured",
                        listeners
                                .addTo(KafkaCluster.builder())
                                .property(
                                        "authorizer.class.name",
                                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                                .property("allow.everyone.if.no.acl.found", "true")),
                () -> CLUSTERS.start("plain", KafkaCluster.builder()),
                (first, second) -> List.of(first, second));
        secured = both.get(0);
        plain = both.get(1);
        listeners.addUser(secured);
    }

    private String adminFile(Map<String, Object> client) throws IOException {
        Properties properties = new Properties();
        properties.putAll(client);
        try (Writer file = Files.newBufferedWriter(dir.resolve("admin.properties"))) {
            properties.store(file, null);
        }
        return dir.resolve("admin.properties").toString();
    }

    /** Sets up a mirror from west to the plaintext cluster. */
    private Console setup(String... options) {
        List<String> arguments = new ArrayList<>(List.of(
                "--cluster",
                "east",
                "setup",
                "--bootstrap-server",
                plain.bootstrapServers(),
                "--peer",
                "west",
                "--topics",
                "orders,billing-.*",
                "--out",
                dir.resolve("site").toString()));
        arguments.addAll(List.of(options));
        return Console.in(Map.of("HOME", dir.toString()), arguments.toArray(String[]::new));
    }

    @Test
    void theGrantsScriptLeavesRunningApplicationsAlone() throws Exception {
        try (Admin admin = secured.admin()) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("billing-eu", 1, (short) 1)))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "billing-eu", PatternType.LITERAL),
                            new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                    .all()
                    .get();
            await().atMost(SOON).until(() -> aclResources(admin).contains("billing-eu"));
            AtomicBoolean running = new AtomicBoolean(true);
            AtomicLong rounds = new AtomicLong();
            CompletableFuture<Void> application =
                    CompletableFuture.runAsync(() -> runApplication(running, rounds), task -> new Thread(task).start());
            try {
                await().atMost(SOON).until(() -> application.isDone() || rounds.get() > 0);
                String adminFile = adminFile(listeners.client(Listener.SASL_TLS, "SCRAM-SHA-512"));
                Console taken = setup("--peer-config", adminFile, "--one-way");
                assertThat(taken.err()).contains("user mirror already exists");
                Console setup = setup("--peer-config", adminFile, "--one-way", "--user-prefix", "dr-");
                assertThat(setup.out()).as(setup.err()).contains("west sets allow.everyone.if.no.acl.found");

                ToolRun stopped = grants(adminFile, "");
                assertThat(stopped.exitCode()).as("%s", stopped).isEqualTo(3);
                assertThat(stopped.err()).contains("locks out", "topic orders", "the cluster");
                assertThat(aclResources(admin)).containsOnly("billing-eu");
                assertThat(admin.describeUserScramCredentials().users().get()).containsOnly("mirror");

                ToolRun granted = grants(adminFile, "--allow-everyone=true");
                assertThat(granted.exitCode()).as("%s", granted).isZero();
                await().atMost(SOON)
                        .untilAsserted(
                                () -> assertThat(aclResources(admin)).containsOnly("billing-eu", "__mirror_state"));
                try (ProfileClients clients = new ProfileClients(dir.resolve("node"));
                        Admin mirror = RoutedClients.admin(clients.profile(
                                        "west",
                                        new GeneratedSite(dir).installed("east/sources/west.properties", clients))
                                .kafkaClient())) {
                    await().atMost(SOON)
                            .untilAsserted(
                                    () -> assertThat(mirror.listTopics().names().get())
                                            .contains("orders", "billing-eu"));
                }
                long before = rounds.get();
                await().atMost(SOON).until(() -> application.isDone() || rounds.get() > before + 3);
            } finally {
                running.set(false);
            }
            application.get();
        }
    }

    private static List<String> aclResources(Admin admin) throws Exception {
        return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .map(acl -> acl.pattern().name())
                .toList();
    }

    /** Writes, reads and commits without any ACL of its own, and throws at the first rejection. */
    private static void runApplication(AtomicBoolean running, AtomicLong rounds) {
        Map<String, Object> client = Map.of("bootstrap.servers", secured.bootstrapServers());
        Map<String, Object> member = new HashMap<>(client);
        member.putAll(Map.of("group.id", "shop", "auto.offset.reset", "earliest"));
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(member, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (running.get()) {
                producer.send(new ProducerRecord<>("orders", "order")).get();
                if (!consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
                    consumer.commitSync();
                    rounds.incrementAndGet();
                    // Paces the loop: nothing is left to read.
                    consumer.poll(Duration.ofMillis(200));
                }
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("the application failed", e);
        }
    }

    /** Runs west's script with Kafka's own tools. */
    private ToolRun grants(String adminFile, String option) throws Exception {
        Path bin = Files.createDirectories(dir.resolve("bin"));
        String classPath = KafkaClassPath.tools(Versions.DEFAULT).stream()
                .map(Path::toString)
                .collect(Collectors.joining(":"));
        for (Map.Entry<String, String> tool : Map.of("kafka-acls.sh", "AclCommand", "kafka-configs.sh", "ConfigCommand")
                .entrySet()) {
            String script = "#!/bin/sh\nexec '" + System.getProperty("java.home")
                    + "/bin/java' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '" + classPath
                    + "' org.apache.kafka.tools." + tool.getValue() + " \"$@\"\n";
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(tool.getKey()), script),
                    PosixFilePermissions.fromString("rwx------"));
        }
        return ToolRun.program(
                "env",
                "PATH=" + bin + ":/usr/bin:/bin",
                "sh",
                dir.resolve("site/west/grants.sh").toString(),
                adminFile,
                option);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS", "PLAIN", "SCRAM-SHA-256", "OAUTHBEARER"})
    void existingPrincipalsAuthenticateWithTheGeneratedFiles(String mechanism) throws Exception {
        String allowed = System.getProperty(ALLOWED_URLS, "");
        try (TokenServer tokens = TokenServer.start(listeners.tokens(), SecuredListeners.USER, "client-secret");
                ProfileClients clients = new ProfileClients(dir.resolve("node"))) {
            System.setProperty(ALLOWED_URLS, allowed + "," + tokens.url());
            String password = mechanism.equals("OAUTHBEARER") ? "client-secret" : SecuredListeners.PASSWORD;
            List<String> options =
                    new ArrayList<>(List.of("--peer-config", adminFile(administrator(mechanism, tokens))));
            Stream.of("daemon", "mirror", "operator", "recovery")
                    .forEach(role -> options.addAll(List.of("--principal", "west." + role + "=User:mirror")));
            Console first = setup(options.toArray(String[]::new));
            assertThat(first.out()).as(first.err()).contains("1. Supply these credentials");
            try (Stream<Path> files = Files.walk(dir)) {
                assertThat(files.filter(file -> Files.isRegularFile(file) && !file.endsWith("admin.properties")))
                        .allSatisfy(file -> assertThat(file)
                                .content()
                                .doesNotContain(password, "PRIVATE KEY", CertificateAuthority.PASSWORD));
            }
            if (mechanism.equals("TLS")) {
                Path key = authority.issue("kmirrord").pem();
                for (String file : List.of(
                        "west/west-daemon.pem", "east/west-mirror.pem", "west-operator.pem", "west-recovery.pem")) {
                    Files.copy(key, dir.resolve("site-secrets").resolve(file));
                }
            } else {
                Files.writeString(dir.resolve("site-secrets/passwords.properties"), "west.mirror=" + password + "\n");
            }
            Console second = setup(options.toArray(String[]::new));
            assertThat(second.out())
                    .as(second.err())
                    .contains("no cluster was changed")
                    .doesNotContain("Supply");
            new GeneratedSite(dir).assertAllAuthenticate(clients);
        }
    }

    private static Map<String, Object> administrator(String mechanism, TokenServer tokens) {
        Map<String, Object> client = mechanism.equals("TLS")
                ? listeners.client(Listener.MUTUAL)
                : listeners.client(Listener.SASL_TLS, mechanism);
        if (mechanism.equals("TLS")) {
            client.putAll(Map.of(
                    "ssl.truststore.type",
                    "PKCS12",
                    "ssl.truststore.location",
                    authority.trustStore().toString(),
                    "ssl.truststore.password",
                    CertificateAuthority.PASSWORD,
                    "ssl.keystore.type",
                    "PKCS12",
                    "ssl.keystore.location",
                    authority.issue("administrator").keyStore().toString(),
                    "ssl.keystore.password",
                    CertificateAuthority.PASSWORD));
        } else if (mechanism.equals("OAUTHBEARER")) {
            String oauth = "org.apache.kafka.common.security.oauthbearer.";
            client.putAll(Map.of(
                    "sasl.jaas.config",
                            oauth
                                    + "OAuthBearerLoginModule required clientId=\"mirror\" clientSecret=\"client-secret\";",
                    "sasl.login.callback.handler.class", oauth + "OAuthBearerLoginCallbackHandler",
                    "sasl.oauthbearer.token.endpoint.url", tokens.url()));
        }
        return client;
    }

    @Test
    void withoutSecurityTheGeneratedFilesMirrorInBothDirections() throws Exception {
        List<KafkaCluster> both = CLUSTERS.both(
                () -> CLUSTERS.start("west", KafkaCluster.builder()),
                () -> CLUSTERS.start("east", KafkaCluster.builder()),
                List::of);
        KafkaCluster west = both.get(0);
        KafkaCluster east = both.get(1);
        Records.create(west, "orders", 1, 1);
        Records.write(west, "orders", 1, 10);
        Path site = dir.resolve("site");
        operate("east setup --bootstrap-server " + east.bootstrapServers() + " --peer west --peer-bootstrap-server "
                + west.bootstrapServers() + " --topics orders --offset-gap 0 --out " + site);
        assertThat(dir.resolve("site-secrets")).doesNotExist();
        assertThat(site.resolve("east/grants.sh")).doesNotExist();
        CLUSTERS.both(() -> install(west, east), () -> install(east, west), List::of);

        operate("east apply -f " + site.resolve("mirrors.yaml"));
        operate("east start west");
        operate("east plan switchover west --prepare");
        operate("east switchover west --yes");
        Records.write(east, "orders", 1, 10);
        try (Admin onWest = west.admin();
                Admin onEast = east.admin()) {
            long end = endOffset(onEast);
            assertThat(end).isGreaterThanOrEqualTo(20);
            await().atMost(SOON).until(() -> endOffset(onWest) == end);
        }
    }

    private void operate(String line) {
        Path clusters = dir.resolve("site/clusters.properties");
        Console run = Console.in(
                Files.exists(clusters)
                        ? Map.of("MIRRORCTL_CLUSTERS", clusters.toString())
                        : Map.of("HOME", dir.toString()),
                ("--cluster " + line).split(" ", -1));
        assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
    }

    private static long endOffset(Admin admin) throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        return admin.listOffsets(Map.of(orders, OffsetSpec.latest()))
                .partitionResult(orders)
                .get()
                .offset();
    }

    /** Does what the installation script and the restart do, with this machine's own socket and user. */
    private Daemons install(KafkaCluster cluster, KafkaCluster peer) {
        Map<String, String> bridge = new HashMap<>(generated(cluster, "bridge.properties"));
        bridge.keySet().removeAll(List.of("socket.path", "allowed.users"));
        Bridges bridges = new Bridges(BridgeJar.find(), CLUSTERS.socketDir(), bridge);
        bridges.installIn(cluster.node(1))
                .reconfigure(options -> generated(cluster, "server.properties").forEach(options::property))
                .restart();
        Daemons daemons = CLUSTERS.manage(new Daemons(
                cluster,
                bridges,
                cluster.dir().resolve("daemons"),
                JavaCommand.ownClassPath(),
                generated(cluster, "main.properties")));
        daemons.profiles().write(peer.name(), generated(cluster, "sources/" + peer.name() + ".properties"));
        return daemons.start();
    }

    private Map<String, String> generated(KafkaCluster cluster, String file) {
        try {
            return OperatorFiles.properties(
                    Files.readString(dir.resolve("site").resolve(cluster.name()).resolve(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void clustersThatCannotRunKmirrordAreReportedBeforeAnyFileIsWritten() {
        KafkaCluster old = CLUSTERS.start(
                "old",
                KafkaCluster.builder()
                        .version(Versions.OLD_SOURCES.stream()
                                .min(Comparator.naturalOrder())
                                .orElseThrow()));
        Console rejected = setup("--peer-bootstrap-server", old.bootstrapServers());
        assertThat(rejected.exitCode()).as(rejected.err()).isEqualTo(ExitCode.REFUSED);
        assertThat(rejected.err()).contains("cluster west", "needs Kafka 4.1 to 4.4", "--one-way");
        assertThat(setup("--peer-bootstrap-server", plain.bootstrapServers()).err())
                .contains("same cluster id");
        assertThat(setup("--peer-bootstrap-server", listeners.address(Listener.SASL_TLS))
                        .err())
                .contains("cluster west", "uses SASL_SSL", "--peer-config");
        assertThat(setup().err()).contains("'west' is not defined", "--peer-config");
        assertThat(dir).isEmptyDirectory();

        Console migration = setup(
                "--peer-bootstrap-server", old.bootstrapServers(), "--one-way", "--offset-gap", "0", "-o", "json");
        assertThat(migration.out())
                .as(migration.err())
                .contains("site/east/install.sh")
                .doesNotContain("site/west", "site-secrets");
    }
}
