// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic that was failed over is reported while clients write to it on the source. */
final class SourceWritesTest {
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final long COPIED = 100;

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void failedOver() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of("quiet", "wrong-time", "written"), List.of());
        // All records of the others are older than the stop, or were replicated.
        stopped("quiet", new UUID(1, 1), -1);
        stopped("wrong-time", new UUID(1, 2), COPIED - 1);
        stopped("written", new UUID(1, 3), COPIED);
        site.coordinator.start();
    }

    private void stopped(String topic, UUID id, long youngFrom) {
        site.states.desired("m", topic, id, 7, 1, Desired.STOPPED);
        StateRecord state =
                RecordedStates.of("m", topic, id, 0, 7, StateName.STOPPED, new Position("source", 3, COPIED, 9, 0));
        site.topic.put(state.key(), state.value());
        site.source.admin().fake().young(new TopicPartition(topic, 0), youngFrom);
    }

    private void coordinate() {
        site.queue.post(() -> site.coordinator.led(Set.of(StatePartitions.of("m"))));
    }

    @AfterEach
    void close() {
        site.close();
    }

    private List<Skipped> reported() {
        return site.topic.ask(view -> view.syncReports("m").entrySet().stream()
                .filter(report -> report.getKey().subject().equals(SourceWrites.SUBJECT))
                .flatMap(report -> report.getValue().skipped().stream())
                .toList());
    }

    private void awaitQuiet(String why) {
        assertThat(Poll.until(SOON, () -> reported().isEmpty())).as(why).isTrue();
    }

    @Test
    void writesAreReportedUntilTheSourceMirrorsTheTopicBack() {
        coordinate();
        assertThat(Poll.until(SOON, () -> !reported().isEmpty())).isTrue();
        assertThat(reported()).singleElement().satisfies(one -> {
            assertThat(one.name()).isEqualTo("written");
            assertThat(one.reason()).isEqualTo("WRITTEN_AT_SOURCE");
            assertThat(one.text()).contains("in partitions [0]");
        });
        site.source.upstream("written", new Hop("back", "here"));
        awaitQuiet("failed back");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSourceThatTakesTheTopicBackIsNotReported(boolean finished) {
        coordinate();
        assertThat(Poll.until(SOON, () -> !reported().isEmpty())).isTrue();
        site.source.position(
                finished
                        ? new SourcePosition.Known(9, COPIED + 1, 0)
                        : new SourcePosition.ReverseNotStopped("back", "STOPPING"));
        awaitQuiet("switched back");
    }

    @Test
    void theTopicOfADrillIsNotReported() {
        coordinate();
        assertThat(Poll.until(SOON, () -> !reported().isEmpty())).isTrue();
        site.topic.put(new RecordKey.Drill("m", "written"), new RecordValue.Drill(7, List.of(), 1));
        awaitQuiet("a drill");
    }

    @Test
    void aTopicThatIsStartedAgainIsNotReported() {
        coordinate();
        assertThat(Poll.until(SOON, () -> !reported().isEmpty())).isTrue();
        site.states.desired("m", "written", new UUID(1, 3), 8, 0, Desired.MIRRORING);
        awaitQuiet("started again");
    }

    /** Clients and the mirror may use the same bootstrap name, which points to this cluster after a failover. */
    @Test
    void anotherClusterAtTheSourcesAddressIsNotChecked() {
        coordinate();
        assertThat(Poll.until(SOON, () -> !reported().isEmpty())).isTrue();
        site.source.admin().clusterId("here");
        awaitQuiet("the address leads elsewhere");
    }

    @Test
    void aReusedNameIsReportedUnlessTheNewTopicIsTheDestinations() {
        UUID other = new UUID(2, 2);
        site.source.topic("written", other, 0);
        coordinate();
        assertThat(Poll.until(SOON, () -> !reported().isEmpty())).isTrue();
        assertThat(reported()).extracting(Skipped::reason).containsExactly("SOURCE_TOPIC_RECREATED");
        assertThat(site.destination.partitions("written"))
                .as("a stopped mirror starts nothing")
                .isZero();

        site.destination.topic("written", other, 1);
        awaitQuiet("failed back");
    }
}
