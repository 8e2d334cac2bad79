// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source's topic {@code a} has two partitions; a client created another with one partition on the destination. */
final class TopicReplacementTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID OTHER = new UUID(9, 9);

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));
    private int requests;

    @BeforeEach
    void autoCreated() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", null, List.of("a"), List.of());
        site.source.topic("a", A, 3, 7);
        site.destination.topic("a", OTHER, 1);
        site.configs.set("a", "max.message.bytes", "5000");
        site.bridge.rule(request -> request instanceof Request.CreateTopic && site.destination.partitions("a") > 0
                ? new BridgeException(ErrorCode.EXISTS, "the name is taken")
                : site.controller.answer(request));
        site.start();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private RecordValue.Outcome start(boolean replaceEmpty) {
        String id = "r" + requests++;
        site.topic.put(
                new RecordKey.Request("m", id),
                new DaemonRequest.StartRequest(
                        List.of("a"),
                        List.of(),
                        10 + requests,
                        false,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        site.clock.get() + 600_000,
                        replaceEmpty,
                        false,
                        false));
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        assertThat(Poll.until(
                        Duration.ofSeconds(60),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key)).orElseThrow();
    }

    private void assertKept(RecordValue.Outcome outcome, String reason) {
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.message()).contains(reason);
        assertThat(site.destination.topicIds(Set.of("a"))).containsEntry("a", OTHER);
        assertThat(site.configs.own("a")).containsEntry("max.message.bytes", "5000");
        assertThat(site.states.facts("m").own()).isEmpty();
    }

    @Test
    void aTopicIsReplacedOnlyOnRequestAndAgainIfTheClientIsFaster() {
        assertKept(start(false), "--topics a --replace-empty");
        List<String> limits = new CopyOnWriteArrayList<>();
        site.destination.onDelete(topic -> {
            limits.add(site.configs.own("a").getOrDefault("max.message.bytes", ""));
            site.configs.set("a", "max.message.bytes", null);
            if (topic.id().equals(OTHER)) {
                site.destination.topic("a", new UUID(8, 8), 1);
            }
        });

        RecordValue.Outcome outcome = start(true);

        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(site.destination.topicIds(Set.of("a"))).containsEntry("a", A);
        assertThat(limits).as("writes are rejected at each deletion").containsExactly("0", "0");
    }

    @Test
    void theMirrorTopicIsCreatedBeforeTheDeletionIsConfirmed() {
        site.destination.respondToDeletions(new CompletableFuture<>());

        RecordValue.Outcome outcome = start(true);

        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(site.destination.topicIds(Set.of("a"))).containsEntry("a", A);
    }

    @Test
    void aCreationThatOvertakesTheDeletionIsRepeated() {
        AtomicInteger overtaking = new AtomicInteger(3);
        site.destination.respondToDeletions(new CompletableFuture<>());
        site.bridge.rule(request -> request instanceof Request.CreateTopic
                        && (site.destination.partitions("a") > 0 || overtaking.getAndDecrement() > 0)
                ? new BridgeException(ErrorCode.EXISTS, "the name is taken")
                : site.controller.answer(request));
        List<UUID> deleted = new CopyOnWriteArrayList<>();
        site.destination.onDelete(topic -> deleted.add(topic.id()));

        RecordValue.Outcome outcome = start(true);

        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(site.destination.topicIds(Set.of("a"))).containsEntry("a", A);
        assertThat(deleted).containsExactly(OTHER);
    }

    @Test
    void aTopicWithARecordIsKept() {
        site.destination.write("a", 0, 1);
        assertKept(start(true), "If it has records");
    }

    @Test
    void aRecordThatArrivesDuringTheStartKeepsTheTopic() {
        site.topic.afterWrite(records -> {
            if (records.stream().anyMatch(record -> record.key() instanceof RecordKey.ConfigSync)) {
                site.destination.write("a", 0, 1);
            }
        });
        assertKept(start(true), "was not replaced: it has records");
    }

    @Test
    void aMissingPermissionIsNamedAndTheStartCanBeRepeated() {
        site.destination.onDelete(topic -> {
            throw new TopicAuthorizationException(Set.of(topic.name()));
        });
        assertKept(start(true), "DELETE on topic a");
        site.destination.onDelete(topic -> {});
        assertThat(start(true).done()).isTrue();
    }

    @Test
    void onlyConfigsThatTheMirrorTopicLacksAreNamed() {
        site.configs.set("a", "segment.bytes", "1048576");

        assertThat(start(true).message()).contains("drops the configs of a (max.message.bytes=5000);");
    }
}
