// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a standby for a cluster in production, from docs/start/setup.md to the uninstallation. West is hardened and has running
 * applications. East is new, and has only what the applications' certificates need.
 */
@Tag("packages")
final class HardenedSiteIT {
    private static final String ORDERS = "orders";
    private static final String LEDGER = "billing-ledger";
    private static final String PAYMENTS = "payments";

    private static final String SHOP = "CN=shop,O=Acme\\, Inc.,C=US";
    private static final String BOOKS = "CN=Buchführung,O=Müller & Söhne,C=DE";
    private static final String CASHIER = "CN=O'Brien's till,L=Zürich,O=Acme\\, Inc.";
    private static final String OUR_UNIT = ",OU=Plattform Köln,O=Acme\\, Inc.";
    private static final List<String> ROLES = List.of("daemon", "mirror", "operator", "recovery");

    private static final String NEW = SecuredHosts.MUTUAL_TLS + "super.users=User:ANONYMOUS;User:CN=admin\n";
    private static final String HARDENED = SecuredHosts.MUTUAL_TLS + """
            ssl.principal.mapping.rules=RULE:^CN=(admin)$/$1/,DEFAULT
            super.users=User:ANONYMOUS;User:admin
            allow.everyone.if.no.acl.found=false
            ssl.enabled.protocols=TLSv1.3
            ssl.cipher.suites=TLS_AES_256_GCM_SHA384
            delete.topic.enable=false
            auto.create.topics.enable=false
            max.connections=2000
            max.connections.per.ip=500
            transaction.max.timeout.ms=3600000
            """;

    /** Gives west's unit another user than the packages expect, and a file of variables. */
    private static final String OWN_UNIT = """
            systemctl kill --signal=KILL kafka
            systemctl stop kafka
            useradd --system broker
            chown -R broker /var/lib/kafka
            echo 'KAFKA_OPTS="-Dsite=west -Drack=1"' >/etc/default/kafka
            sed -i 's,^User=.*,User=broker\\nEnvironmentFile=/etc/default/kafka,' /etc/systemd/system/kafka.service
            systemctl daemon-reload
            systemctl start kafka
            """;

    /** The administrator accepts the two differences that no application depends on. */
    private static final String OPTIONS = " --set check.dismissed=broker-settings:allow.everyone.if.no.acl.found,"
            + "broker-settings:ssl.principal.mapping.rules"
            + ROLES.stream()
                    .map(role -> " --principal \"$(cat " + role + ".principal)\"")
                    .collect(Collectors.joining());

    @TempDir
    Path folder;

    private final Map<String, Map<String, Object>> credentials = new HashMap<>();
    private final Set<AclBinding> applicationAcls = new HashSet<>();
    private final Set<String> orders = ConcurrentHashMap.newKeySet();
    private final Set<String> payments = ConcurrentHashMap.newKeySet();
    private final List<Application> running = new ArrayList<>();
    private SetupSite site;

    @BeforeEach
    void createTheSite() {
        site = new SetupSite(folder);
    }

    @AfterEach
    void closeTheSite() throws IOException {
        killApplications();
        site.close();
    }

    private void killApplications() {
        running.forEach(Application::kill);
        running.clear();
    }

    @Test
    @Timeout(3600)
    void aStandbyIsSetUpExtendedUsedAndRetiredWithoutHarm() throws Exception {
        Host.assumePossible(folder);
        startClusters();
        Map<String, String> westBefore = configs(site.origin());
        Map<String, String> eastAfter = configs(site.standby());
        eastAfter.putAll(Map.of("auto.create.topics.enable", "false", "transaction.max.timeout.ms", "3600000"));
        startApplications(site.origin());

        site.followThePage(
                page -> page.replace("--out site", "--out site" + OPTIONS)
                        .replace("3 of 3 daemons", "1 of 1 daemon")
                        .replace(
                                "grants.sh west-admin.properties",
                                "grants.sh west-admin.properties --allow-everyone=false"),
                this::awaitTheFirstSyncs,
                () -> write(site.standby(), "in the drill"));
        running.forEach(Application::awaitProgress);
        addATopicAndAnApplication();
        goThroughADisasterAndBack();
        site.assertThatNoDaemonWasDenied();
        retireTheStandby();

        running.forEach(Application::awaitProgress);
        assertThat(configs(site.origin())).isEqualTo(westBefore);
        assertThat(configs(site.standby())).isEqualTo(eastAfter);
    }

