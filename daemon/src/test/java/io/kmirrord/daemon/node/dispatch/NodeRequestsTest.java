// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.view.DaemonRequest.CheckRequest;
import io.kmirrord.model.view.DaemonRequest.HoldRequest;
import io.kmirrord.model.view.DaemonRequest.NodeRequest;
import io.kmirrord.model.view.DaemonRequest.SalvagePruneRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeRequestsTest {
    private static final int NODE = 3;
    private static final long SOON_MS = 2_000;
    private static final long LATER_MS = 9_000;
    private static final Outcome DONE = new Outcome(true, "done", NODE, 0, Map.of());

    private final FakeStateTopic topic = new FakeStateTopic();
    private final AtomicLong nowMs = new AtomicLong(1_000);
    private final NodeRequests requests =
            new NodeRequests(topic, NODE, new Backoff(Duration.ofMillis(1), Duration.ofMillis(1)), nowMs::get);
    /** By request id; any other request is done immediately. */
    private final Map<String, Supplier<Optional<Outcome>>> jobs = new ConcurrentHashMap<>();
    /** The request id of each run of a job. */
    private final List<String> runs = new CopyOnWriteArrayList<>();

    private final CompletableFuture<Optional<Outcome>> slow = new CompletableFuture<>();
    private final AtomicInteger signals = new AtomicInteger();

    @BeforeEach
    void register() {
        serve(HoldRequest.class);
        serve(CheckRequest.class);
        requests.signal(SalvagePruneRequest.class, signals::incrementAndGet);
    }

    @AfterEach
    void close() {
        requests.close();
        slow.complete(Optional.of(DONE));
    }

    private void serve(Class<? extends NodeRequest> type) {
        requests.serve(type, new TaskThread("requests", "test"), "{}: {}", (view, key, request) -> () -> {
            runs.add(key.requestId());
            return jobs.getOrDefault(key.requestId(), () -> Optional.of(DONE)).get();
        });
    }

    private static NodeRequest hold(int node, long expiresMs) {
        return new HoldRequest(node, List.of(), "", List.of(), false, expiresMs);
    }

    private static NodeRequest check(long expiresMs) {
        return new CheckRequest(NODE, Map.of(), List.of(), List.of(), expiresMs, false);
    }

    private void send(String id, NodeRequest request) {
        topic.put(new RecordKey.Request("m", id), request);
    }

    private void withdraw(String id) {
        topic.put(new RecordKey.Request("m", id), null);
    }

    /** Blocks the thread of the request's type until {@link #slow} completes. */
    private void block(NodeRequest request) {
        jobs.put("slow", slow::join);
        send("slow", request);
        await(() -> runs.contains("slow"));
    }

    private List<String> answered() {
        return topic.writes().stream()
                .flatMap(List::stream)
                .map(record -> ((RecordKey.RequestOutcome) record.key()).requestId())
                .toList();
    }

    private void awaitOutcome(String id) {
        await(() -> answered().contains(id));
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Poll.until(Duration.ofSeconds(20), condition)).isTrue();
    }

    @Test
    void onlyOpenRequestsToThisNodeAreServedIncludingEarlierOnes() {
        send("earlier", hold(NODE, SOON_MS));
        send("answered", hold(NODE, SOON_MS));
        topic.put(new RecordKey.RequestOutcome("m", "answered"), DONE);
        send("earlier, of another node", hold(4, SOON_MS));
        topic.listen(requests);
        send("of another node", hold(4, SOON_MS));
        send("expired", hold(NODE, nowMs.get()));
        send("last", hold(NODE, SOON_MS));
        awaitOutcome("last");
        assertThat(runs).containsExactly("earlier", "last");
        assertThat(topic.<Map<RecordKey.RequestOutcome, Outcome>>ask(view -> view.outcomes("m")))
                .containsEntry(new RecordKey.RequestOutcome("m", "earlier"), DONE);
    }

    @Test
    void aBlockedCheckDelaysOnlyChecks() {
        topic.listen(requests);
        block(check(SOON_MS));
        send("check", check(SOON_MS));
        send("prune", new SalvagePruneRequest(NODE, List.of(), SOON_MS));
        send("prune of another node", new SalvagePruneRequest(4, List.of(), SOON_MS));
        send("hold", hold(NODE, SOON_MS));
        awaitOutcome("hold");
        assertThat(signals).hasValue(1);
        slow.complete(Optional.of(DONE));
        awaitOutcome("check");
        assertThat(answered()).containsExactly("hold", "slow", "check");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQueuedRequestRunsOnceUnlessItExpiresOrIsWithdrawn(boolean holds) {
        LongFunction<NodeRequest> request = expiresMs -> holds ? hold(NODE, expiresMs) : check(expiresMs);
        topic.listen(requests);
        block(request.apply(LATER_MS));
        send("expires", request.apply(SOON_MS));
        send("withdrawn", request.apply(LATER_MS));
        send("twice", request.apply(LATER_MS));
        send("twice", request.apply(LATER_MS));
        send("last", request.apply(LATER_MS));
        withdraw("withdrawn");
        nowMs.set(SOON_MS);
        slow.complete(Optional.of(DONE));
        awaitOutcome("last");
        assertThat(runs).containsExactly("slow", "twice", "last");
    }

    @Test
    void aWaitingJobTakesTurnsWithOthersAndReportsAfterItsExpiry() {
        topic.listen(requests);
        jobs.put("waits", Optional::empty);
        send("waits", hold(NODE, SOON_MS));
        send("other", hold(NODE, SOON_MS));
        awaitOutcome("other");
        nowMs.set(SOON_MS);
        int before = Collections.frequency(runs, "waits");
        await(() -> Collections.frequency(runs, "waits") > before + 1);
        jobs.remove("waits");
        awaitOutcome("waits");
        assertThat(answered()).containsExactly("other", "waits");
    }

    @Test
    void aJobThatThrowsIsRetriedAndAFailedWriteStopsNoOtherJob() {
        topic.listen(requests);
        topic.refuse(new StateTopicException(StateTopicException.Reason.TIMEOUT, "no leader"));
        send("unwritten", check(SOON_MS));
        await(() -> topic.refused() == 1);
        topic.refuse(null);
        jobs.put("throws", () -> {
            jobs.remove("throws");
            throw new IllegalStateException("once");
        });
        send("throws", check(SOON_MS));
        awaitOutcome("throws");
        assertThat(runs).containsExactly("unwritten", "throws", "throws");
    }

    @Test
    void closingLeavesRunningAndQueuedRequestsToTheNextDaemon() throws InterruptedException {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        jobs.put("running", () -> {
            thread.complete(Thread.currentThread());
            return slow.join();
        });
        topic.listen(requests);
        send("running", check(SOON_MS));
        send("queued", check(SOON_MS));
        await(thread::isDone);
        close();
        thread.join().join(20_000);
        assertThat(thread.join().isAlive()).isFalse();
        assertThat(runs).containsExactly("running");
        assertThat(answered()).isEmpty();
    }
}
