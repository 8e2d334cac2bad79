// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.HaProxy;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two teams fail over and back through each cluster's API server, and produce through two HAProxy instances. The former source stays
 * reachable and writable until the failback, like a lost cluster that has returned.
 */
@Tag("api")
final class TwoTeamsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String PASSWORD = "password-of-the-test";
    private static final String ADMIN = basic("admin");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private Region west;
    private Region east;
    private Team red;
    private Team blue;
    private List<HaProxy> proxies;

    private record Region(String name, SecuredDestination site, ServedApi api) {
        HaProxy.Cluster addresses() {
            return new HaProxy.Cluster(
                    name,
                    site.cluster().bootstrapServers(),
                    site.daemon().httpAddress().orElseThrow());
        }

        List<String> values(String topic) {
            return Committed.records(site.cluster(), topic).stream()
                    .map(ConsumerRecord::value)
                    .toList();
        }
    }

    private static final class Team {
        private final String user;
        private final String topic;
        private final List<String> acknowledged = new ArrayList<>();
        private String mirror;
        private Region active;

        Team(String user, Region active) {
            this.user = user;
            this.topic = "orders-" + user;
            this.mirror = user;
            this.active = active;
        }
    }

    @BeforeEach
    void start() throws IOException {
        Map<String, String> quiet = Map.of("discovery.interval.ms", "5000");
        List<SecuredDestination> sites = CLUSTERS.both(
                () -> SecuredDestination.start(CLUSTERS, "west", quiet),
                () -> SecuredDestination.start(CLUSTERS, "east", quiet),
                (one, two) -> List.of(one, two));
        sites.forEach(TwoTeamsIT::addUsers);
        sites.get(0).serveAsSourceOf(sites.get(1));
        sites.get(1).serveAsSourceOf(sites.get(0));
        Path clusters = Files.write(
                CLUSTERS.dir().resolve("clusters.properties"),
                sites.stream()
                        .map(site -> site.definition(SecuredDestination.OPERATOR))
                        .toList());
        west = serve(sites.get(0), clusters);
        east = serve(sites.get(1), clusters);
        red = new Team("red", west);
        blue = new Team("blue", west);
        for (Team team : List.of(red, blue)) {
            Records.create(west.site().cluster(), team.topic, 1, 1);
            sites.forEach(site -> allow(site, team.user, ResourceType.TOPIC, team.topic));
            allow(east.site(), team.user, ResourceType.TOPIC, "__mirror_acl." + team.mirror);
            east.api()
                    .succeed(
                            ADMIN, "PUT mirrors/" + team.mirror + " {'source':'west','topics':['" + team.topic + "']}");
            east.api().succeed(ADMIN, "POST mirrors/" + team.mirror + "/start {'timeout':'3m'}");
        }
        // Each team is granted its reverse mirror before the disaster.
        allow(west.site(), red.user, ResourceType.TOPIC, "__mirror_acl.east");
        allow(west.site(), blue.user, ResourceType.TOPIC, "__mirror_acl.east-blue");
        HaProxy one = CLUSTERS.manage(new HaProxy(CLUSTERS.dir().resolve("haproxy-1"), red.topic, blue.topic));
        HaProxy two = CLUSTERS.manage(new HaProxy(CLUSTERS.dir().resolve("haproxy-2"), red.topic, blue.topic));
        proxies = List.of(one, two);
        for (HaProxy proxy : proxies) {
            proxy.configure(List.of(west.addresses(), east.addresses()), one, two)
                    .start();
        }
    }

    @Test
    void eachAddressFollowsItsOwnMirrorInBothOrders() throws IOException {
        reloadAndProduce();
        roundTrip(red, blue);
        roundTrip(blue, red);

        east.site().daemon().kill();
        reloadAndProduce();
    }

    private void roundTrip(Team first, Team second) throws IOException {
        move(List.of(first, second), east);
        List<String> reverse = List.of(red.mirror, blue.mirror);
        assertThat(reverse).containsExactly("east", "east-blue");
        move(List.of(first, second), west);

        // The next round trip then creates them in the other order.
        for (String mirror : reverse) {
            assertThat(west.api()
                            .succeed(ADMIN, "DELETE mirrors/" + mirror + " {'yes':true}")
                            .toString())
                    .contains("load balancer");
        }
        reloadAndProduce();
    }

    private void move(List<Team> teams, Region to) throws IOException {
        for (Team team : teams) {
            String path = "mirrors/" + team.mirror;

            await("the ACL applies")
                    .atMost(PATIENCE)
                    .until(() -> to.api().send(basic(team.user), "GET " + path).status() == 200);
            await("the standby has every record")
                    .atMost(PATIENCE)
                    .until(() -> to.values(team.topic).equals(team.acknowledged));
            to.api().succeed(basic(team.user), "POST " + path + "/failover {'yes':true,'timeout':'3m'}");
            team.active = to;
            proxies.forEach(proxy -> proxy.awaitStatus(team.topic, "clients go to " + to.name()));
            reloadAndProduce();
        }
        for (Team team : teams) {
            // Without confirmLoss, this fails if the former source has acknowledged a record since the failover.
            String failback = "POST mirrors/%s/failback {'yes':true,'active':'%s','timeout':'3m'}"
                    .formatted(team.mirror, to.name());
            team.mirror = to.api().succeed(ADMIN, failback).required("mirror").asText();
            reloadAndProduce();
        }
    }

    private void reloadAndProduce() throws IOException {
        for (HaProxy proxy : proxies) {
            proxy.reload();
        }
        for (Team team : List.of(red, blue)) {
            proxies.forEach(proxy -> produce(team, proxy));
            assertThat(team.active.values(team.topic))
                    .as("%s on %s", team.topic, team.active.name())
                    .isEqualTo(team.acknowledged);
        }
    }

    /** Fails without a retry if the address leads to the other cluster, whose certificate this producer does not trust. */
    private static void produce(Team team, HaProxy proxy) {
        Map<String, Object> settings = team.active.site().client(SecuredDestination.APPLICATION);
        settings.put("bootstrap.servers", proxy.bootstrap(team.topic));
        String value = team.user + "-" + team.acknowledged.size();
        try (Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            AdminAnswers.answer(producer.send(new ProducerRecord<>(team.topic, value)));
        }
        team.acknowledged.add(value);
    }

    private static Region serve(SecuredDestination site, Path clusters) throws IOException {
        String name = site.cluster().name();
        Path dir = Files.createDirectories(CLUSTERS.dir().resolve("api-" + name));
        return new Region(name, site, CLUSTERS.manage(new ServedApi(dir, clusters, name)));
    }

    private static void addUsers(SecuredDestination site) {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
        List<UserScramCredentialAlteration> users = Stream.of("admin", "red", "blue")
                .<UserScramCredentialAlteration>map(user -> new UserScramCredentialUpsertion(user, scram, PASSWORD))
                .toList();
        try (Admin admin = site.cluster().admin()) {
            AdminAnswers.answer(admin.alterUserScramCredentials(users).all());
        }
        allow(site, "admin", ResourceType.CLUSTER, "kafka-cluster");
    }

    private static void allow(SecuredDestination site, String user, ResourceType type, String name) {
        site.acls()
                .put(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:" + user, "*", AclOperation.ALTER, AclPermissionType.ALLOW)));
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }
}
