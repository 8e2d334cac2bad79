// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.base.io.Console;
import io.kmirrord.lab.site.OrderProducer;
import io.kmirrord.lab.site.ReversibleSite;
import io.kmirrord.lab.site.Site;
import io.kmirrord.lab.site.SiteSpec;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import java.time.Duration;
import java.util.List;

/**
 * Measures for how long switchovers pause a running producer, between two clusters of one broker. Stateless.
 *
 * <p>Method of {@code bench/run --only switchover}: an idempotent producer with default settings writes 100 records per second to 100
 * partitions, and {@code --move-listener} moves it. Each cluster has one broker, and all JVMs use only the first JIT compiler. There
 * are no transactions or consumer groups. The longest open transaction adds to the pause of transactional producers only. A round is
 * one switchover in each direction, each with a new producer.
 */
final class SwitchoverPause implements Benchmark {
    static final String NAME = "switchover";
    private static final String PAUSE = "pause, s";
    private static final int PARTITIONS = 100;
    private static final String TOPIC = "switched";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(2);
    }

    @Override
    public String report(Samples samples) {
        return "Seconds from a send to its acknowledgement, for the slowest record of each switchover.\n\n"
                + samples.table("topic").value(PAUSE, 1).target(row -> "≤ 5");
    }

    @Override
    public void measure(Run run) {
        String version = Versions.DEFAULT.toString();
        SiteSpec spec = SiteSpec.of(version, 1, version, 1, 0, false);
        ReversibleSite clusters = ReversibleSite.start(spec, List.of(TOPIC), run.folder(), run.cleanup(), run::note);
        Site site = clusters.site();
        Console progress = run.progress();
        try (Topics topics = new Topics(site.source())) {
            topics.create(TOPIC, PARTITIONS, 1);
        }
        clusters.startSourceDaemons();
        site.mirror(List.of(TOPIC), Duration.ofMinutes(2), progress);
        for (int round = 0; round <= run.rounds(3) && run.hasTime(); round++) {
            for (KafkaCluster next : List.of(site.destination(), site.source())) {
                KafkaCluster active = next.equals(site.source()) ? site.destination() : site.source();
                // A producer that returned within seconds would wait for its own rejected batches
                // (hazards.md#overtaken-retries).
                try (OrderProducer producer = new OrderProducer(clusters.pointTo(active), TOPIC, PARTITIONS, "")) {
                    producer.write(PARTITIONS);
                    producer.keepWriting();
                    producer.longestWait();
                    clusters.switchTo(next, progress);
                    double seconds = producer.longestWait().toMillis() / 1000.0;
                    run.record(PARTITIONS + " partitions", PAUSE, round, round > 0, seconds);
                    producer.finish();
                }
            }
        }
    }
}
