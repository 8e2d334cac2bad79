// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireException;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lets a watcher send one metadata request at a time, and writes the requests as F for all topics and s for none. */
final class ShortPollsTest {
    private static final int LARGE = ShortPolls.LEAST_PARTITIONS;
    private static final Uuid ID = new Uuid(1, 2);
    private static final Map<Integer, Endpoint> BROKERS = Map.of(1, new Endpoint("one.invalid", 9092));
    private static final String DOUBTING = "F".repeat(ShortPolls.CYCLE + 1);

    private final FakeSource source = new FakeSource();
    private final EventQueue queue = new EventQueue("kmirrord-node");
    private final SourceWatcher watcher =
            new SourceWatcher(queue, source, () -> Set.of("orders"), Duration.ofMillis(1), _ -> {}, _ -> {});
    private CompletableFuture<ClusterMetadata> inFlight = new CompletableFuture<>();
    private ClusterMetadata metadata = orders(ID, LARGE, 1);

    @AfterEach
    void close() {
        watcher.stop();
        queue.close();
    }

    private static ClusterMetadata orders(Uuid id, int partitions, int leader) {
        List<ClusterMetadata.Partition> all = IntStream.range(0, partitions)
                .mapToObj(
                        number -> new ClusterMetadata.Partition(number, leader, 5, List.of(1), List.of(1), Errors.NONE))
                .toList();
        return new ClusterMetadata(
                "source", BROKERS, List.of(new ClusterMetadata.Topic("orders", id, Errors.NONE, false, all)));
    }

    private void start() {
        source.holdMetadata(inFlight);
        watcher.start();
        awaitRequest();
    }

    /** Leaves the first request of a short poll in flight. */
    private void settle() {
        start();
        assertThat(requests(12)).isEqualTo("F" + DOUBTING);
    }

    private void awaitRequest() {
        assertThat(Poll.until(Duration.ofSeconds(10), source::askedWhatIsHeld)).isTrue();
    }

    /** Ends the request in flight, and returns its kind once the next one is sent. */
    private String end(Consumer<CompletableFuture<ClusterMetadata>> outcome) {
        String kind = source.metadataRequests().getLast().equals(TopicSelection.none()) ? "s" : "F";
        CompletableFuture<ClusterMetadata> ended = inFlight;
        inFlight = new CompletableFuture<>();
        source.metadata(metadata);
        source.holdMetadata(inFlight);
        outcome.accept(ended);
        awaitRequest();
        return kind;
    }

    private String requests(int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> end(request -> request.complete(metadata)))
                .collect(Collectors.joining());
    }

    @Test
    void aStableMirrorRequestsItsTopicsInEveryTenthPoll() {
        settle();
        assertThat(requests(20)).isEqualTo("sssssssssF".repeat(2));
        assertThat(source.absenceChecks()).isEqualTo(18);
    }

    @Test
    void theNextPollFindsAnAddedPartition() {
        settle();
        metadata = orders(ID, LARGE + 1, 1);
        assertThat(requests(15)).isEqualTo("sF" + DOUBTING + "ss");
    }

    @Test
    void aChangeOfTheBrokersIsFollowedByFullPolls() {
        settle();
        metadata = new ClusterMetadata("source", Map.of(), metadata.topics());
        assertThat(requests(14)).isEqualTo("sF" + DOUBTING + "s");
    }

    @Test
    void aRefreshDuringAShortPollIsNotServedByIt() {
        settle();
        CompletableFuture<Void> refreshed = watcher.answer();
        assertThat(requests(1)).isEqualTo("s");
        assertThat(refreshed).isNotDone();
        assertThat(requests(12)).isEqualTo(DOUBTING + "s");
        assertThat(refreshed).isCompleted();
    }

    @Test
    void aDoubtIsFollowedByFullPolls() {
        settle();
        watcher.doubt();
        assertThat(requests(13)).isEqualTo("s" + DOUBTING + "s");
    }

    @Test
    void aSourceThatRejectsTheShortRequestIsPolledFully() {
        source.refuseEpochs(Errors.UNSUPPORTED_VERSION);
        settle();
        assertThat(requests(14)).isEqualTo("s" + DOUBTING + "sF");
    }

    @Test
    void aFailedShortPollShowsThatTheSourceIsLost() {
        settle();
        end(request -> request.completeExceptionally(WireException.found(Errors.REQUEST_TIMED_OUT, "no response")));
        assertThat(watcher.unlessLost()).isCompletedExceptionally();
        assertThat(requests(3)).isEqualTo("FFF");
    }

    @Test
    void smallOrUnsettledViewsAreAlwaysPolledFully() {
        SourceView large = SourceViews.once(metadata);
        ClusterMetadata deleted = new ClusterMetadata(
                "source",
                BROKERS,
                List.of(new ClusterMetadata.Topic("orders", ID, Errors.UNKNOWN_TOPIC_OR_PARTITION, false, List.of())));
        assertThat(shortPollsOf(large)).isEqualTo(9);
        assertThat(List.of(
                        SourceViews.once(orders(ID, LARGE - 1, 1)),
                        SourceViews.once(orders(Uuid.ZERO_UUID, LARGE, 1)),
                        SourceViews.once(orders(ID, LARGE, -1)),
                        SourceViews.after(large, deleted, 0)))
                .allMatch(view -> shortPollsOf(view) == 0);
    }

    private static long shortPollsOf(SourceView view) {
        ShortPolls polls = new ShortPolls();
        return IntStream.range(0, 20).filter(_ -> !polls.next(view).isEmpty()).count();
    }
}
