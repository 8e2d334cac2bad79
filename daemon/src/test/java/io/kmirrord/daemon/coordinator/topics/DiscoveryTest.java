// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.SyncOutcome;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests that the coordinator discovers and reports new topics, and does so immediately on request. */
final class DiscoveryTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(1, 2);

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void oneIsMirrored() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of(".*"), List.of());
        site.source.topic("a", A, 3, 7);
        site.destination.topic("a", A, 2);
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        site.states.state("m", "a", A, 0, 7, StateName.MIRRORING);
        site.states.state("m", "a", A, 1, 7, StateName.MIRRORING);
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Poll.until(Duration.ofSeconds(20), condition)).isTrue();
    }

    private List<Skipped> reported() {
        RecordValue.SyncReport report =
                site.topic.ask(view -> view.newestSyncReports("m")).get(SyncReports.TOPICS);
        return report == null ? List.of() : report.skipped();
    }

    private void awaitReported(String... reasons) {
        assertThat(Poll.until(
                        Duration.ofSeconds(20),
                        () -> reported().stream().map(Skipped::reason).toList().equals(List.of(reasons))))
                .as(() -> reported().toString())
                .isTrue();
    }

    private RecordValue.Outcome sync(String id) {
        site.topic.put(new RecordKey.Request("m", id), new DaemonRequest.SyncRequest(site.clock.get() + 60_000));
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        await(() -> site.topic.ask(view -> view.get(key).isPresent()));
        return (RecordValue.Outcome)
                Objects.requireNonNull(site.topic.ask(view -> view.get(key).orElse(null)));
    }

    private Desired desired(String topic) {
        return site.topic.ask(view -> view.desired("m", topic)).orElseThrow().state();
    }

    @Test
    void aSyncRunsNoRoundWhileTheSourceIsKnownToBeLost() {
        site.source.lost(true);

        RecordValue.Outcome lost = sync("lost");

        assertThat(lost.done()).isFalse();
        assertThat(lost.message()).contains("the source is unreachable", "no broker responds");
        assertThat(SyncOutcome.of(lost.details()).notSynced()).isEmpty();

        site.source.lost(false);
        assertThat(SyncOutcome.of(sync("back").details()).notSynced()).containsKey("topics");
    }

    @Test
    void aTopicThatTheSourceReplicatesFromThisClusterIsNotRecreated() {
        site.source.position(new SourcePosition.Loop(List.of("back")));
        site.source.topic("b", B, 1);

        awaitReported("MIRROR_LOOP");

        assertThat(site.states.facts("m").own()).containsOnlyKeys("a");
    }

    @Test
    void aTopicIsReportedOnlyWhileItIsSkipped() {
        site.destination.topic("b", new UUID(9, 9), 1);
        site.source.topic("b", B, 1);
        awaitReported("EXISTS_AT_DESTINATION");
        assertThat(reported()).extracting(Skipped::name).containsExactly("b");
        site.destination.delete("a");
        awaitReported("DELETED_AT_DESTINATION", "EXISTS_AT_DESTINATION");
        site.source.fail(new IllegalStateException("connection refused"));
        awaitReported("SOURCE_UNREACHABLE", "DELETED_AT_DESTINATION", "EXISTS_AT_DESTINATION");
        assertThat(reported().get(0).text()).contains("connection refused");
        site.source.fail(null);
        site.destination.topic("a", A, 2);
        site.source.delete("b");
        awaitReported();
    }

    @Test
    void aDiscoveryWithAnUnchangedResultWritesNothing() {
        site.destination.topic("b", new UUID(9, 9), 1);
        site.source.topic("b", B, 1);
        awaitReported("EXISTS_AT_DESTINATION");
        sync("s1");
        int writes = site.topic.writes().size();
        sync("s2");
        assertThat(site.topic.writes().subList(writes, site.topic.writes().size()).stream()
                        .flatMap(List::stream)
                        .filter(record -> !(record.key() instanceof RecordKey.RequestOutcome)))
                .isEmpty();
    }

    @Test
    void aTopicThatCannotBeCreatedIsReportedUntilItsCreationSucceeds() {
        site.controller.refuse("no disk");
        site.source.topic("b", B, 1);
        awaitReported("NOT_CREATED");
        assertThat(reported().get(0).text()).contains("no disk");
        site.controller.refuse(null);
        site.clock.addAndGet(600_000);
        awaitReported();
        assertThat(site.destination.partitions("b")).isEqualTo(1);
    }

    private void define(int revision, List<String> includes, String... excludes) {
        site.states.mirror("m", revision, "source", Map.of(), includes, List.of(excludes));
    }

    @Test
    void anExclusionClearsARejectedTopicAndLeavesARunningOne() {
        site.controller.refuse("policy violation");
        site.source.topic("b", B, 1);
        awaitReported("NOT_CREATED");
        define(2, List.of(".*"), "a", "b");
        awaitReported();
        Set<String> topics = site.topic.ask(view -> Set.copyOf(view.topics("m").keySet()));
        assertThat(topics).containsExactly("a");
        assertThat(desired("a")).isEqualTo(Desired.MIRRORING);

        site.controller.refuse(null);
        define(3, List.of(".*"));
        await(() -> site.destination.partitions("b") == 1);
    }

    @Test
    void anExclusionClearsARejectedTopicThatWasStopped() {
        site.controller.refuse("policy violation");
        site.source.topic("b", B, 1);
        awaitReported("NOT_CREATED");
        long generation =
                site.topic.ask(view -> view.desired("m", "b")).orElseThrow().generation();
        site.states.desired("m", "b", B, generation, 1, Desired.STOPPED);
        awaitReported("DELETED_AT_DESTINATION");
        define(2, List.of(".*"), "b");
        awaitReported();
    }

    @Test
    void anExclusionClearsATopicThatTheMirrorNames() {
        define(2, List.of("a", "b"));
        awaitReported("NO_TOPIC");
        define(3, List.of("a", "b"), "b");
        awaitReported();
    }

    @Test
    void aTopicThatStartsAndIsDeletedDuringOneDiscoveryIsNotRecreated() {
        site.destination.topic("b", B, 1);
        site.states.desired("m", "b", B, 7, 0, Desired.MIRRORING);
        site.source.topic("b", B, 1);
        assertThat(sync("s1").done()).isTrue();
        AtomicBoolean deleted = new AtomicBoolean();
        site.destination.beforeDescribe(() -> {
            // Other jobs describe topics too, but only the discovery has read the states just before.
            if (Thread.currentThread().getName().equals("kmirrord-topics-m") && !deleted.getAndSet(true)) {
                site.states.state("m", "b", B, 0, 7, StateName.MIRRORING);
                site.destination.delete("b");
            }
        });
        awaitReported("DELETED_AT_DESTINATION");
        assertThat(site.destination.partitions("b")).isZero();
    }

    @Test
    void aFailedCreationThatTookEffectIsNoLongerReported() {
        site.controller.refuse("timed out");
        site.source.topic("b", B, 1);
        awaitReported("NOT_CREATED");
        site.destination.topic("b", B, 1);
        site.states.state("m", "b", B, 0, 7, StateName.MIRRORING);
        awaitReported();
    }

    @Test
    void aFailedCreationDoesNotHideThatTheTopicWasReplaced() {
        site.controller.refuse("timed out");
        site.source.topic("b", B, 1);
        awaitReported("NOT_CREATED");
        site.states.state("m", "b", B, 0, 7, StateName.MIRRORING);
        site.destination.topic("b", new UUID(9, 9), 1);
        awaitReported("EXISTS_AT_DESTINATION");
    }

    @Test
    void theOutcomeReportsStartedGrownAndSkippedTopics() {
        site.source.topic("a", A, 3, 7, 1);
        site.source.topic("b", B, 1);
        site.destination.topic("c", new UUID(9, 9), 1);
        site.source.topic("c", new UUID(1, 3), 1);
        RecordValue.Outcome outcome = sync("s1");
        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(outcome.details()).containsKeys("groups", "configs").containsEntry("topics", "1");
        assertThat(desired("b")).isEqualTo(Desired.MIRRORING);
        assertThat(site.destination.partitions("a")).isEqualTo(3);
        site.source.fail(new IllegalStateException("connection refused"));
        RecordValue.Outcome failed = sync("s2");
        assertThat(failed.done()).isFalse();
        assertThat(failed.message())
                .contains(
                        "groups: connection refused",
                        "configs: connection refused",
                        "topics: cannot list the source's topics: connection refused");
    }

    @Test
    void aSyncFailsIfOnlyItsDiscoveryFails() {
        site.topic.put(
                new RecordKey.Mirror("m", 2, "op"),
                new RecordValue.Mirror(
                        Map.of("source.bootstrap.servers", "source:9092"),
                        List.of("("),
                        List.of(),
                        "source",
                        1,
                        false,
                        0));
        awaitReported("BAD_PATTERN");
        RecordValue.Outcome outcome = sync("s1");
        assertThat(outcome.done()).as(outcome.message()).isFalse();
        assertThat(outcome.message()).startsWith("not synced: topics: ");
    }

    @Test
    void aSyncCountsPostponedTopicsAsSkipped() {
        site.destination.nodes(Set.of(1, 2), Set.of(1, 2));
        site.source.topic("b", B, 1);
        awaitReported("NODES_UNKNOWN");
        RecordValue.Outcome outcome = sync("s1");
        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(outcome.details()).containsEntry("topics", "1");
    }

    @Test
    @DisplayName("a topic that was deleted on the source is kept; with on.source.delete=stop it stays stopped")
    void aDeletedSourceTopicIsStoppedOnlyIfConfigured() {
        site.source.delete("a");
        for (int partition : List.of(0, 1)) {
            site.states.failed("m", "a", A, partition, 7, FailureCode.SOURCE_TOPIC_DELETED);
        }
        assertThat(sync("s1").done()).isTrue();
        assertThat(desired("a")).isEqualTo(Desired.MIRRORING);
        site.topic.put(
                new RecordKey.Mirror("m", 2, "op"),
                new RecordValue.Mirror(
                        Map.of("source.bootstrap.servers", "source:9092", "on.source.delete", "stop"),
                        List.of(".*"),
                        List.of(),
                        "source",
                        1,
                        false,
                        0));
        await(() -> desired("a") == Desired.STOPPED);
        int revisions = revisions();
        site.source.topic("a", B, 1);
        assertThat(sync("s2").done()).isTrue();
        assertThat(desired("a")).isEqualTo(Desired.STOPPED);
        assertThat(revisions()).isEqualTo(revisions);
    }

    private int revisions() {
        return (int) site.topic.writes().stream()
                .flatMap(List::stream)
                .flatMap(record -> record.key() instanceof RecordKey.MirrorTopic key ? Stream.of(key) : Stream.empty())
                .count();
    }
}
