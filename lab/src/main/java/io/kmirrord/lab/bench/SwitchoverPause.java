// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.io.Console;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.lab.site.OrderProducer;
import io.kmirrord.lab.site.ReversibleSite;
import io.kmirrord.lab.site.Site;
import io.kmirrord.lab.site.SiteSpec;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import java.time.Duration;
import java.util.List;

/** Measures for how long switchovers pause a running producer, between two clusters of one broker. Stateless. */
final class SwitchoverPause {
    static final int PARTITIONS = 100;
    private static final String TOPIC = "switched";

    private SwitchoverPause() {}

    /** @param rounds round trips after a first one, in which the JVMs are cold */
    static void run(Journal journal, int rounds) {
        try (Cleanup cleanup = new Cleanup()) {
            journal.attempt("switchover", cleanup, () -> {
                String version = Versions.DEFAULT.toString();
                SiteSpec spec = SiteSpec.of(version, 1, version, 1, 0, false);
                measure(
                        journal,
                        ReversibleSite.start(spec, List.of(TOPIC), Bench.folder(cleanup), cleanup, journal::note),
                        rounds);
            });
        }
    }

    private static void measure(Journal journal, ReversibleSite clusters, int rounds) {
        Site site = clusters.site();
        Console progress =
                new Console(journal.console().err(), journal.console().err());
        try (Topics topics = new Topics(site.source())) {
            topics.create(TOPIC, PARTITIONS, 1);
        }
        clusters.startSourceDaemons();
        site.mirror(List.of(TOPIC), Duration.ofMinutes(2), progress);
        try (OrderProducer producer = new OrderProducer(clusters.pointTo(site.source()), TOPIC, PARTITIONS, "")) {
            producer.write(PARTITIONS);
            producer.keepWriting();
            for (int round = 0; round <= rounds; round++) {
                for (KafkaCluster next : List.of(site.destination(), site.source())) {
                    producer.longestWait();
                    clusters.switchTo(next, progress);
                    long pauseMs = producer.longestWait().toMillis();
                    journal.results().pauses().add(new Results.Pause(round == 0, pauseMs));
                    journal.note("switchover to the " + next.name() + ": the longest send took " + pauseMs + " ms");
                }
            }
        }
    }
}
