// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class AbandonedCallsTest {
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final CompletableFuture<LeaseEnded> ended = new CompletableFuture<>();

    private boolean hang() {
        try {
            started.complete(true);
            return Calls.await(CompletableFuture<Boolean>::new);
        } catch (LeaseEnded e) {
            return ended.complete(e);
        }
    }

    @Test
    void aTimeLimitEndsTheCalls() {
        assertThatThrownBy(() -> Calls.within(Duration.ofMillis(1), this::hang))
                .hasCauseInstanceOf(TimeoutException.class);
        assertThat(ended.join()).isNotNull();
    }

    @Test
    void cancellingACallerEndsTheCallsThatItWaitsFor() {
        CompletableFuture<Boolean> caller = Calls.start(() -> Calls.within(Duration.ofDays(1), this::hang));
        started.join();
        caller.cancel(false);

        assertThat(ended.join()).isNotNull();
    }

    @Test
    void startedCallsFailWithKafkasError() {
        RuntimeException denied = new ClusterAuthorizationException("denied");

        assertThatThrownBy(Calls.start(() -> {
                    throw Calls.failure("listing", denied);
                })::join)
                .cause()
                .isSameAs(denied);
    }
}
