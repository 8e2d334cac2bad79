// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.Volume;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Starts two clusters, and leaves the topics of each {@link Kind} writable on east, with the same records. East has three brokers and
 * west one. Partition 0 has mirrored records, and partition 1 is empty. Not thread-safe.
 */
final class Moves implements AutoCloseable {
    static final int PARTITIONS = 2;

    /** Small, so that a throttled replica needs many fetches for a small log. */
    static final int REPLICA_FETCH_BYTES = 16 << 10;

    private final Site east;
    private final Site west;
    private final Path clustersFile;

    private Moves(Site east, Site west, Path clustersFile) {
        this.east = east;
        this.west = west;
        this.clustersFile = clustersFile;
    }

    static Moves start(Clusters clusters, String name) throws IOException {
        KafkaClusterBuilder one = KafkaCluster.builder().startTimeout(Waits.LIMIT.multipliedBy(2));
        KafkaClusterBuilder three = Sites.destination()
                .startTimeout(Waits.LIMIT.multipliedBy(2))
                .logDirsPerBroker(2)
                .property("min.insync.replicas", "2")
                // On a busy host, the default timers add controller elections and fenced brokers to the history.
                .property("controller.quorum.fetch.timeout.ms", "10000")
                .property("broker.session.timeout.ms", "20000")
                .property("log.cleaner.backoff.ms", "1000")
                .property("replica.fetch.backoff.ms", "200")
                .property("replica.fetch.max.bytes", Integer.toString(REPLICA_FETCH_BYTES))
                .eachNode((node, options) -> node.logDirs().forEach(dir -> clusters.manage(Volume.mount(dir))));

        Moves moves = clusters.both(
                () -> clusters.manage(Site.start(clusters, name + "-east", three)),
                () -> clusters.manage(Site.start(clusters, name + "-west", one)),
                (east, west) -> new Moves(east, west, clusters.dir().resolve(name + ".properties")));
        moves.introduce();
        return moves;
    }

    private void introduce() throws IOException {
        String eastServers = east.cluster().bootstrapServers();
        String westServers = west.cluster().bootstrapServers();
        east.daemons().profiles().write("west", Map.of("bootstrap.servers", westServers));
        west.daemons().profiles().write("east", Map.of("bootstrap.servers", eastServers));
        Files.write(
                clustersFile,
                List.of("east.bootstrap.servers=" + eastServers, "west.bootstrap.servers=" + westServers));
        for (Site site : List.of(east, west)) {
            Waits.await("the daemons have sent heartbeats")
                    .until(() -> site.mirrors().topic().read(StateView::heartbeats).join().values().stream()
                                    .filter(RecordValue.Heartbeat::bridgeLinked)
                                    .count()
                            == site.cluster().brokers().size());
        }
    }

    Site east() {
        return east;
    }

    void prepare(Kind kind, TwinScenario.Stop stop) {
        switch (kind) {
            case NEVER_MIRRORED -> {
                create(east, kind);
                writeLast(east, kind, () -> {});
            }
            case PROMOTED, PROMOTED_DETACHED -> {
                create(west, kind);
                writeLast(west, kind, () -> {});
                mirror("east", kind, stop);
                run("east", "promote", kind, "--yes --quiet-period 1s");
            }
            case FAILED_OVER, FAILED_OVER_DETACHED -> {
                create(west, kind);
                mirror("east", kind, stop);
                writeLast(west, kind, () -> failOver(kind, stop));
            }
            case SWITCHED_BACK, SWITCHED_BACK_DETACHED -> {
                create(east, kind);
                mirror("west", kind, stop);
                run("west", "switchover", kind, "--yes");
                writeLast(west, kind, () -> {});
                run("east", "switchover", kind, "--yes");
            }
        }
        if (kind == Kind.SWITCHED_BACK_DETACHED) {
            run("west", "stop", kind, "--yes");
            run("west", "delete", kind, "--yes");
        }
        if (kind.isDetached()) {
            run("east", "delete", kind, "--yes");
        }
    }

    private void mirror(String destination, Kind kind, TwinScenario.Stop stop) {
        String topics = "--topics " + String.join(",", kind.topics());
        String unmarked = stop == TwinScenario.Stop.UNMARKED ? " --set unmarked.topics=.*" : "";
        String replicas = " --set replication.factor=" + (destination.equals("east") ? 3 : 1);
        run(
                destination,
                "create",
                kind,
                topics + " --source " + TwoSites.other(destination) + replicas + unmarked
                        + " --set consistent.failover=false");
        run(destination, "start", kind, topics);
    }

    private void failOver(Kind kind, TwinScenario.Stop stop) {
        Waits.await(kind + " is replicated")
                .untilAsserted(() -> assertThat(east.offsets().of(kind.topics()))
                        .hasSize(kind.topics().size() * PARTITIONS)
                        .isEqualTo(west.offsets().of(kind.topics())));
        run("east", "failover", kind, "--yes --offset-gap " + (stop == TwinScenario.Stop.OFFSET_GAP ? 1000 : 0));
    }

    private static void create(Site site, Kind kind) {
        NewTopic[] topics = kind.topics().stream()
                .map(topic -> new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())
                        .configs(Map.of("cleanup.policy", Kind.isCompacted(topic) ? "compact" : "delete")))
                .toArray(NewTopic[]::new);
        NewTopics.create(site.offsets().admin(), Waits.LIMIT, topics);
        try (Application idempotent = Application.idempotent(site.cluster(), () -> written(kind))) {
            idempotent.write("first");
        }
    }

    /** Writes the last records before the move. Their last transaction is open during {@code meanwhile}, and then aborted. */
    private static void writeLast(Site site, Kind kind, Runnable meanwhile) {
        try (Application transactional =
                Application.transactional(site.cluster(), () -> written(kind), kind.mirror())) {
            transactional.begin("committed");
            if (kind == Kind.NEVER_MIRRORED) {
                transactional.write("same id");
            } else {
                // The first raw batch after the move has this id, epoch and sequence, and is not a retry.
                RawBatch batch = RawBatch.of(RawBatch.EPOCH, 0, "same id");
                assertThat(RawBatch.send(site.cluster().node(1), Twins.each(written(kind), partition -> batch))
                                .values())
                        .extracting(RawBatch.Result::error)
                        .containsOnly(Errors.NONE);
            }
            transactional.end(true);
            transactional.begin("aborted");
            meanwhile.run();
            transactional.end(false);
        }
    }

    private static List<TopicPartition> written(Kind kind) {
        return kind.topics().stream().map(topic -> new TopicPartition(topic, 0)).toList();
    }

    private void run(String cluster, String verb, Kind kind, String options) {
        String line = "--cluster %s %s %s %s --timeout %ds"
                .formatted(
                        cluster,
                        verb,
                        cluster.equals("east") ? kind.mirrorOnEast() : kind.mirror(),
                        options,
                        Waits.LIMIT.toSeconds());
        System.out.println(Instant.now() + " twin: mirrorctl " + line);
        Console result = Console.in(Map.of("MIRRORCTL_CLUSTERS", clustersFile.toString()), line.split(" ", -1));
        assertThat(result.exitCode())
                .as("%s%n%s%s", line, result.out(), result.err())
                .isZero();
    }

    @Override
    public void close() {
        east.close();
        west.close();
    }
}
