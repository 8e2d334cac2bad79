// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Two clusters that move one wide topic back and forth. East has three brokers and is observed; west has one. All partitions have the same
 * end offset between two operations. Not thread-safe.
 */
final class MoveSite {
    private static final int REPLICAS = 3;
    private static final int TAIL_RECORDS = 3;
    private static final int KILOBYTES = 32;

    private final Run run;
    private final WideTopics wide;
    private final String topic;
    private final ClusterPair pair;
    private final Side west;
    private final Side east;
    private final Topics eastTopics;
    private final Topic neighbourTopic;
    private final FaultLink relay;
    private final BiConsumer<Side, String> installed;

    /** @param isrShrinks of other topics, including those of a broker whose session expired */
    record Observed(double seconds, double slowestWriteMs, int isrShrinks) {}

    MoveSite(Run run, Cleanup cleanup, Release release, int partitions) throws IOException {
        this.run = run;
        wide = WideTopics.of(1, partitions);
        topic = wide.topics().get(0);
        pair = new ClusterPair(run, cleanup, Run.folder(cleanup), release);
        west = pair.start("west", brokers -> brokers.heapMb(1_024));
        // The controller would otherwise elect the leaders that StockMoves has prepared.
        east = pair.start(
                "east",
                brokers -> brokers.brokers(REPLICAS).heapMb(1_024).property("auto.leader.rebalance.enable", "false"));
        relay = pair.connectThroughRelay(west, east);
        installed = pair.installed();
        ClusterPair.startDaemon(west);
        ClusterPair.startDaemon(east);
        eastTopics = new Topics(east.cluster());
        cleanup.process(eastTopics);
        neighbourTopic = eastTopics.spread("neighbour", REPLICAS, REPLICAS);
    }

    void delay(Duration roundTrip) {
        relay.change(conditions -> conditions.withDelay(roundTrip.dividedBy(2)));
    }

    StockMoves stock() {
        return new StockMoves(run, east, eastTopics, wide);
    }

    /** Observes the first failback to east, with the release's own {@code mirrorctl}. Leaves west active. */
    Observed firstFailback() {
        eastTopics.spread(topic, wide.partitions().size(), REPLICAS);
        fill();
        installed.accept(west, "create east --source east --set replication.factor=1 --set failover.offset.gap=0");
        installed.accept(west, "start east --topics " + topic);
        return loseTailAndFailBack(installed);
    }

    private void fill() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                east.cluster().bootstrapServers(),
                "max.request.size",
                8 << 20,
                "buffer.memory",
                64L << 20,
                "linger.ms",
                1_000);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Writes.all(
                    producer,
                    wide.partitions().stream()
                            .flatMap(partition -> IntStream.range(0, KILOBYTES)
                                    .mapToObj(index -> new ProducerRecord<byte[], byte[]>(
                                            topic, partition.partition(), null, new byte[1_000]))));
        }
    }

    /** Observes the failover to east, and then a write to every partition. Every log has an unflushed record. */
    Observed failover() {
        wide.write(west.cluster(), "mirrored", 1);
        wide.awaitEnds(east.admin(), wide.end(west.admin()));
        return observe("failover", () -> {
            pair.change(east, "failover west --yes");
            wide.write(east.cluster(), "after the failover", 1);
        });
    }

    /** Makes west the standby of the active east, fails over to west, and observes the failback to east. */
    Observed failback() {
        pair.change(east, "failback west --yes --active east");
        return loseTailAndFailBack(pair::change);
    }

    private Observed loseTailAndFailBack(BiConsumer<Side, String> mirrorctl) {
        long common = wide.end(east.admin());
        wide.awaitEnds(west.admin(), common);
        mirrorctl.accept(west, "pause east --topics " + topic);
        wide.write(east.cluster(), "tail", TAIL_RECORDS);
        mirrorctl.accept(west, "failover east --yes");
        wide.write(west.cluster(), "kept", 1);
        int loss = TAIL_RECORDS * wide.partitions().size();
        Observed failback = observe("failback", () -> {
            mirrorctl.accept(west, "failback east --yes --active west --confirm-loss " + loss);
            // The mark and the kept record.
            wide.awaitEnds(east.admin(), common + 2);
        });
        wide.requireRecord(east.cluster(), common + 1, "kept");
        return failback;
    }

    /** Times an operation while a producer writes to another topic of east. */
    Observed observe(String name, Runnable operation) {
        eastTopics.awaitInSync(topic);
        run.settle();
        IsrShrinks before = IsrShrinks.of(east.cluster(), Set.of(topic));
        try (PacedProducer neighbour = PacedProducer.neighbour(east.cluster().client(), neighbourTopic)) {
            double seconds = run.seconds(name, operation);
            long[] writes = neighbour.flushAndTake();
            run.note(Latency.worst(writes));
            IsrShrinks shrinks = IsrShrinks.of(east.cluster(), Set.of(topic)).since(before);
            return new Observed(seconds, Latency.percentile(writes, 100), shrinks.others() + shrinks.fencings());
        }
    }
}
