// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.jspecify.annotations.Nullable;

/** A destination that lasts for many rounds, and a new source for each round. Not thread-safe. */
final class Testbed implements AutoCloseable {
    /** Mirrors and folders need names that are unique in a test class. */
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private static final String TRANSACTION_VERSION = "transaction.version";
    /** See {@link Scenario#hasShortWindow}. */
    static final Duration SHORT_WINDOW = Duration.ofMillis(Long.getLong("consistent.cleaner.window.ms", 8_000));

    private final Clusters clusters;
    private @Nullable Site destination;
    private @Nullable KafkaCluster nextSource;
    private @Nullable SourceLinks links;

    Testbed(Clusters clusters) {
        this.clusters = clusters;
    }

    Path dir() {
        return clusters.dir();
    }

    static int nextNumber() {
        return NUMBERS.incrementAndGet();
    }

    /** Returns the links of the last mirror. */
    SourceLinks links() {
        return Objects.requireNonNull(links);
    }

    /** Makes brokers apply their retention within a second instead of five minutes. */
    static KafkaClusterBuilder expiringSoon(KafkaClusterBuilder builder) {
        return builder.property("log.retention.check.interval.ms", "1000")
                .property("log.initial.task.delay.ms", "1000");
    }

    private static KafkaClusterBuilder small(KafkaClusterBuilder builder) {
        return builder.property("offsets.topic.num.partitions", "2")
                .property("transaction.state.log.num.partitions", "2")
                .property("log.cleaner.backoff.ms", "500");
    }

    /** A new source avoids the log recovery of a killed one, and the wait for its old registration to expire. */
    KafkaCluster startSource() {
        return startSource(1);
    }

    private KafkaCluster startSource(int brokers) {
        return clusters.start(
                "source-" + nextNumber(),
                small(
                        brokers == 1
                                ? KafkaCluster.builder().brokers(1)
                                : Sites.source().property("default.replication.factor", "2")));
    }

    /** Runs a task while the source of the next round starts. */
    <T> T whileNextSourceStarts(Scenario next, Supplier<T> task) {
        return clusters.both(task, () -> nextSource = startSource(next.sourceBrokers()), (result, source) -> result);
    }

    /** Defines a mirror of a new source, without topics. The caller closes the source, but not the fixture. */
    MirrorFixture newMirror(Scenario scenario, Mode mode) {
        KafkaCluster ready = nextSource;
        Optional.ofNullable(links).ifPresent(SourceLinks::close);
        nextSource = null;
        return clusters.both(
                () -> withTransactionVersion(
                        ready != null ? ready : startSource(scenario.sourceBrokers()), scenario.transactionVersion()),
                () -> destination(scenario.replicas()),
                (source, site) -> {
                    Names names = new Names("round" + NUMBERS.incrementAndGet());
                    Map<String, String> settings = new HashMap<>(Map.of("groups.include", names.pattern()));
                    settings.put(
                            "consistent.failover",
                            mode == Mode.DEFAULT ? MirrorFixture.UNSET : Boolean.toString(mode == Mode.CONSISTENT));
                    if (mode != Mode.PLAIN && scenario.hasShortWindow()) {
                        settings.put("consistent.failover.window.ms", Long.toString(SHORT_WINDOW.toMillis()));
                    }
                    if (scenario.roundTripMs() > 0
                            || scenario.has(Scenario.Event.SLOW_LINK)
                            || scenario.has(Scenario.Event.CUT_LINK)) {
                        links = clusters.manage(SourceLinks.open(source, Duration.ofMillis(scenario.roundTripMs())));
                        settings.putAll(links.settings());
                    }
                    return MirrorFixture.between(clusters, names.mirror(), source, site, settings);
                });
    }

    private Site destination(int replicas) {
        if (destination != null && destination.cluster().brokers().size() != replicas) {
            discardDestination();
        }
        if (destination == null) {
            destination = clusters.manage(Site.start(
                    clusters,
                    "destination-" + NUMBERS.incrementAndGet(),
                    expiringSoon(small(KafkaCluster.builder().brokers(replicas)))));
        }
        return destination;
    }

    private static KafkaCluster withTransactionVersion(KafkaCluster source, int version) {
        if (version == 1) {
            try (Admin admin = source.admin()) {
                FeatureUpdate one = new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
                answer(admin.updateFeatures(Map.of(TRANSACTION_VERSION, one), new UpdateFeaturesOptions())
                        .all());
                Await.until("the broker reports transaction version 1", () -> {
                    var feature = answer(admin.describeFeatures().featureMetadata())
                            .finalizedFeatures()
                            .get(TRANSACTION_VERSION);
                    return feature != null && feature.maxVersionLevel() == 1;
                });
            }
        }
        return source;
    }

    /** Starts the topics of a mirror once they exist on the source, and waits until all their partitions are mirroring. */
    static void startMirroring(MirrorFixture fixture, List<String> topics) {
        Await.until(
                "the source has " + topics,
                () -> answer(fixture.sourceOffsets().admin().listTopics().names())
                        .containsAll(topics));
        fixture.startTopics(topics);
        topics.forEach(topic -> fixture.mirrors()
                .awaitState(fixture.mirror(), topic, Names.PARTITIONS, StateName.MIRRORING, Await.TIMEOUT));
    }

    /** Waits until {@code plan failover} succeeds. */
    static void awaitRecoveryPoint(MirrorFixture fixture, Mode mode) {
        if (!Poll.until(Await.TIMEOUT, () -> mode.hasRecoveryPoint(fixture))) {
            throw new AssertionError("No recovery point: " + mode.plan(fixture).message());
        }
    }

    /** Kills the destination and keeps its files; the next round starts another. */
    void discardDestination() {
        if (destination != null) {
            destination.close();
            destination = null;
        }
    }

    @Override
    public void close() {
        discardDestination();
        if (nextSource != null) {
            nextSource.close();
        }
    }
}
