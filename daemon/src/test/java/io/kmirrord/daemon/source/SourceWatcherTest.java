// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.process.Poll;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceWatcherTest {
    private final FakeSource source = new FakeSource();
    private final EventQueue queue = new EventQueue("kmirrord-node");
    private final BlockingQueue<SourceView> views = new LinkedBlockingQueue<>();
    private final SourceWatcher watcher =
            new SourceWatcher(queue, source, Set::of, Duration.ofMillis(20), views::add, problem -> {});

    @AfterEach
    void close() {
        watcher.stop();
        queue.close();
    }

    private @Nullable Failure blocker() throws InterruptedException {
        return Objects.requireNonNull(views.poll(10, TimeUnit.SECONDS), "a view")
                .blocker();
    }

    @ParameterizedTest
    @CsvSource({
        "INCONSISTENT_CLUSTER_ID, SOURCE_OTHER_CLUSTER",
        "CLUSTER_AUTHORIZATION_FAILED, SOURCE_UNAUTHORIZED",
        "SASL_AUTHENTICATION_FAILED, SOURCE_UNAUTHENTICATED",
        "UNSUPPORTED_VERSION, SOURCE_UNSUPPORTED",
        "INVALID_REQUEST, SOURCE_REFUSED",
    })
    void eachPermanentErrorHasItsOwnCode(Errors error, FailureCode code) throws InterruptedException {
        source.refuseMetadata(WireException.found(error, "no: this cluster does not answer"));
        watcher.start();
        assertThat(blocker()).isEqualTo(new Failure(code, "no: this cluster does not answer"));
        source.refuseMetadata(null);
        assertThat(blocker()).isNull();
    }

    @Test
    void aRejectedCertificateIsABlockerUntilTheSourceResponds() throws InterruptedException {
        source.refuseMetadata(new WireException(ErrorCategory.UNAUTHENTICATED, "certificate expired", null));
        watcher.start();
        assertThat(blocker()).isEqualTo(new Failure(FailureCode.SOURCE_UNAUTHENTICATED, "certificate expired"));
        source.refuseMetadata(null);
        assertThat(blocker()).isNull();
    }

    @Test
    void aRetriableErrorIsNotABlocker() throws InterruptedException {
        source.refuseMetadata(new WireException(ErrorCategory.RETRY, "no broker responded", null));
        watcher.start();
        source.refuseMetadata(WireException.found(Errors.UNSUPPORTED_VERSION, "too old"));
        assertThat(blocker()).isEqualTo(new Failure(FailureCode.SOURCE_UNSUPPORTED, "too old"));
    }

    @Test
    void theAwaitedResponseBelongsToARequestSentAfterTheCall() throws Exception {
        CompletableFuture<ClusterMetadata> slow = new CompletableFuture<>();
        source.holdMetadata(slow);
        watcher.start();
        assertThat(Poll.until(Duration.ofSeconds(10), source::askedWhatIsHeld)).isTrue();
        CompletableFuture<Void> answer = watcher.answer();
        CompletableFuture<ClusterMetadata> next = new CompletableFuture<>();
        source.holdMetadata(next);
        slow.complete(new ClusterMetadata("first", Map.of(), List.of()));
        assertThat(Poll.until(Duration.ofSeconds(10), source::askedWhatIsHeld)).isTrue();
        assertThat(answer).isNotDone();
        // The next poll would add a third view.
        source.holdMetadata(new CompletableFuture<>());
        next.complete(new ClusterMetadata("second", Map.of(), List.of()));
        answer.get(10, TimeUnit.SECONDS);
        assertThat(views).extracting(SourceView::clusterId).containsExactly("first", "second");
    }

    @Test
    void anUnreachableSourceDoesNotCountAsHavingResponded() throws Exception {
        CompletableFuture<ClusterMetadata> asked = new CompletableFuture<>();
        watcher.start();
        assertThat(Poll.until(Duration.ofSeconds(10), () -> !views.isEmpty())).isTrue();
        source.refuseMetadata(new WireException(ErrorCategory.RETRY, "no broker responded", null));
        CompletableFuture<Void> answer = watcher.answer();
        source.holdMetadata(asked);
        assertThat(Poll.until(Duration.ofSeconds(10), source::askedWhatIsHeld)).isTrue();
        asked.completeExceptionally(new WireException(ErrorCategory.RETRY, "connection reset", null));
        CompletableFuture<ClusterMetadata> again = new CompletableFuture<>();
        source.holdMetadata(again);
        assertThat(Poll.until(Duration.ofSeconds(10), source::askedWhatIsHeld)).isTrue();
        assertThat(answer).isNotDone();
        again.completeExceptionally(WireException.found(Errors.INCONSISTENT_CLUSTER_ID, "another cluster"));
        answer.get(10, TimeUnit.SECONDS);
        assertThat(views)
                .extracting(SourceView::blocker)
                .contains(new Failure(FailureCode.SOURCE_OTHER_CLUSTER, "another cluster"));
    }

    @Test
    void aCancelledWaitIsNotRetainedWhileTheSourceDoesNotRespond() {
        source.holdMetadata(new CompletableFuture<>());
        watcher.start();
        WeakReference<CompletableFuture<Void>> wait = new WeakReference<>(watcher.answer());

        Objects.requireNonNull(wait.get()).cancel(false);

        assertThat(Poll.until(Duration.ofSeconds(10), () -> {
                    System.gc();
                    return wait.get() == null;
                }))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"SASL_AUTHENTICATION_FAILED", "REQUEST_TIMED_OUT"})
    void aSourceIsUnreachableOnlyWhileNewConnectionsGetNoResponse(Errors error) {
        SourceWatcher impatient = rejectedWith(error);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> impatient.awaySinceMs() >= 0))
                .isTrue();
        source.listening(true);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> impatient.awaySinceMs() < 0))
                .isTrue();
        source.listening(false);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> impatient.awaySinceMs() >= 0))
                .isTrue();
    }

    @Test
    void anotherClusterAtTheAddressDoesNotCountAsAResponse() {
        source.listening(true);
        SourceWatcher impatient = rejectedWith(Errors.INCONSISTENT_CLUSTER_ID);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> impatient.awaySinceMs() >= 0))
                .isTrue();
    }

    @Test
    void aCommandSendsOneProbeToASourceThatRefusesConnectionsAndNoneToOneThatResponds() throws InterruptedException {
        BlockingQueue<String> failures = new LinkedBlockingQueue<>();
        SourceWatcher patient = new SourceWatcher(
                queue, source, Set::of, Duration.ofMillis(20), views::add, failures::add, Duration.ofDays(1));
        patient.start();
        views.take();
        assertThat(patient.unlessLost()).isCompleted();
        assertThat(source.probes()).isZero();

        source.refuseMetadata(new WireException(ErrorCategory.RETRY, "no broker responded", null));
        failures.take();
        failures.take();
        assertThatThrownBy(patient.unlessLost()::join)
                .hasCauseInstanceOf(NoBrokerException.class)
                .hasMessageContaining("connection refused");
        assertThat(source.probes()).isOne();

        source.listening(true);
        assertThat(patient.unlessLost()).as("it has just returned").isCompleted();
        source.silent();
        assertThatCode(patient.unlessLost()::join).as("it is only slow so far").doesNotThrowAnyException();
    }

    @Test
    void aCommandDoesNotAwaitASilentSourceThatIsReportedAsUnreachable() {
        source.silent();
        SourceWatcher impatient = rejectedWith(Errors.REQUEST_TIMED_OUT);
        assertThat(Poll.until(Duration.ofSeconds(10), () -> impatient.awaySinceMs() >= 0))
                .isTrue();
        assertThatThrownBy(impatient.unlessLost()::join).hasCauseInstanceOf(NoBrokerException.class);
    }

    private SourceWatcher rejectedWith(Errors error) {
        source.refuseMetadata(WireException.found(error, "no metadata"));
        SourceWatcher impatient = new SourceWatcher(
                queue, source, Set::of, Duration.ofMillis(20), views::add, problem -> {}, Duration.ofMillis(250));
        impatient.start();
        return impatient;
    }
}
