// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Mirror topics that start at a later offset than the source. The source keeps the earlier records, whichever direction the topic is
 * mirrored in later.
 */
@Tag("failback")
final class LaterStartIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int OLD = 100;
    private static final int NEW = 20;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Pair.Way forth;
    private static Pair.Way back;

    /** The former source would immediately follow the log start offset of its mirror topic, if it mistook that for a deletion. */
    @BeforeAll
    static void start() {
        Pair pair = Pair.start(CLUSTERS, KafkaCluster::builder, Map.of("source.shrink.delay.ms", "0"));
        forth = pair.forth();
        back = pair.back();
    }

    /** Waits until a mirror partition has its source's end offset, and requires that it starts at the given offset. */
    private static void awaitCopy(Pair.Way way, TopicPartition partition, long start) {
        long end = way.fixture().sourceOffsets().require(partition).highWatermark();
        Offsets copied = new Offsets(start, end, end);
        assertThat(Poll.until(SOON, () -> offsets(way, partition).highWatermark() >= end))
                .as("%s", offsets(way, partition))
                .isTrue();
        assertThat(offsets(way, partition)).isEqualTo(copied);
    }

    private static Offsets offsets(Pair.Way way, TopicPartition partition) {
        return way.fixture().destinationOffsets().require(partition);
    }

    private static void start(String topic, String from) {
        Console run = Console.at(
                forth.destination().cluster(), "start", forth.fixture().mirror(), "--topics", topic, "--from", from);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }

    @Test
    void aFailbackKeepsTheHistoryThatTheMirrorTopicNeverHad() throws Exception {
        TopicPartition partition = new TopicPartition("orders", 0);
        Records.create(forth.source(), "orders", 1, 1);
        Records.write(forth.source(), partition, OLD, "old");
        start("orders", "latest");
        Records.write(forth.source(), partition, NEW, "new");
        awaitCopy(forth, partition, OLD);

        forth.stop("orders", 1);
        Records.write(back.source(), partition, NEW, "written after the failover");
        back.fixture().startTopics(List.of("orders"));
        awaitCopy(back, partition, 0);
        Records.write(back.source(), partition, NEW, "written after the failback");
        awaitCopy(back, partition, 0);

        // After a drill, the next generation keeps the history too.
        back.stop("orders", 1);
        back.fixture().startTopics(List.of("orders"));
        Records.write(back.source(), partition, NEW, "written after the drill");
        awaitCopy(back, partition, 0);

        // Records that are deleted on the new source are deleted on the destination too, together with all older
        // records.
        try (var admin = back.source().admin()) {
            new TopicChanges(admin).deleteBefore(partition, OLD + 5);
        }
        assertThat(Poll.until(SOON, () -> offsets(back, partition).logStart() == OLD + 5))
                .as("%s", offsets(back, partition))
                .isTrue();
        new Equality(back.fixture()).require(List.of("orders"));
    }

    @Test
    void aMirrorTopicStartsAtTheFirstRecordOfATimestamp() throws Exception {
        TopicPartition partition = new TopicPartition("payments", 0);
        Records.create(forth.source(), "payments", 1, 1);
        Records.write(forth.source(), partition, OLD, "old");
        Instant time = Instant.now();
        assertThat(Poll.until(SOON, () -> Instant.now().isAfter(time.plusMillis(5))))
                .isTrue();
        Records.write(forth.source(), partition, NEW, "new");
        start("payments", time.toString());
        awaitCopy(forth, partition, OLD);

        // The next generation continues, and is not treated as a mirror topic that lost its first records.
        forth.stop("payments", 1);
        forth.fixture().startTopics(List.of("payments"));
        Records.write(forth.source(), partition, NEW, "newer");
        awaitCopy(forth, partition, OLD);
        Console explained = Console.at(forth.destination().cluster(), "explain", "payments");
        assertThat(explained.out()).doesNotContain("BEGINNING_LOST");
    }
}
