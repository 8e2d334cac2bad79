// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Counts the bytes that a failback of full logs fetches from a distant cluster. Every comparison of batches is followed by up to 1 MB of
 * records on that cluster, so one that fetches more than it needs shows in the ratio. Stateless.
 *
 * <p>Method of {@code bench/run --only full-failback}: each partition has 4 MB in common, 0.2 MB unreplicated and 1 MB written after
 * the failover, in batches of up to 16 KB. <em>Fetched</em> is everything that the active cluster sent until the logs were equal,
 * including metadata and the state topic. <em>Different</em> is the growth of its logs since the failover.
 */
final class FailbackBytes implements Benchmark {
    private static final String FETCHED = "fetched, MB";
    private static final String DIFFERENT = "different, MB";
    private static final String TOPIC = "full";
    private static final int PARTITIONS = 24;
    private static final Duration ROUND_TRIP = Duration.ofMillis(50);
    private static final List<Integer> BROKER = List.of(1);

    private static final long COMMON_BYTES_PER_PARTITION = 4_000_000;
    private static final long LOST_BYTES_PER_PARTITION = 200_000;
    private static final long NEW_BYTES_PER_PARTITION = 1_000_000;

    @Override
    public String name() {
        return "full-failback";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(10);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("size")
                .value(FETCHED, 2)
                .value(DIFFERENT, 2)
                .ratio("bytes fetched by a failback ÷ bytes that differ", FETCHED, DIFFERENT)
                .target(row -> "≤ 2, plus one batch per comparison")
                .toString();
    }

    @Override
    public void measure(Run run) {
        ClusterPair pair = new ClusterPair(run, run.folder());
        int port = FreePorts.pick(1, new Random()).get(0);
        FaultLink relay = FaultLink.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        run.cleanup().process(relay);
        relay.change(conditions -> conditions.withDelay(ROUND_TRIP.dividedBy(2)));
        String relayed = "127.0.0.1:" + relay.address().getPort();
        run.note("starting two clusters");
        Side west = pair.start("west", brokers -> brokers);
        Side east = pair.start("east", brokers -> withListener(brokers, port, relayed));
        try {
            pair.connect(west, east, relayed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        try (Topics returning = new Topics(west.cluster());
                Topics active = new Topics(east.cluster())) {
            int partitions = run.scaled(PARTITIONS);
            ClusterPair.startDaemon(east);
            returning.create(TOPIC, partitions, BROKER);
            write(west, partitions, COMMON_BYTES_PER_PARTITION);
            pair.change(east, "create west --source west --set replication.factor=1");
            pair.change(east, "start west --topics " + TOPIC);
            awaitEqual(returning, active, partitions);
            long commonBytes = active.bytes(TOPIC, BROKER);

            pair.change(east, "pause west --topics " + TOPIC);
            long lost = write(west, partitions, LOST_BYTES_PER_PARTITION);
            pair.change(east, "failover west --yes");
            write(east, partitions, NEW_BYTES_PER_PARTITION);
            long differentBytes = active.bytes(TOPIC, BROKER) - commonBytes;

            // Only this daemon uses the relay.
            ClusterPair.startDaemon(west);
            pair.change(east, "failback west --yes --confirm-loss " + lost);
            awaitEqual(returning, active, partitions);
            long fetchedBytes = relay.bytesFromTarget();
            if (fetchedBytes < differentBytes) {
                throw new IllegalStateException("the relay carried " + fetchedBytes + " bytes, but " + differentBytes
                        + " differed: the failback took another route");
            }
            run.record(
                    partitions + " partitions, " + ROUND_TRIP.toMillis() + " ms",
                    Map.of(FETCHED, fetchedBytes / 1e6, DIFFERENT, differentBytes / 1e6),
                    0,
                    false);
        }
    }

    private static KafkaClusterBuilder withListener(KafkaClusterBuilder brokers, int port, String advertised) {
        return brokers.property(
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,FAR:PLAINTEXT")
                .eachNode((node, options) -> {
                    String near = "PLAINTEXT://127.0.0.1:" + node.port();
                    String controller = ",CONTROLLER://127.0.0.1:" + node.controllerPort();
                    options.property("listeners", near + controller + ",FAR://127.0.0.1:" + port);
                    options.property("advertised.listeners", near + ",FAR://" + advertised);
                });
    }

    /** Returns the number of records. */
    private static long write(Side side, int partitions, long bytesPerPartition) {
        return Data.RANDOM.write(side.cluster().client(), TOPIC, partitions, bytesPerPartition * partitions);
    }

    private static void awaitEqual(Topics one, Topics other, int partitions) {
        Topics.await("both clusters have the same end offsets and log sizes", () -> {
            long records = one.records(TOPIC, partitions);
            return records > 0
                    && records == other.records(TOPIC, partitions)
                    && one.bytes(TOPIC, BROKER) == other.bytes(TOPIC, BROKER);
        });
    }
}
