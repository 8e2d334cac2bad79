// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static io.kmirrord.it.rpo.LinkedSites.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One seed of {@link RpoDisasterIT}, with its own mirror and link. It has three topics: with limit 0, with a time limit, and, to test the
 * ledger, without a limit. Its steps run one after the other, on any thread.
 */
final class DisasterRound implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DisasterRound.class);
    private static final int PARTITIONS = 2;
    private static final int PER_SECOND = 2;

    private enum Fault {
        SOURCE_LEADER,
        DESTINATION_LEADER,
        DAEMON,
        LINK
    }

    private enum Ending {
        KILL,
        /** With an election, which must not restart the limit. */
        OUTAGE_THEN_KILL,
        /** The producers continue on the old source. */
        FAILOVER_THEN_KILL,
        /** The source restarts during an outage, and accepts writes for the rest of a long limit. */
        RESTART_THEN_FAILOVER
    }

    private final String mirror;
    private final LinkedSites pair;
    private final SplittableRandom random;
    private final Ending ending;
    private final int limitSeconds;
    private final int releaseSeconds;
    private final List<String> topics;
    private final WriteLedger zero;
    private final WriteLedger timed;
    private final WriteLedger unlimited;
    private JsonNode details = MissingNode.getInstance();
    private long failoverNs;
    private boolean inherited;
    private long electedNs = Long.MAX_VALUE;

    DisasterRound(Clusters clusters, TwoSites sites, long seed) {
        mirror = "seed" + seed;
        pair = LinkedSites.link(clusters, sites, mirror);
        random = new SplittableRandom(seed);
        ending = Ending.values()[Math.floorMod(seed, Ending.values().length)];
        limitSeconds =
                ending == Ending.RESTART_THEN_FAILOVER ? 90 : List.of(5, 20).get(random.nextInt(2));
        releaseSeconds = List.of(0, 0, 10, 60).get(random.nextInt(4));
        topics = List.of(mirror + "-zero", mirror + "-timed", mirror + "-unlimited");
        topics.forEach(topic -> Records.create(
                pair.west(),
                new NewTopic(topic, topic.endsWith("unlimited") ? 1 : PARTITIONS, (short) 2)
                        .configs(Map.of("min.insync.replicas", "2"))));
        zero = new WriteLedger(
                pair.west(), topics.get(0), PARTITIONS, random.nextInt(3) == 0 ? "1" : "all", PER_SECOND);
        timed = new WriteLedger(pair.west(), topics.get(1), PARTITIONS, "all", PER_SECOND);
        unlimited = new WriteLedger(pair.west(), topics.get(2), 1, "all", PER_SECOND);
    }

    void setLimits() {
        pair.on(
                "east",
                "create " + mirror + " --source " + mirror + " --set replication.factor="
                        + pair.sites().cluster("east").brokers().size() + " --topics " + String.join(",", topics));
        pair.on("east", "start " + mirror + " --timeout 3m");
        String set = "rpo set " + mirror + " --peer west --yes --timeout 3m"
                + (releaseSeconds > 0 ? " --release-after " + releaseSeconds + "s" : "");
        pair.on("east", set + " --topics " + topics.get(0) + " --max 0");
        pair.on("east", set + " --topics " + topics.get(1) + " --max " + limitSeconds + "s");
        zero.awaitProgress();
        timed.awaitProgress();
    }

    void injectFaults() {
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, new Random(random.nextLong()));
        faults.forEach(this::inject);
    }

    void beforeTheKill() {
        if (random.nextInt(4) > 0) {
            zero.awaitProgress();
            timed.awaitProgress();
        }
        if (ending == Ending.OUTAGE_THEN_KILL) {
            pair.cut();
            unlimited.offer(random.nextInt(1, 5));
            moveLeaders("west", List.of(0, 1));
            electedNs = System.nanoTime();
            outlastTheLimit();
        } else if (ending == Ending.FAILOVER_THEN_KILL) {
            failOver();
            outlastTheLimit();
        }
    }

    void atTheKill() {
        if (ending == Ending.RESTART_THEN_FAILOVER) {
            pair.cut();
            // Lost records on both sides of the restart show whether the new leader counts from the earlier ones.
            unlimited.offer(2);
        }
    }

    void afterTheKill() {
        if (ending == Ending.RESTART_THEN_FAILOVER) {
            electedNs = System.nanoTime();
        } else if (ending != Ending.FAILOVER_THEN_KILL) {
            failOver();
        }
    }

    void afterTheRestart() {
        // The producers stay, so a limit that the restart has renewed shows as a wider loss.
        unlimited.awaitProgress();
        if (releaseSeconds == 0) {
            topics.subList(0, 2).forEach(topic -> pair.awaitWrite("west", topic, CLOSED));
        }
        if (ending == Ending.RESTART_THEN_FAILOVER) {

            failOver();
        }
        KafkaCluster east = pair.sites().cluster("east");
        List<WriteLedger.Write> lostAtZero = covered(zero.lost(east));
        List<WriteLedger.Write> lost = covered(timed.lost(east));
        Duration control = WriteLedger.widest(unlimited.lost(east));
        LOG.warn(
                "RPO, {}, {}, release after {} s: lost {} of {} at limit 0 (stated: {}), {} at {} s (stated: {}; {} records of new leaders), {} without a limit",
                mirror,
                ending,
                releaseSeconds,
                lostAtZero.size(),
                zero.acknowledged(),
                isStated(0, 0),
                WriteLedger.widest(lost),
                limitSeconds,
                isStated(1, limitSeconds),
                lost.stream().filter(one -> one.sentNs() > electedNs).count(),
                control);
        inherited = releaseSeconds == 0 && lost.stream().anyMatch(one -> one.sentNs() > electedNs);
        if (isStated(0, 0)) {
            assertThat(lostAtZero).as(mirror).isEmpty();
        }
        if (isStated(1, limitSeconds)) {
            assertThat(WriteLedger.widest(lost)).as(mirror).isLessThanOrEqualTo(Duration.ofSeconds(limitSeconds));
        }
        if (releaseSeconds == 0) {
            assertThat(isStated(0, 0) && isStated(1, limitSeconds))
                    .as("%s: %s", mirror, details)
                    .isTrue();
        }
        if (ending == Ending.OUTAGE_THEN_KILL || ending == Ending.FAILOVER_THEN_KILL) {
            assertThat(control).as(mirror).isGreaterThan(Duration.ofSeconds(limitSeconds));
        }
    }

    /** Returns whether a new leader accepted writes without a confirmation. */
    boolean hasInherited() {
        return inherited;
    }

    boolean hasBoundUntilRelease() {
        return releaseSeconds > 0 && isStated(1, limitSeconds);
    }

    void remove() {
        close();
        pair.on("east", "delete " + mirror + " --yes");
        // The release does not need the mirror to exist.
        pair.on("west", "rpo release " + mirror + " --force --yes --timeout 3m");
        List.of("west", "east")
                .forEach(cluster ->
                        AdminAnswers.answer(admin(cluster).deleteTopics(topics).all()));
    }

    /** Under an automatic release, a bound ends with the failover. */
    private List<WriteLedger.Write> covered(List<WriteLedger.Write> lost) {
        return lost.stream()
                .filter(one -> releaseSeconds == 0 || one.acknowledgedNs() < failoverNs)
                .toList();
    }

    private boolean isStated(int topic, int seconds) {
        return details.properties().stream()
                .anyMatch(one -> one.getKey().startsWith(RpoEffects.key(seconds * 1_000L))
                        && one.getValue().asText().equals(topics.get(topic)));
    }

    private void failOver() {
        failoverNs = System.nanoTime();
        // A restarted source responds before its daemons do, and the command then asks to be repeated.
        await("a failover that can judge the bound", () -> {
            Console run = pair.sites().run("--cluster east failover " + mirror + " --yes --timeout 3m -o json");
            details = LinkedSites.json(run, mirror).path("details");
            return !run.err().contains("repeat the command for the bound");
        });
    }

    private void outlastTheLimit() {
        unlimited.awaitProgress();
        unlimited.offer(limitSeconds + 1);
        unlimited.awaitProgress();
    }

    private void inject(Fault fault) {
        switch (fault) {
            case SOURCE_LEADER -> moveLeaders("west", List.of(random.nextInt(PARTITIONS)));
            case DESTINATION_LEADER -> moveLeaders("east", List.of(random.nextInt(PARTITIONS)));
            case DAEMON -> {
                Daemons daemons = pair.sites()
                        .site(random.nextInt(4) == 0 ? "west" : "east")
                        .daemons();
                DaemonProcess daemon =
                        daemons.beside(1 + random.nextInt(daemons.byNode().size()));
                // It affects the other seeds too, so not every seed needs one.
                if (random.nextInt(3) == 0) {
                    synchronized (daemon) {
                        daemon.kill();
                        daemon.start();
                    }
                }
            }
            case LINK -> {
                pair.cut();
                unlimited.offer(random.nextInt(1, releaseSeconds == 10 ? 22 : 8));
                pair.heal();
            }
        }
        unlimited.offer(random.nextInt(3));
    }

    private void moveLeaders(String cluster, List<Integer> partitions) {
        if (pair.sites().cluster(cluster).brokers().size() == 1) {
            return;
        }
        new Leaders(admin(cluster))
                .moveOn(topics.stream()
                        .limit(2)
                        .flatMap(topic -> partitions.stream().map(number -> new TopicPartition(topic, number)))
                        .collect(Collectors.toSet()));
    }

    private Admin admin(String cluster) {
        return pair.sites().site(cluster).offsets().admin();
    }

    @Override
    public void close() {
        List.of(zero, timed, unlimited).forEach(WriteLedger::close);
    }
}
