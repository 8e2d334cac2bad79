// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.consistent.Scenario.Event;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** One disaster: load on a new source, SIGKILL, failover, and the applications' restart on the destination. Not thread-safe. */
final class Round {
    private static final int THROTTLE_BYTES_PER_SECOND = 200_000;
    /** Less than the applications write. */
    private static final int SLOW_BYTES_PER_SECOND = 8_000;

    /** Keeps a credit below the maximum record size. */
    private static final int MAX_INFLATION = 16;

    private static final int WARM_UP_TRANSFERS = 30;
    private static final int MAX_TRANSFERS_BEFORE_KILL = 30;
    /** A failover writes at least two state records for each of the 14 partitions. */
    private static final int MAX_STATE_RECORDS_BEFORE_KILL = 24;

    private final Testbed testbed;
    private final Scenario scenario;
    private final Mode mode;
    private final MirrorFixture fixture;
    private final Names names;
    private final SplittableRandom random;
    private final StringBuilder history = new StringBuilder();
    private final long startNanos = System.nanoTime();
    private final List<String> addedTopics = new ArrayList<>();
    private Optional<TopicPartition> expiring = Optional.empty();
    private boolean daemonKilled;
    private OptionalLong disturbedNanos = OptionalLong.empty();

    private Round(Testbed testbed, Scenario scenario, Mode mode) {
        this.testbed = testbed;
        this.scenario = scenario;
        this.mode = mode;
        fixture = testbed.newMirror(scenario, mode);
        names = new Names(fixture.mirror());
        random = new SplittableRandom(scenario.seed()).split();
    }

    /**
     * Plays a round and prints its outcome. The topics and the source's files are kept if a consistent failover gave a wrong result.
     *
     * @param next the round whose source to prepare
     */
    static Outcome play(Testbed testbed, Scenario scenario, Mode mode, Optional<Scenario> next) {
        Round round = new Round(testbed, scenario, mode);
        try {
            return round.play(next);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(scenario + " did not finish\n" + round.history + round.fixture.daemonLogs(), e);
        } finally {
            round.fixture.source().close();
            round.fixture.sourceOffsets().close();
        }
    }

    private Outcome play(Optional<Scenario> next) {
        note("mirror " + names.mirror() + " of " + fixture.source().dir() + " in "
                + fixture.destination().dir());
        long disturbedMs = runUntilDisaster();
        expiring.ifPresent(partition -> Preludes.expire(fixture, partition));
        if (scenario.has(Event.LATE_OPERATOR)) {
            Await.until("the operator comes", after(Testbed.SHORT_WINDOW.multipliedBy(3)));
        }
        Map<TopicPartition, Offsets> before = destinationOffsets();
        note("source killed; destination: " + before);
        LogTimes times = LogTimes.read(fixture, before.keySet());
        Mode.Response failover = scenario.daemonKill() ? failoverWithDaemonKill() : mode.failover(fixture);
        note("failover: " + failover.message());
        Map<TopicPartition, Offsets> after = destinationOffsets();
        note("destination: " + after);
        if (failover.refused()) {
            // The default failover rewinds the other sets.
            (mode == Mode.CONSISTENT ? before : Map.<TopicPartition, Offsets>of())
                    .forEach((partition, offsets) -> assertThat(after)
                            .as("a rejected failover truncates nothing")
                            .hasEntrySatisfying(
                                    partition,
                                    now -> assertThat(now.highWatermark())
                                            .isGreaterThanOrEqualTo(offsets.highWatermark())));
            Mode.PLAIN.failover(fixture);
        }
        names.topics()
                .forEach(topic -> fixture.mirrors()
                        .awaitState(names.mirror(), topic, Names.PARTITIONS, StateName.STOPPED, Await.TIMEOUT));
        Loss loss = new Loss(times.extraLossMs(this::lmo), disturbedMs);
        Outcome outcome = next.map(one -> testbed.whileNextSourceStarts(one, () -> check(failover, loss)))
                .orElseGet(() -> check(failover, loss));
        System.out.println("ROUND " + outcome + " round="
                + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + "s");
        if (!outcome.isAcceptable() || Boolean.getBoolean("consistent.verbose")) {
            outcome.verdicts().forEach(verdict -> history.append(verdict.examples()));
            System.out.print(history);
        }
        return outcome;
    }

