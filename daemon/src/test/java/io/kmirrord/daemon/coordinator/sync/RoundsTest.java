// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import static io.kmirrord.daemon.threads.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests rounds that succeed or fail in various ways. */
final class RoundsTest {

    @Test
    void aRoundWhoseSourceWasClosedIsRetriedSilently() {
        AtomicInteger begun = new AtomicInteger();
        AtomicInteger failed = new AtomicInteger();
        Skipped one = new Skipped("group", "g", "REFUSED", "text");
        Rounds rounds = new Rounds(
                "things",
                () -> begun.incrementAndGet() < 3
                        ? await(() -> CompletableFuture.failedFuture(new SourceClosedException()))
                        : List.of(one),
                why -> failed.incrementAndGet());
        assertThat(rounds.now()).isEqualTo(List.of(one));
        assertThat(failed).hasValue(0);
        assertThat(rounds.lastSuccess().ageMs()).isNotNegative();
    }

    @Test
    void aFailureIsReportedOnceAndTheNextRoundStillRuns() {
        List<String> reported = new ArrayList<>();
        AtomicReference<RuntimeException> problem = new AtomicReference<>(new IllegalStateException("no route"));
        Rounds rounds = new Rounds(
                "things",
                () -> {
                    throw problem.get();
                },
                reported::add);
        assertThat(rounds.next()).isPositive();
        assertThat(rounds.next()).isPositive();
        problem.set(new IllegalStateException("no login"));
        assertThatThrownBy(rounds::now).isInstanceOf(NoAnswerException.class).hasMessage("no login");
        assertThat(reported).containsExactly("IllegalStateException: no route", "IllegalStateException: no login");
        assertThat(rounds.lastSuccess().ageMs()).isEqualTo(-1);
    }
}
