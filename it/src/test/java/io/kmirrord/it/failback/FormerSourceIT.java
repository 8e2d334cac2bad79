// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A failover is rejected beside a running source, and a source that returns closes itself. West starts without a state topic. */
@Tag("failback")
final class FormerSourceIT {

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final Map<String, String> CLOSING = Map.of("close.after.failover", "true");
    private static final List<String> TOPICS = List.of("orders", "restarted", "reopened", "drilled", "stopped");

    private Map<String, String> environment = Map.of();

    private String run(int exitCode, String line) {
        Console run = Console.script(environment, ("--cluster " + line).split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    /** The topic must be known to have a leader. */
    static boolean accepts(Site site, String topic) {
        try (Producer<String, String> producer =
                Clients.producer(site.cluster().bootstrapServers(), "enable.idempotence", "false", "retries", "0")) {
            return producer.send(new ProducerRecord<>(topic, 0, "key", "value"))
                    .get()
                    .hasOffset();
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOf(RetriableException.class);
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void onlyAFailoverClosesTheSourceAndNeverAfterItsNextOpening() throws IOException {
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(Site.withoutStateTopic(CLUSTERS, "west", KafkaCluster.builder(), CLOSING)),
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder(), CLOSING)),
                List::of);
        Site west = sites.getFirst();
        Site east = sites.getLast();
        connect(west, east);
        for (String topic : TOPICS) {
            Records.create(west.cluster(), topic, 1, 1);
            Records.write(west.cluster(), new TopicPartition(topic, 0), 10, "common");
        }
        run(ExitCode.OK, "east create west --source west --topics " + String.join(",", TOPICS));
        run(ExitCode.OK, "east start west");
        TOPICS.forEach(topic -> UnevenSites.awaitEnd(east, new TopicPartition(topic, 0), 10));

        // West's daemons have created their state topic, without which the plan cannot check them.
        eventually(
                () -> assertThat(run(ExitCode.OK, "east plan switchover west")).doesNotContain("were not checked"));

        assertThat(run(ExitCode.REFUSED, "east failover west --yes")).contains("KM2080");
        assertThat(run(ExitCode.REFUSED, "east stop west --topics stopped")).contains("KM2025");
        run(ExitCode.OK, "east stop west --topics stopped --yes");
        run(ExitCode.OK, "east failover west --topics drilled --drill --yes");
        west.cluster().nodes().forEach(KafkaNode::kill);
        run(ExitCode.OK, "east failover west --topics orders,restarted,reopened");
        west.cluster().nodes().forEach(KafkaNode::launch);
        west.cluster().awaitReady(Duration.ofMinutes(2));

        eventually(() ->
                assertThat(run(ExitCode.OK, "west list")).contains("rejects writes to: orders, reopened, restarted"));
        assertThat(TOPICS.stream().filter(topic -> accepts(west, topic))).containsExactly("drilled", "stopped");

        run(ExitCode.OK, "west reopen west --topics reopened --yes");
        run(ExitCode.OK, "east start west --topics restarted");
        eventually(() -> assertThat(accepts(west, "restarted")).isTrue());
        assertThat(TOPICS.stream().filter(topic -> !accepts(west, topic))).containsExactly("orders");

        secondRound(west, east);
    }

    @Test
    void aClosureKeepsTheClientsThatASwitchoverHasMoved() throws IOException {
        try (Site west = Site.start(CLUSTERS, "moved-west", KafkaCluster.builder(), CLOSING);
                Site east = Site.start(CLUSTERS, "moved-east", KafkaCluster.builder(), CLOSING)) {
            connect(west, east);
            List.of("switched", "lost").forEach(topic -> Records.create(west.cluster(), topic, 1, 1));
            run(ExitCode.OK, "east create west --source west --topics switched,lost");
            run(ExitCode.OK, "east start west");
            run(ExitCode.OK, "east switchover west --topics switched --yes --move-principal User:shop");
            run(ExitCode.OK, "east failover west --topics lost --yes --accept SOURCE_RUNNING");

            eventually(() -> assertThat(run(ExitCode.OK, "west list")).contains("rejects writes to: lost"));
            eventually(() -> assertThat(accepts(west, "lost")).isFalse());
            try (BridgeClient bridge =
                    BridgeClients.connect(ClientConfig.of(west.bridges().socket(1), "it"))) {
                bridge.hello().join();
                assertThat(bridge.send(new Request.DescribeMove(), Response.Move.class)
                                .join()
                                .clients())
                        .containsExactly("User:shop");
            }
        }
    }

    /** Each cluster is failed over in turn, so each has a fence and a record of a failover that is over. */
    private void secondRound(Site west, Site east) {
        assertThat(accepts(east, "orders")).isTrue();
        run(ExitCode.OK, "east failback west --topics orders --yes --active east");
        TopicPartition orders = new TopicPartition("orders", 0);
        UnevenSites.awaitEnd(west, orders, east.offsets().require(orders).highWatermark());
        run(ExitCode.OK, "west failover east --yes --accept SOURCE_RUNNING");
        eventually(() -> assertThat(run(ExitCode.OK, "east list")).contains("rejects writes to: orders"));
        assertThat(accepts(east, "orders")).isFalse();

        // A frozen source gives the command no evidence, so the coordinator decides.
        west.cluster().nodes().forEach(KafkaNode::pause);
        run(ExitCode.OK, "east failover west --topics drilled");
        RecordKey drilled = new RecordKey.Takeover("west", "drilled");
        eventually(() -> assertThat(east.mirrors().<Optional<RecordValue>>read(view -> view.get(drilled)))
                .map(value -> ((Takeover) value).verdict())
                .contains(Takeover.Verdict.CLOSE));
        west.cluster().nodes().forEach(KafkaNode::resume);
        // Once west has closed this topic, it has also read the old failover of the others again.
        eventually(() -> assertThat(accepts(west, "drilled")).isFalse());
        assertThat(TOPICS.stream().filter(topic -> !accepts(west, topic))).containsExactly("drilled");

        // A repeated failover is not rejected, but the operator has not accepted the running source.
        run(ExitCode.OK, "east failover west --topics drilled,restarted --yes");
        eventually(
                () -> assertThat(run(ExitCode.OK, "west list")).contains("both clusters accept writes to: restarted"));
        assertThat(accepts(west, "restarted")).isTrue();
    }

    private void connect(Site west, Site east) throws IOException {
        String westServers = west.cluster().bootstrapServers();
        String eastServers = east.cluster().bootstrapServers();
        west.daemons().profiles().write("east", Map.of("bootstrap.servers", eastServers));
        east.daemons().profiles().write("west", Map.of("bootstrap.servers", westServers));
        Path file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                "west.bootstrap.servers=" + westServers + "\neast.bootstrap.servers=" + eastServers + "\n");
        environment = Map.of("MIRRORCTL_CLUSTERS", file.toString());
    }
}
