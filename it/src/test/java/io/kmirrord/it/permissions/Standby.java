// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.awaitility.core.ConditionFactory;

/** A secured destination with three dedicated controllers that mirrors a source, and an administrator's means to change it. Not thread-safe. */
final class Standby {
    final KafkaCluster source;
    final SecuredDestination site;
    final Admin admin;
    private int topics;

    private Standby(KafkaCluster source, SecuredDestination site) {
        this.source = source;
        this.site = site;
        this.admin = site.cluster().admin();
    }

    static Standby start(Clusters clusters) {
        Standby standby = clusters.both(
                () -> clusters.start("source", Sites.oneBroker()),
                // Without Kafka's idle records, the metadata log grows only if something is written.
                () -> SecuredDestination.start(
                        clusters,
                        "destination",
                        Map.of("discovery.interval.ms", "5000"),
                        builder -> builder.dedicatedControllers(3)
                                .startTimeout(Duration.ofMinutes(5))
                                .property("metadata.max.idle.interval.ms", "0")),
                Standby::new);
        clusters.manage(standby.admin);
        String others = Precaution.ofCoordinator().stream()
                .filter(item -> item.isDismissible() && item != Precaution.TOPICS)
                .map(Precaution::word)
                .collect(Collectors.joining(","));
        standby.succeeds(
                "create west --source " + standby.source.bootstrapServers() + " --set check.dismissed=" + others);
        return standby;
    }

    static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    Console run(String command) {
        return site.as(SecuredDestination.OPERATOR, command.split(" ", -1));
    }

    void succeeds(String command) {
        Console result = run(command);
        assertThat(result.exitCode()).as(() -> result + "\n" + site.log()).isZero();
    }

    void awaitReady() {
        soon().untilAsserted(() -> succeeds("check west --strict"));
    }

    /** Returns a new mirror topic of a mirror that is ready. A group of the same name reads it. */
    String newTopic() {
        String topic = "orders-t" + ++topics;
        Records.create(source, topic, 1, 1);
        Records.write(source, topic, 1, 10);
        commit(topic, topic);
        succeeds("start west --topics " + topic);
        soon().until(() -> end(topic) == 10);
        succeeds("sync west");
        awaitReady();
        return topic;
    }

    void commit(String group, String topic) {
        try (Places groups = new Places(source)) {
            groups.commit(group, new TopicPartition(topic, 0), 10);
        }
    }

    private long end(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return answer(admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition))
                .offset();
    }

    /** Fails over while the source's process is frozen, and writes to the topic. */
    void failsOver(String topic) {
        source.node(1).pause();
        try {
            succeeds("failover west --yes --topics " + topic);
            long opened = end(topic);
            Records.write(site.cluster(), topic, 1, 1);
            assertThat(end(topic)).isEqualTo(opened + 1);
        } finally {
            source.node(1).resume();
        }
    }

    QuorumInfo quorum() {
        return answer(admin.describeMetadataQuorum().quorumInfo());
    }

    KafkaNode inactiveController() {
        int active = quorum().leaderId();
        return site.cluster().controllers().stream()
                .filter(node -> node.id() != active)
                .findFirst()
                .orElseThrow();
    }

    /** Returns once the controller fetches again. */
    void restart(KafkaNode controller) {
        controller.restart();
        long startedMs = System.currentTimeMillis();
        soon().until(() -> quorum().voters().stream()
                .allMatch(voter -> voter.lastFetchTimestamp().orElse(0) > startedMs));
    }

    /** Creates or removes ACLs, and waits until the broker applies that. */
    void acls(boolean present, List<AclBinding> acls) {
        AclBinding[] all = acls.toArray(AclBinding[]::new);
        if (present) {
            site.acls().put(all);
        } else {
            site.acls().take(all);
        }
        soon().until(() -> site.acls().on(""), now -> acls.stream().allMatch(acl -> now.contains(acl) == present));
    }

    /** Changes the daemons' password on the brokers only. */
    void password(String password) {
        int iterations = iterations() + 1;
        answer(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        SecuredDestination.DAEMONS,
                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, iterations),
                        password)))
                .all());
        soon().until(() -> iterations() == iterations);
    }

    private int iterations() {
        return answer(admin.describeUserScramCredentials().description(SecuredDestination.DAEMONS))
                .credentialInfos()
                .get(0)
                .iterations();
    }

    void login(String user, String password) throws IOException {
        credential(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, password));
    }

    /** Edits the daemon's file, and waits until the daemon has loaded it. */
    void credential(String key, String value) throws IOException {
        long before = reloads();
        Path file = daemonFile(site.daemon().name() + ".properties");
        SecretFile.write(
                file, Files.readString(file).replaceAll("(?m)^kafka." + key + "=.*$", "kafka." + key + "=" + value));
        soon().until(() -> reloads() > before);
    }

    private long reloads() throws IOException {
        return Files.readAllLines(site.daemon().logFile()).stream()
                .filter(line -> line.contains("reloaded the credentials"))
                .count();
    }

    Path daemonFile(String name) {
        return site.daemon().logFile().resolveSibling(name);
    }
}
