// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import static io.kmirrord.it.crash.CrashPlan.after;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A daemon crashes when the first partition of a topic has passed a step that its partitions share, so the others have made the write
 * without knowing it. {@link CrashPointsIT} has one partition per topic.
 */
@Tag("crash")
final class SharedStepsIT {
    private static final int PARTITIONS = 9;
    private static final int MIRRORED = 20;
    private static final int ROUNDS = 4;
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final List<String> OF_A_STOP = List.of(
            after("STOPPING/REMOVING_FETCHER PutFence"),
            after("STOPPING/RAISING_EPOCH RaiseEpoch"),
            after("STOPPING/REMOVING_FETCHER PersistState"),
            after("STOPPING/MARKING PutMark"),
            after("STOPPING/OPENING PersistState"),
            after("STOPPING/OPENING OpenPartition"));
    private static final List<String> OF_A_START = List.of(
            after("PREPARING/CheckingSource PersistState"),
            after("PREPARING/Fencing PutFence"),
            after("PREPARING/RaisingEpoch PersistState"),
            after("PREPARING/RaisingEpoch RaiseEpoch"),
            after("PREPARING/Salvaging Salvage"),
            after("PREPARING/Cutting PersistState"),
            after("PREPARING/Cutting PutFence"),
            after("PREPARING/Cutting Truncate"),
            after("MIRRORING PersistState"),
            after("MIRRORING PutFence"));

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final CrashSite site = CrashSite.start(CLUSTERS);
    private final MirrorFixture fixture = site.fixture();

    @Test
    void aCrashInASharedStepChangesTheResultOfNoPartition() {
        List<String> stops = OF_A_STOP;
        List<String> starts = OF_A_START;
        for (int round = 0; !stops.isEmpty() || !starts.isEmpty(); round++) {
            assertThat(round).as("never reached: %s %s", stops, starts).isLessThan(ROUNDS);
            List<String> topics = mirrored("shared-" + round + "-", Math.max(stops.size(), starts.size()));
            stops = stop(topics, stops);
            starts = startOverLocalWrites(topics, starts);
        }
    }

    private List<String> mirrored(String prefix, int count) {
        List<String> topics =
                IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
        for (String topic : topics) {
            Records.create(fixture.source(), topic, PARTITIONS, 2);
            Records.write(fixture.source(), topic, PARTITIONS, MIRRORED);
        }
        fixture.startTopics(topics);
        await(topics, StateName.MIRRORING);
        fixture.awaitMirrored(topics);
        return topics;
    }

    /** Returns the points that were missed. */
    private List<String> stop(List<String> topics, List<String> points) {
        Map<String, String> orders = orders(topics, points);
        site.order(orders);
        site.request(topics, Desired.STOPPED);
        site.awaitCrashes(orders, StateName.STOPPED);
        await(topics, StateName.STOPPED);
        for (TopicPartition partition : partitions(topics)) {
            assertThat(fixture.destinationOffsets().require(partition))
                    .as("%s is marked once", partition)
                    .isEqualTo(new Offsets(0, MIRRORED + 1, MIRRORED + 1));
        }
        return site.missed();
    }

    /** Returns the points that were missed. */
    private List<String> startOverLocalWrites(List<String> topics, List<String> points) {
        for (String topic : topics) {
            Records.write(fixture.destination(), topic, PARTITIONS, 5);
            Records.write(fixture.source(), topic, PARTITIONS, 10);
        }
        partitions(topics).forEach(site.saved()::remember);
        Map<String, String> orders = orders(topics, points);
        site.order(orders);
        fixture.startTopics(topics, false);
        site.awaitCrashes(orders, StateName.MIRRORING);
        await(topics, StateName.MIRRORING);
        topics.forEach(topic -> Records.write(fixture.source(), topic, PARTITIONS, 10));
        new Equality(fixture).require(topics);
        partitions(topics).forEach(partition -> site.saved().require(partition, MIRRORED));
        return site.missed();
    }

    private static Map<String, String> orders(List<String> topics, List<String> points) {
        Map<String, String> orders = new LinkedHashMap<>();
        points.forEach(point -> orders.put(topics.get(orders.size()), point));
        return orders;
    }

    private void await(Collection<String> topics, StateName state) {
        topics.forEach(topic -> fixture.mirrors().awaitState(fixture.mirror(), topic, PARTITIONS, state, SOON));
    }

    private static List<TopicPartition> partitions(List<String> topics) {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
    }
}
