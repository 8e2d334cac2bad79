// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.configs.DriftWatch;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a mirror partition that lost its oldest records is reported by name, unless retention deleted them. */
final class LostBeginningsTest {
    private static final UUID A = new UUID(1, 1);
    private static final TopicPartition LOST = new TopicPartition("a", 0);
    private static final TopicPartition EXPIRED = new TopicPartition("a", 1);

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void mirrored() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of("a"), List.of());
        site.source.topic("a", A, 3, 3);
        site.destination.topic("a", A, 2);
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        for (TopicPartition partition : List.of(LOST, EXPIRED)) {
            site.states.state("m", "a", A, partition.partition(), 7, StateName.MIRRORING);
            site.source.admin().fake().log(partition, 10, 100);
            site.groups.log(partition, 50, 100);
        }
        site.source.admin().fake().young(LOST, 20);
        site.source.admin().fake().young(EXPIRED, 60);
        site.coordinator.start();
        site.queue.post(() -> site.coordinator.led(Set.of(StatePartitions.of("m"))));
    }

    @AfterEach
    void close() {
        site.close();
    }

    private List<Skipped> reported() {
        return reported("BEGINNING_LOST");
    }

    private List<Skipped> reported(String reason) {
        return site.topic.ask(view -> view.syncReports("m").entrySet().stream()
                .filter(report -> report.getKey().subject().equals(LostBeginnings.SUBJECT))
                .flatMap(report -> report.getValue().skipped().stream())
                .filter(one -> one.reason().equals(reason))
                .toList());
    }

    @Test
    void aLostLogStartIsReportedWithTheCommandToReplicateFromScratch() {
        assertThat(Poll.until(Duration.ofSeconds(10), () -> !reported().isEmpty()))
                .isTrue();
        assertThat(reported()).singleElement().satisfies(one -> {
            assertThat(one.name()).isEqualTo("a-0");
            assertThat(one.reason()).isEqualTo("BEGINNING_LOST");
            assertThat(one.text())
                    .contains(
                            "starts at offset 50 on the destination",
                            "records from offset 20",
                            "and then run `mirrorctl start m --topics a`");
        });
        site.groups.log(LOST, 10, 100);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> reported().isEmpty()))
                .as("replicated again from scratch")
                .isTrue();
    }

    @Test
    void recordsThatAreDueForDeletionOnTheSourceAreNotCounted() {
        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> !reported("OLDER_ON_SOURCE").isEmpty()))
                .isTrue();
        assertThat(reported("OLDER_ON_SOURCE")).singleElement().satisfies(one -> {
            assertThat(one.name()).isEqualTo("a");
            assertThat(one.text()).contains(" 30 ");
        });
    }

    @Test
    void historyThatTheDestinationsDefaultDeletedIsAFindingUntilTheOperatorChoosesThatRetention() {
        site.states.configure("m", "source", Map.of("configs.sync.interval.ms", "100"), List.of("a"));
        site.source.admin().fakeConfigs().inherit("retention.ms", "-1");
        site.configs.inherit("retention.bytes", "1000");
        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> !reported("HISTORY_DELETED").isEmpty()))
                .isTrue();
        assertThat(reported("HISTORY_DELETED")).extracting(Skipped::name).containsExactly("a");
        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> site.topic.ask(view -> view.configSyncs("m").values().stream()
                                .anyMatch(memory -> !memory.drift().removals().isEmpty()))))
                .as("the default is remembered, and the operator then chooses an even shorter retention")
                .isTrue();

        site.configs.set("a", "retention.bytes", "1000");
        site.configs.set("a", "retention.ms", "1000");
        site.states.configure(
                "m", "source", Map.of("topic.properties.exclude", "retention.ms,retention.bytes"), List.of("a"));
        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> reported("HISTORY_DELETED").isEmpty()))
                .isTrue();
        assertThat(reported("OLDER_ON_SOURCE")).extracting(Skipped::name).containsExactly("a");
    }

    @Test
    void aRepairedRetentionIsForgottenOnceTheSourceHasDeletedTheSameRecords() {
        site.states.configure("m", "source", Map.of("configs.sync.interval.ms", "100"), List.of("a"));
        site.source.admin().fakeConfigs().inherit("retention.bytes", "1000");
        site.configs.inherit("retention.bytes", "1000");
        site.configs.set("a", "retention.bytes", "10");
        awaitDrift(Set.of("RETAINS_LESS"));
        site.configs.set("a", "retention.bytes", null);
        awaitDrift(Set.of("RECORDS_REMOVED"));
        // The second of two further rounds starts after the first has compared the logs.
        for (String value : List.of("1", "2")) {
            site.source.admin().fakeConfigs().set("a", "flush.ms", value);
            assertThat(Poll.until(
                            Duration.ofSeconds(10),
                            () -> value.equals(site.configs.own("a").get("flush.ms"))))
                    .isTrue();
        }
        awaitDrift(Set.of("RECORDS_REMOVED"));

        for (TopicPartition partition : List.of(LOST, EXPIRED)) {
            site.groups.log(partition, 70, 100);
            site.source.admin().fake().log(partition, 60, 100);
        }
        awaitDrift(Set.of());
    }

    private void awaitDrift(Set<String> reasons) {
        assertThat(Poll.until(
                        Duration.ofSeconds(40),
                        () -> site.topic.ask(view -> Stream.ofNullable(
                                        view.newestSyncReports("m").get(DriftWatch.SUBJECT))
                                .anyMatch(report -> report.counts().keySet().equals(reasons)))))
                .as("%s", reasons)
                .isTrue();
    }

    @Test
    void aLaterStartThatTheOperatorChoseIsNotALoss() {
        site.topic.put(
                new RecordKey.MirrorTopic("m", "a", 7, 1, "later"),
                new RecordValue.MirrorTopic(
                        A, Desired.MIRRORING, false, false, Map.of(), Map.of(LOST.partition(), 50L), 1));
        site.states.state("m", "a", A, 2, 7, StateName.MIRRORING);
        TopicPartition other = new TopicPartition("a", 2);
        site.source.admin().fake().log(other, 10, 100);
        site.source.admin().fake().young(other, 20);
        site.groups.log(other, 50, 100);
        assertThat(Poll.until(
                        Duration.ofSeconds(10),
                        () -> reported().stream().map(Skipped::name).toList().equals(List.of("a-2"))))
                .as("%s", reported())
                .isTrue();
    }
}
