// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TransactionListing;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Repeats a month of routine operations for {@code -Dyear.minutes} (25), and at least three times; then the source is lost.
 * {@code -Dyear.leak=true} disables the cleanup, which must fail the test. The figures are in the lines that start with "year:".
 */
@Tag("year")
final class YearIT {
    static final Duration SOON = Duration.ofSeconds(90);
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("year.minutes", 25));
    /** From this length on, the failover times are asserted. That needs an otherwise idle machine. */
    private static final Duration FULL_LENGTH = Duration.ofHours(2);

    private static final Duration MOST_LOSS = Duration.ofSeconds(5);
    private static final Duration MONTH = LENGTH.dividedBy(24);
    private static final int TOPICS_PER_MINUTE = 10;
    private static final int TOPICS_PER_MONTH = 20;
    private static final int LEAKED_TOPICS = 30;
    private static final int EARLY_MONTHS = 2;
    /** A rotation replaces the source's clients, and would hide their leaks if it preceded every sample. */
    private static final int MONTHS_PER_ROTATION = 4;

    private static final String GROUP = "billing";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static AgingSite west;
    private static AgingSite east;
    private static Path clusterFile;

    private final SteadyLoad load = CLUSTERS.manage(new SteadyLoad());
    private final List<Sample> westSamples = new ArrayList<>();
    private final List<Sample> eastSamples = new ArrayList<>();
    private final List<Long> drillsMs = new ArrayList<>();
    private final long startedNs = System.nanoTime();
    private String user = "mirror-first";
    private int topics;

    @BeforeAll
    static void start() throws IOException {
        String options = System.getProperty(DaemonProcess.JVM_OPTIONS, "");
        System.setProperty(DaemonProcess.JVM_OPTIONS, (options + " " + String.join(" ", AgingSite.JVM_OPTIONS)).trim());
        try {
            List<AgingSite> sites = CLUSTERS.both(
                    () -> new AgingSite(CLUSTERS, "west"),
                    () -> new AgingSite(CLUSTERS, "east"),
                    (one, two) -> List.of(one, two));
            west = sites.get(0);
            east = sites.get(1);
        } finally {
            System.setProperty(DaemonProcess.JVM_OPTIONS, options);
        }
        clusterFile =
                Files.writeString(CLUSTERS.dir().resolve("clusters.properties"), west.definition() + east.definition());
    }

    @Test
    void resourcesFollowTheLiveTopicsAndTheLastFailoverWorks() throws Exception {
        admit();
        SteadyLoad.createTopics(west);
        load.startOn(west);
        run(
                "east create west --source west --topics orders-.* --set verify.interval=2m --set consistent.failover=false"
                        + " --set groups.sync.interval.ms=2000 --set configs.sync.interval.ms=5000 --set source.shrink.delay.ms=5000 --set retry.max.backoff.ms=5000");
        run("east start west");
        for (int month = 1; month <= EARLY_MONTHS + 1 || elapsed().compareTo(LENGTH) < 0; month++) {
            playMonth(month);
            // Timers must also fire in ordinary replication, which the next drill or switchover would restart.
            while (elapsed().compareTo(MONTH.multipliedBy(month)) < 0) {
                load.awaitProgress();
            }
        }
        Sample leaking = sampleWithLeaks();
        double ratio = (double) disaster() / drillsMs.get(0);
        System.out.printf(
                Locale.ROOT,
                "year: %d months and %d topics in %d s; drills took %s ms; last failover / first failover = %.2f%n",
                drillsMs.size(),
                topics,
                elapsed().toSeconds(),
                drillsMs,
                ratio);

        assertThat(grown(westSamples)).as("resources that grew on west").isEmpty();
        assertThat(grown(eastSamples)).as("resources that grew on east").isEmpty();
        assertThat(Resource.grown(eastSamples.subList(0, EARLY_MONTHS), List.of(leaking)))
                .as("the deliberate leaks that were detected")
                .contains(
                        Resource.DAEMON_HEAP_KIB,
                        Resource.DAEMON_OBJECTS,
                        Resource.DAEMON_DIRECT_KIB,
                        Resource.DAEMON_THREADS,
                        Resource.DAEMON_DESCRIPTORS,
                        Resource.METRIC_SERIES,
                        Resource.STATE_KEYS,
                        Resource.METADATA_CONFIGS,
                        Resource.DATA_FILES,
                        Resource.DATA_KIB);
        if (LENGTH.compareTo(FULL_LENGTH) >= 0) {
            assertThat(topics).isGreaterThan(1_000);
            assertThat(ratio).as("last failover / first failover").isLessThanOrEqualTo(1.5);
        }
    }

    private static List<Resource> grown(List<Sample> samples) {
        int late = Math.min(EARLY_MONTHS, samples.size() - EARLY_MONTHS);
        return Resource.grown(samples.subList(0, EARLY_MONTHS), samples.subList(samples.size() - late, samples.size()));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startedNs);
    }

    /** Runs mirrorctl on the cluster that the first word names, and returns the milliseconds that it took. */
    private long run(String line) {
        Duration before = elapsed();
        Console result =
                Console.in(Map.of("MIRRORCTL_CLUSTERS", clusterFile.toString()), ("--cluster " + line).split(" ", -1));
        long ms = elapsed().minus(before).toMillis();
        System.out.printf("year: at %d s, %d ms: %.70s%n", before.toSeconds(), ms, line);
        assertThat(result.exitCode())
                .as("%s%n%s%s", line, result.out(), result.err())
                .isEqualTo(ExitCode.OK);
        return ms;
    }

    private void admit() {
        west.admitMirror(user, east);
        east.admitMirror(user, west);
    }

    private void playMonth(int month) throws IOException, InterruptedException {
        String formerUser = user;
        if (month % MONTHS_PER_ROTATION == EARLY_MONTHS) {
            user = "mirror-" + month;
            admit();
        }
        String report = "report-" + month;
        ShortLivedTopics.commit(west, report, SteadyLoad.TOPIC, 1);
        ShortLivedTopics.commit(west, GROUP, SteadyLoad.TOPIC, month);
        ShortLivedTopics.awaitOffset(east, report, SteadyLoad.TOPIC, 1);
        answer(west.admin().deleteConsumerGroups(List.of(report)).all());
        ShortLivedTopics switched = ShortLivedTopics.create(west, east, List.of("month-" + month, "reused"));
        topics += switched.ids().size();
        if (month % 2 == 1) {
            // Before most topics exist: each partition of a reversal costs TLS handshakes, which are slow without the
            // optimizing compiler.
            run("east switchover west --yes --timeout 3m");
            load.startOn(east);
            run("west switchover east --yes --timeout 3m");
            load.startOn(west);
        }
        // A slow machine plays fewer months, but not fewer topics.
        int due = (int) elapsed().plus(MONTH).toMinutes() * TOPICS_PER_MINUTE - topics;
        ShortLivedTopics shortLived = switched.and(createTopics(Math.max(TOPICS_PER_MONTH, due)));
        run("east verify west");
        if (!drillsMs.isEmpty()) {
            run("east salvage prune west --older-than 1s");
        }
        if (!formerUser.equals(user)) {
            west.revoke(formerUser);
            east.revoke(formerUser);
        }
        retire(shortLived);
        stayQuiet();
        westSamples.add(Sample.take(west, Integer.toString(month)));
        eastSamples.add(Sample.take(east, Integer.toString(month)));
        load.startOn(west);
        drill();
    }

    private ShortLivedTopics createTopics(int count) {
        topics += count;
        return ShortLivedTopics.create(
                west,
                east,
                IntStream.range(topics - count, topics)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    private void retire(ShortLivedTopics shortLived) {
        shortLived.deleteOn(west);
        run("east stop west --yes --topics " + String.join(",", shortLived.ids().keySet()));
        shortLived.deleteOn(east);
        shortLived.awaitForgottenBy(east);
        shortLived.awaitForgottenBy(west);
    }

    /** Lasts until Kafka has expired the transactional id of the standby's state writer, as it does after a quiet week. */
    private void stayQuiet() {
        load.close();
        String writer = "kmirrord-__mirror_state-" + east.broker().id();
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(answer(east.admin().listTransactions().all()))
                                .extracting(TransactionListing::transactionalId)
                                .doesNotContain(writer));
    }

    private void drill() {
        drillsMs.add(run("east failover west --drill --yes"));
        Records.write(east.cluster(), SteadyLoad.TOPIC, SteadyLoad.PARTITIONS, 6);
        run("east end-drill west --yes");
    }

    /** The control: the daemon leaks, and a month's topics are sampled as if they had been deleted. */
    private Sample sampleWithLeaks() throws IOException, InterruptedException {
        Path trigger = Files.createFile(east.dataDir().resolveSibling(LeakingDaemon.TRIGGER));
        ShortLivedTopics shortLived = createTopics(LEAKED_TOPICS);
        await("the leak").atMost(SOON).until(() -> Files.notExists(trigger));
        Sample sample = Sample.take(east, "leak");
        retire(shortLived);
        return sample;
    }

    /** Returns the milliseconds that the failover took. */
    private long disaster() {
        long offset = drillsMs.size() + 1L;
        ShortLivedTopics.commit(west, GROUP, SteadyLoad.TOPIC, offset);
        ShortLivedTopics.awaitOffset(east, GROUP, SteadyLoad.TOPIC, offset);
        load.awaitProgress();
        long killedNs = System.nanoTime();
        west.broker().kill();
        west.daemon().kill();
        load.close();

        long ms = run("east failover west --yes");

        List<SteadyLoad.Write> lost = load.lost(east);
        System.out.printf("year: the disaster lost %d of %d acknowledged records%n", lost.size(), load.acknowledged());
        assertThat(lost)
                .as("only the last %s may be lost", MOST_LOSS)
                .allMatch(write -> killedNs - write.acknowledgedNs() < MOST_LOSS.toNanos());
        ShortLivedTopics.awaitOffset(east, GROUP, SteadyLoad.TOPIC, offset);
        load.startOn(east);
        return ms;
    }
}