    private long lmo(TopicPartition partition) {
        Recorded state =
                fixture.mirrors().states(names.mirror(), partition.topic()).get(partition.partition());
        return Objects.requireNonNull(Objects.requireNonNull(state).position()).lmo();
    }

    private void disturb() {
        disturbedNanos = OptionalLong.of(disturbedNanos.orElseGet(System::nanoTime));
    }

    /** Returns {@link Loss#disturbedMs}. */
    private long runUntilDisaster() {
        try (Applications applications =
                        Applications.start(fixture.source(), names, testbed.dir(), scenario.cleaner());
                Preludes preludes = new Preludes(fixture)) {
            Testbed.startMirroring(fixture, names.topics());
            note("mirroring");
            applications.feed(random.nextLong());
            awaitMirroredOutput(applications);
            applications.awaitProgress(WARM_UP_TRANSFERS);
            requireTransactionVersion();
            note("both applications have committed");
            if (scenario.cleaner()) {
                awaitCompaction(applications, fixture.source());
                awaitCompaction(applications, fixture.destination());
                note("changelog compacted on both clusters");
            }
            Testbed.awaitRecoveryPoint(fixture, mode);
            note("plan failover succeeds");
            playEvents(preludes, applications);
            if (scenario.lag() != Scenario.Lag.NONE) {
                if (scenario.cleaner()) {
                    // The source now compacts records before they are replicated.
                    disturb();
                }
                restrictMirror();
                awaitLag(applications, Duration.ofMillis(random.nextLong(1_000, 2_500)));
                note("mirror lags");
            }
            damageLinks(applications);
            applications.awaitProgress(1 + random.nextInt(MAX_TRANSFERS_BEFORE_KILL));
            fixture.source().nodes().forEach(KafkaNode::kill);
            long nowNanos = System.nanoTime();
            return Duration.ofNanos(nowNanos - disturbedNanos.orElse(nowNanos)).toMillis();
        }
    }

    /** Does not wait for another recovery point of the applications: the disaster can follow the last event immediately. */
    private void playEvents(Preludes preludes, Applications applications) {
        List<Event> events = new ArrayList<>(scenario.events());
        Collections.shuffle(events, new Random(random.nextLong()));
        for (Event event : events) {
            note(event.toString());
            switch (event) {
                case DELETED_TOPIC -> preludes.deleteTopic();
                case FOREIGN_TRANSACTION -> {
                    preludes.holdForeignTransaction();
                    preludes.discoverTopic();
                }
                case IDLE_GROUP -> preludes.startFromLatest();
                case EXPIRED_TOPIC -> expiring = Optional.of(preludes.startShortLived());
                case MANY_GROUPS -> preludes.commitUnrelatedGroups();
                case ROLLING_RESTARTS -> {
                    disturb();
                    preludes.restartBothClusters();
                    note("both clusters have restarted");
                    applications.awaitProgress(1);
                    passPurgedRecords(applications);
                }
                case SLOW_LINK, CUT_LINK, LATE_OPERATOR -> note("follows the lag");
            }
        }
        addedTopics.addAll(preludes.topics());
    }

    /**
     * Slow restarts outlast the purge interval of Kafka Streams. The repartition topic then restarts after a gap, and the manual
     * promises no recovery point until its set has replicated that moment.
     */
    private void passPurgedRecords(Applications applications) {
        if (isPurgedAhead() || hasGap()) {
            applications.await("the repartition topic has passed its gap", () -> !isPurgedAhead());
            Testbed.awaitRecoveryPoint(fixture, mode);
            note("a recovery point follows the gap");
        }
    }