    private void startClusters() throws Exception {
        SecuredHosts secured = new SecuredHosts(folder);
        secured.start("east", 1, NEW, site.east);
        secured.start("west", 1, HARDENED, site.west);
        site.origin().host().ok(OWN_UNIT);
        CertificateAuthority authority = secured.authority();
        for (String subject : List.of(SHOP, BOOKS, CASHIER)) {
            credentials.put(
                    subject,
                    Map.of(
                            "security.protocol", "SSL",
                            "ssl.truststore.type", "PEM",
                            "ssl.truststore.location", authority.trustPem().toString(),
                            "ssl.keystore.type", "PEM",
                            "ssl.keystore.location",
                                    authority
                                            .issueTo("application" + credentials.size(), subject)
                                            .pem()
                                            .toString()));
        }
        supplyKeys(authority);
        site.nodes().forEach(KafkaHost::awaitInSync);
        try (Admin admin = site.origin().admin()) {
            admin.createTopics(List.of(
                            new NewTopic(ORDERS, 2, (short) 1),
                            new NewTopic(LEDGER, 2, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
        }
        allow(SHOP, AclOperation.WRITE, ResourceType.TOPIC, ORDERS);
        allow(BOOKS, AclOperation.READ, ResourceType.TOPIC, ORDERS);
        allow(BOOKS, AclOperation.WRITE, ResourceType.TOPIC, "billing-");
        allow(BOOKS, AclOperation.READ, ResourceType.GROUP, "books");
        allow(BOOKS, AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, "books");
    }

    /** Puts the administrator's files on the desk, and the roles' keys where the page says. The mirror's key is a PEM file. */
    private void supplyKeys(CertificateAuthority authority) throws IOException, InterruptedException {
        Host desk = site.desk();
        desk.ok("mkdir -m 0700 site-secrets site-secrets/east site-secrets/west");
        Files.copy(authority.trustStore(), desk.path("/root/trust.p12"));
        Files.copy(authority.issue("admin").keyStore(), desk.path("/root/admin.p12"));
        for (KafkaHost node : site.nodes()) {
            Files.writeString(desk.path("/root/" + node.name() + "-admin.properties"), """
                    bootstrap.servers=%s:9094
                    security.protocol=SSL
                    ssl.truststore.location=/root/trust.p12
                    ssl.truststore.password=%2$s
                    ssl.keystore.location=/root/admin.p12
                    ssl.keystore.password=%2$s
                    """.formatted(
                            node.address(), CertificateAuthority.PASSWORD));
        }
        StringBuilder passwords = new StringBuilder();
        for (String role : ROLES) {
            String subject = "CN=kmirrord-" + role + OUR_UNIT;
            Files.writeString(desk.path("/root/" + role + ".principal"), role + "=User:" + subject);
            IssuedCertificate key = authority.issueTo(role, subject);
            for (String cluster : List.of("east", "west")) {
                String file = cluster + "-" + role;
                if (role.equals("mirror")) {
                    String peer = cluster.equals("east") ? "west" : "east";
                    Files.copy(key.pem(), desk.path("/root/site-secrets/" + peer + "/" + file + ".pem"));
                } else {
                    String dir = role.equals("daemon") ? cluster + "/" : "";
                    Files.copy(key.keyStore(), desk.path("/root/site-secrets/" + dir + file + ".p12"));
                    passwords.append(file + ".p12=" + CertificateAuthority.PASSWORD + "\n");
                }
            }
        }
        Files.writeString(desk.path("/root/site-secrets/passwords.properties"), passwords);
    }

    /** @param name a prefix if it ends with a hyphen */
    private void allow(String subject, AclOperation operation, ResourceType type, String name) throws Exception {
        AclBinding acl = new AclBinding(
                new ResourcePattern(type, name, name.endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry("User:" + subject, "*", operation, AclPermissionType.ALLOW));
        try (Admin admin = site.origin().admin()) {
            admin.createAcls(List.of(acl)).all().get();
        }
        applicationAcls.add(acl);
        eventually(() -> assertThat(acls(site.origin())).contains(acl));
    }

    private Map<String, Object> client(String subject, KafkaHost node) {
        Map<String, Object> client = new HashMap<>(credentials.getOrDefault(subject, Map.of()));
        client.put("bootstrap.servers", node.address() + ":9094");
        return client;
    }

    private void startApplications(KafkaHost node) {
        running.add(Application.producer(client(SHOP, node), ORDERS, orders));
        running.add(Application.copier(client(BOOKS, node), "books", ORDERS, LEDGER));
        if (!payments.isEmpty()) {
            running.add(Application.producer(client(CASHIER, node), PAYMENTS, payments));
        }
        running.forEach(Application::awaitProgress);
    }

    /** Writes one order as the shop, without a retry. */
    private void write(KafkaHost node, String value) throws Exception {
        Map<String, Object> client = client(SHOP, node);
        client.putAll(Map.of("retries", 0, "enable.idempotence", false));
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(ORDERS, value, value)).get();
        }
    }

    private void awaitTheFirstSyncs() {
        awaitAclsOnEast();
        awaitARecoveryPoint();
    }

    /** A topic has none for some time after its replication has started or resumed. */
    private void awaitARecoveryPoint() {
        eventually(
                Duration.ofMinutes(3),
                () -> assertThat(site.desk().ok(SetupSite.OPERATOR + "mirrorctl --cluster east plan failover west"))
                        .contains("recovery point: ")
                        .doesNotContain("would stay read-only"));
    }

    private void awaitAclsOnEast() {
        eventually(Duration.ofMinutes(3), () -> assertThat(acls(site.standby())).containsAll(applicationAcls));
    }

    private void addATopicAndAnApplication() throws Exception {
        try (Admin admin = site.origin().admin()) {
            admin.createTopics(List.of(new NewTopic(PAYMENTS, 1, (short) 1)))
                    .all()
                    .get();
        }
        allow(CASHIER, AclOperation.WRITE, ResourceType.TOPIC, PAYMENTS);
        running.add(Application.producer(client(CASHIER, site.origin()), PAYMENTS, payments));
        List<String> processes = processes();
        String setup = "mirrorctl setup --cluster east --command-config east-admin.properties --peer west"
                + " --peer-config west-admin.properties --topics 'orders,billing-.*,payments' --out site" + OPTIONS;

        List<String> commands = commands(setup);
        site.softly.assertThat(commands).as("the commands after setup").hasSizeBetween(1, 3);
        for (String command : commands) {
            site.operate(command);
        }
        site.softly.assertThat(commands(setup)).as("the commands that remain").isEmpty();
        site.operate("mirrorctl --cluster east apply -f site/mirrors.yaml --dry-run");
        awaitAclsOnEast();
        site.softly.check(site::awaitReady);
        site.softly.assertThat(processes()).as("nothing has restarted").isEqualTo(processes);
        running.forEach(Application::awaitProgress);
    }

    private List<String> commands(String setup) throws IOException, InterruptedException {
        return site.administer(site.standby(), setup)
                .lines()
                .filter(line -> line.startsWith("       "))
                .map(String::strip)
                .toList();
    }

    private List<String> processes() throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (KafkaHost node : site.nodes()) {
            ids.add(node.host().ok("systemctl show --property InvocationID kafka kmirrord@main"));
        }
        return ids;
    }

    private void goThroughADisasterAndBack() throws Exception {
        KafkaHost east = site.standby();
        KafkaHost west = site.origin();
        awaitARecoveryPoint();
        west.host().ok("systemctl kill --signal=KILL kafka");
        killApplications();
        site.failOver();
        startApplications(east);
        site.softly.assertThat(site.describeGroups()).containsPattern("books +orders");

        site.returnWest(() -> write(west, "a straggler's order"));
        orders.add("a straggler's order");
        site.softly.check(() ->
                assertThatThrownBy(() -> write(west, "too late")).hasCauseInstanceOf(NotEnoughReplicasException.class));
        site.failBack();
        running.forEach(Application::awaitProgress);
        stopApplications(east);
        site.softly.assertThat(withRecovered(east, ORDERS)).containsAll(orders);
        site.softly.assertThat(withRecovered(east, PAYMENTS)).containsAll(payments);

        site.switchBack();
        site.softly.assertThat(west.read(ORDERS)).isEqualTo(east.read(ORDERS)).doesNotContain("in the drill");
        startApplications(west);
        stopApplications(west);
        startApplications(west);
        site.softly.check(site::awaitReady);
    }

    /** Stops the producers, and the copier once it has booked every order exactly once. */
    private void stopApplications(KafkaHost node) throws InterruptedException {
        Application copier = running.remove(1);
        for (Application producer : running) {
            producer.stop();
        }
        running.clear();
        site.softly.check(() -> eventually(
                Duration.ofMinutes(1),
                () -> assertThat(node.read(LEDGER)).containsExactlyInAnyOrderElementsOf(node.read(ORDERS))));
        copier.stop();
    }

    private static List<String> withRecovered(KafkaHost node, String topic) throws Exception {
        try (Admin admin = node.admin()) {
            return admin.listTopics().names().get().stream()
                    .filter(name -> name.equals(topic) || name.equals(topic + ".recovered"))
                    .flatMap(name -> node.read(name).stream())
                    .toList();
        }
    }

    /** Follows Uninstall in docs/start/install.md on both clusters. West cannot delete its state topic. */
    private void retireTheStandby() throws Exception {
        awaitARecoveryPoint();
        site.operate("mirrorctl --cluster east stop west");
        site.operate("mirrorctl --cluster east delete west");
        site.operate("mirrorctl --cluster west delete east");
        running.forEach(Application::awaitProgress);
        for (KafkaHost node : site.nodes()) {
            site.administer(
                    node,
                    "rm /etc/systemd/system/kafka.service.d/kmirrord-bridge.conf"
                            + " && systemctl daemon-reload && systemctl restart kafka"
                            + " && apt purge kmirrord kmirrord-bridge && rm -rf /etc/kmirrord /var/lib/kmirrord");
        }
        site.nodes().forEach(KafkaHost::awaitInSync);
        site.desk().ok(site.standby().tool("topics") + "--delete --topic '__mirror_(state|progress)'");
        site.administer(site.standby(), "sh site/east/revoke.sh east-admin.properties");
        // The principals must also survive a locale that has no umlauts.
        site.administer(
                site.standby(),
                "LC_ALL=C KMIRRORD_UNINSTALLED=true sh site/west/revoke.sh west-admin.properties --allow-everyone=false");
        for (KafkaHost node : site.nodes()) {
            node.host().ok("rm -r site-secrets");
            site.softly
                    .assertThat(acls(node))
                    .containsAll(applicationAcls)
                    .noneMatch(acl -> acl.entry().principal().endsWith(OUR_UNIT));
            site.softly.assertThat(keysAndPasswords(node)).isEmpty();
        }
    }

    /** Searches everything that was written on a host for the roles' files, and for the settings that have their passwords. */
    private List<String> keysAndPasswords(KafkaHost node) throws IOException, InterruptedException {
        String names = ".*/((east|west)-(daemon|mirror|operator|recovery)[.].*|kmirrord/(secrets/)?main[.].*)";
        String written = folder.resolve(node.name() + "-1").resolve("upper").toString();
        return Tool.output("find", written, "-ignore_readdir_race", "-regextype", "posix-extended", "-regex", names)
                .lines()
                .toList();
    }

    private static Collection<AclBinding> acls(KafkaHost node) throws Exception {
        try (Admin admin = node.admin()) {
            return admin.describeAcls(AclBindingFilter.ANY).values().get();
        }
    }

    /** Returns every config of a broker. Kafka hides some values, so their lines in its file are compared instead. */
    private static Map<String, String> configs(KafkaHost node) throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        List<String> file = Files.readAllLines(node.host().path("/etc/kafka/server.properties"));
        Map<String, String> values = new TreeMap<>();
        try (Admin admin = node.admin()) {
            admin.describeConfigs(List.of(broker)).all().get().values().stream()
                    .flatMap(config -> config.entries().stream())
                    .forEach(entry -> values.put(
                            entry.name(),
                            entry.value() != null
                                    ? entry.value()
                                    : file.stream()
                                            .filter(line -> line.startsWith(entry.name() + "="))
                                            .toList()
                                            .toString()));
        }
        return values;
    }
}
