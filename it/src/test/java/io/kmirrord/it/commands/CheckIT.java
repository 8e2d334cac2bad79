// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.PluginJar;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.decision.ProducerIdRange;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code create --check} and {@code check} fail for the reason for which {@code start} fails, and change nothing. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("sources")
final class CheckIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static BridgeCluster bridged;
    private static KafkaCluster destination;

    @BeforeAll
    static void start() throws IOException {
        source = CLUSTERS.start("source", Sites.oneBroker());
        bridged = BridgeCluster.start(
                CLUSTERS,
                "destination",
                KafkaCluster.builder()
                        .brokers(2)
                        .dedicatedControllers(1)
                        .jvmOption("-javaagent:" + PluginJar.write(CLUSTERS.dir(), NamingPolicy.class))
                        .property("create.topic.policy.class.name", NamingPolicy.class.getName()),
                Map.of("disk.floor.bytes", "0", "topics.allowed", "t-*"));
        destination = bridged.kafka();
        Bridges bridges = new Bridges(
                BridgeJar.find(), Objects.requireNonNull(bridged.socket(1).getParent()), Map.of());
        CLUSTERS.manage(new Daemons(
                        destination,
                        bridges,
                        CLUSTERS.dir().resolve("daemons"),
                        JavaCommand.ownClassPath(),
                        Map.of("heartbeat.interval.ms", "2000")))
                .start();
    }

    /** The controller names its next id when it rejects a negative one. */
    private static long nextProducerId() {
        return bridged.refusedByController(new Request.ReserveProducerIds(-1)).value();
    }

    private static Console run(int exitCode, String command) {
        Console console = Console.at(destination, command.split(" ", -1));
        assertThat(console.exitCode()).as(console.toString()).isEqualTo(exitCode);
        return console;
    }

    /** Creates the source topic, and returns the command that creates a mirror of it with the same name. */
    private static String createCommand(String topic) {
        Records.create(source, topic, 1, 1);
        return "create " + topic + " --source " + source.bootstrapServers() + " --topics " + topic;
    }

    private static Set<String> destinationTopics() {
        return AdminAnswers.answer(bridged.admin().listTopics().names());
    }

    @Test
    @Order(1)
    void aCheckThatPassesCreatesAndReservesNothing() {
        String create = createCommand("t-good") + " --set replication.factor=2 --check";
        assertThat(run(ExitCode.OK, create + " --dry-run").err()).doesNotContain("not tested");
        assertThat(run(ExitCode.OK, "list").out()).doesNotContain("t-good");
        run(ExitCode.OK, create);
        assertThat(run(ExitCode.OK, "check t-good").err()).doesNotContain("not tested");
        assertThat(run(ExitCode.OK, "start t-good --dry-run").out()).contains("would start t-good");
        assertThat(destinationTopics()).doesNotContain("t-good");
        assertThat(nextProducerId()).isLessThan(1L << ProducerIdRange.SLOT_BITS);

        run(ExitCode.OK, "start t-good");
        assertThat(destinationTopics()).contains("t-good");
        assertThat(nextProducerId()).isGreaterThanOrEqualTo(1L << ProducerIdRange.SLOT_BITS);
    }

    @ParameterizedTest
    @Order(2)
    @CsvSource({
        "t-forbidden, replication.factor=1, the naming policy forbids it",
        "t-wide, replication.factor=3, INVALID_REPLICATION_FACTOR",
        "t-tiered, topic.config.remote.storage.enable=true, needs remote.log.storage.system.enable=true",
        "unlisted, replication.factor=1, topics.allowed"
    })
    void aTopicThatCannotBeCreated(String topic, String setting, String reason) {
        assertAllFail(topic, createCommand(topic) + " --set " + setting, reason);
    }

    @Test
    @Order(3)
    void aBrokerThatMayHoldOldProducerIds() {
        KafkaNode stopped = destination.brokers().get(1);
        assertThat(stopped.stop()).isTrue();
        String create = createCommand("t-ids") + " --set replication.factor=1";
        run(ExitCode.OK, create + " --set nodes.ignored=" + stopped.id() + " --check --dry-run");
        assertAllFail("t-ids", create, "may still assign producer ids");
    }

    private static void assertAllFail(String mirror, String create, String reason) {
        assertThat(run(ExitCode.REFUSED, create + " --check").err()).contains(reason);
        // This would fail if the mirror existed.
        run(ExitCode.OK, create);
        assertThat(run(ExitCode.REFUSED, "check " + mirror).err()).contains(reason);
        assertThat(run(ExitCode.REFUSED, "start " + mirror).err()).contains(reason);
        assertThat(destinationTopics()).doesNotContain(mirror);
    }

    /** Kafka 2.0 responds with Metadata version 6, which has no leader epochs. */
    @Test
    @Order(0)
    void aSourceWithoutLeaderEpochs() {
        try (KafkaCluster old = CLUSTERS.start("old", KafkaCluster.builder().version("2.0.1"))) {
            Records.create(old, "t-old", 1, 1);
            run(ExitCode.OK, "create old --source " + old.bootstrapServers() + " --topics t-old");
            assertThat(run(ExitCode.PARTIAL, "check old").out()).contains("leader epochs");
            run(ExitCode.OK, "delete old");
        }
    }
}