    private boolean isPurgedAhead() {
        Map<TopicPartition, Offsets> source = fixture.sourceOffsets().of(List.of(names.repartition()));
        return destinationOffsets().entrySet().stream()
                .anyMatch(replicated -> source.containsKey(replicated.getKey())
                        && source.get(replicated.getKey()).logStart()
                                > replicated.getValue().highWatermark());
    }

    private boolean hasGap() {
        return fixture.mirrors().states(names.mirror(), names.repartition()).values().stream()
                .anyMatch(state -> state.memory().gaps().count() > 0);
    }

    private void damageLinks(Applications applications) {
        if (scenario.has(Event.SLOW_LINK)) {
            testbed.links().slowDown(SLOW_BYTES_PER_SECOND);
        }
        if (scenario.has(Event.CUT_LINK)) {
            testbed.links().cutLast();
        }
        if (scenario.has(Event.SLOW_LINK) || scenario.has(Event.CUT_LINK)) {
            disturb();
            note("links damaged");
            applications.await("two windows have passed", after(Testbed.SHORT_WINDOW.multipliedBy(2)));
        }
    }

    private static BooleanSupplier after(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        return () -> System.nanoTime() - end >= 0;
    }

    /** Otherwise a correct recovery point could precede all output, and the round would prove nothing. */
    private void awaitMirroredOutput(Applications applications) {
        for (String topic : List.of(names.counts(), names.ledger())) {
            applications.await(
                    "a transaction in " + topic + " has ended on the destination",
                    () -> fixture.destinationOffsets().of(List.of(topic)).values().stream()
                            .anyMatch(offsets -> offsets.lastStable() > 0));
        }
    }

    /** Only version 2 raises the producer epoch with every transaction. */
    private void requireTransactionVersion() {
        String id = names.teller(0);
        int epoch = answer(fixture.sourceOffsets()
                        .admin()
                        .describeTransactions(List.of(id))
                        .description(id))
                .producerEpoch();
        assertThat(epoch > 1 ? 2 : 1)
                .as("transaction version at producer epoch %d", epoch)
                .isEqualTo(scenario.transactionVersion());
    }

    /** A missing record on the destination may never have been replicated, so each broker's cleaner checkpoint is checked too. */
    private void awaitCompaction(Applications applications, KafkaCluster cluster) {
        applications.await(
                "every cleaner of " + cluster + " has processed the changelog",
                () -> cluster.brokers().stream().allMatch(this::hasCleanedChangelog));
        applications.await("the first count of a key is gone from the changelog of " + cluster, () -> {
            Map<String, String> first = new HashMap<>();
            Committed.records(cluster, names.changelog())
                    .forEach(record -> first.putIfAbsent(record.key(), record.value()));
            return first.values().stream().anyMatch(count -> !count.startsWith("1 "));
        });
    }

    private boolean hasCleanedChangelog(KafkaNode broker) {
        Path checkpoint = broker.logDirs().get(0).resolve("cleaner-offset-checkpoint");
        try {
            return Files.readAllLines(checkpoint).stream()
                    .anyMatch(line -> line.startsWith(names.changelog() + " ") && !line.endsWith(" 0"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restrictMirror() {
        if (scenario.lag() == Scenario.Lag.PAUSED) {
            mirrorctl("pause", names.mirror(), "--topics", names.credits() + "," + names.changelog());
            return;
        }
        // The limit applies to the whole mirror, but the partitions with the least lag are served first.
        mirrorctl("config", names.mirror(), "--set", "fetch.bytes.per.second=" + THROTTLE_BYTES_PER_SECOND);
    }

    /** On a busy machine the producers are too slow to exceed the limit, so their records grow until the mirror lags. */
    private void inflate(Applications applications, Duration waited) {
        int factor = (int) Math.min(MAX_INFLATION, 1 + waited.toSeconds() / 2);
        if (scenario.lag() == Scenario.Lag.THROTTLED_EVENTS) {
            applications.counting().inflateEvents(factor);
        } else if (scenario.lag() == Scenario.Lag.THROTTLED_CREDITS) {
            applications.bank().inflateCredits(factor);
        }
    }

    /** Waits until the destination lacks a record of the slow topic that the source had at least {@code lag} ago. */
    private void awaitLag(Applications applications, Duration lag) {
        String topic = scenario.lag() == Scenario.Lag.THROTTLED_EVENTS ? names.events() : names.credits();
        TopicPartition partition = new TopicPartition(topic, 0);
        NavigableMap<Long, Long> sourceEnds = new TreeMap<>();
        applications.await(partition + " lags by " + lag, () -> {
            long end = fixture.sourceOffsets().require(partition).highWatermark();
            long now = System.nanoTime();
            sourceEnds.put(now, end);
            inflate(applications, Duration.ofNanos(now - sourceEnds.firstKey()));
            Map.Entry<Long, Long> earlier = sourceEnds.floorEntry(now - lag.toNanos());
            return earlier != null
                    && fixture.destinationOffsets().require(partition).highWatermark() < earlier.getValue();
        });
    }

    /** Every step of a failover is recorded in the state topic, so its growth places the kill at a random step. */
    private Mode.Response failoverWithDaemonKill() {
        DaemonProcess daemon = fixture.daemons().beside(1 + random.nextInt(scenario.replicas()));
        int records = 1 + random.nextInt(MAX_STATE_RECORDS_BEFORE_KILL);
        long target = stateRecords() + records;
        CompletableFuture<Mode.Response> command = CompletableFuture.supplyAsync(
                () -> mode.failover(fixture), task -> new Thread(task, "failover").start());
        Await.until("the failover makes progress", () -> command.isDone() || stateRecords() >= target);
        if (!command.isDone()) {
            daemon.kill();
            daemonKilled = !command.isDone();
            note(daemon.name() + " killed after at least " + records + " state records");
            daemon.start();
        }
        Mode.Response response = command.join();
        // A restarted coordinator has forgotten the figure that it offered, and prints a new one if records have
        // arrived since.
        return daemonKilled && response.refused() && response.confirmed() ? mode.failover(fixture) : response;
    }

    private long stateRecords() {
        return fixture.destinationOffsets().of(List.of("__mirror_state")).values().stream()
                .mapToLong(Offsets::highWatermark)
                .sum();
    }

    /** A partition reports no offsets while its leader epoch changes. */
    private Map<TopicPartition, Offsets> destinationOffsets() {
        int partitions = names.topics().size() * Names.PARTITIONS;
        return Poll.some(
                        Await.TIMEOUT,
                        () -> Optional.of(fixture.destinationOffsets().of(names.topics()))
                                .filter(offsets -> offsets.size() == partitions))
                .orElseThrow(() -> new AssertionError("A destination partition reports no offsets"));
    }

    private Outcome check(Mode.Response failover, Loss loss) {
        List<Verdict> verdicts = List.of();
        Admin admin = fixture.destinationOffsets().admin();
        if (!failover.refused()) {
            for (String group : List.of(names.streamsApplication(), names.bookkeeper())) {
                note("offsets of " + group + ": "
                        + answer(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
            }
            verdicts = Applications.restartAndCheck(
                    fixture.destination(), fixture.destinationOffsets(), names, testbed.dir(), random.nextLong());
            note("checked");
        }
        Outcome outcome = new Outcome(scenario, failover, daemonKilled, verdicts, loss);
        if (outcome.isAcceptable() || mode == Mode.PLAIN) {
            mirrorctl("delete", names.mirror(), "--yes");
            answer(admin.deleteTopics(Stream.concat(names.topics().stream(), addedTopics.stream())
                            .toList())
                    .all());
            fixture.source().deleteFiles();
        }
        return outcome;
    }

    private void mirrorctl(String... arguments) {
        Console console = Console.at(fixture.destination(), arguments);
        assertThat(console.exitCode()).as("%s: %s", List.of(arguments), console).isZero();
    }

    private void note(String event) {
        history.append("  ")
                .append(Instant.now().truncatedTo(ChronoUnit.MILLIS))
                .append(' ')
                .append(event)
                .append('\n');
    }
}
