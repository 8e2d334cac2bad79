// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class LoginBackoffTest {

    private final WireException credentials = WireException.found(Errors.SASL_AUTHENTICATION_FAILED, "wrong password");
    private final WireException certificate =
            new WireException(ErrorCategory.UNAUTHENTICATED, "expired certificate", null);
    private final WireException lost = new WireException(ErrorCategory.RETRY, "connection lost", null);

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final LoginBackoff backoff = new LoginBackoff(nanos::get, new Random(3));

    private static Peer peer(int id) {
        Endpoint address = new Endpoint("broker" + id, 9092);
        return new Peer(id, address, address);
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private static void login(LoginBackoff backoff, int broker, CompletableFuture<String> outcome) {
        assertThat(backoff.login(peer(broker), () -> outcome)).isNotNull();
    }

    private Duration waits(int broker) {
        Duration waited = Duration.ZERO;
        while (backoff.refusal(peer(broker)) != null) {
            pass(Duration.ofSeconds(1));
            waited = waited.plusSeconds(1);
        }
        return waited;
    }

    @Test
    void theBackoffGrowsWithEachRejectionAndEndsAfterASuccess() {
        List<Duration> waits = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            backoff.refused(peer(1), credentials);
            assertThat(backoff.refusal(peer(1))).isSameAs(credentials);
            waits.add(waits(1));
        }
        assertThat(waits.get(0)).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(61));
        assertThat(waits.get(3)).isGreaterThan(Duration.ofMinutes(3));
        assertThat(waits.get(6)).isBetween(Duration.ofMinutes(5), Duration.ofMinutes(11));
        login(backoff, 1, CompletableFuture.completedFuture("ok"));
        backoff.refused(peer(1), credentials);
        assertThat(waits(1)).isLessThan(Duration.ofSeconds(62));
    }

    @Test
    void aBadCertificateOfOneBrokerDoesNotAffectTheOthers() {
        backoff.refused(peer(1), certificate);
        backoff.refused(peer(2), certificate);
        assertThat(backoff.refusal(peer(1))).isSameAs(certificate);
        assertThat(backoff.refusal(peer(3))).isNull();
    }

    @Test
    void credentialsThatTwoBrokersRejectAreNotSentToAThird() {
        backoff.refused(peer(1), credentials);
        assertThat(backoff.refusal(peer(2))).isNull();
        backoff.refused(peer(2), credentials);
        assertThat(backoff.refusal(peer(3))).isSameAs(credentials);
    }

    @Test
    void changedCredentialsAreTriedImmediately() {
        backoff.refused(peer(1), credentials);
        backoff.refused(peer(2), credentials);
        backoff.reset();
        assertThat(backoff.refusal(peer(1))).isNull();
        assertThat(backoff.refusal(peer(3))).isNull();
        backoff.refused(peer(1), credentials);
        assertThat(waits(1)).as("as after a first rejection").isLessThan(Duration.ofSeconds(62));
    }

    @Test
    void aRejectionAffectsOnlyOneBrokerIfOthersAcceptTheCredentials() {
        for (int i = 0; i < 3; i++) {
            backoff.refused(peer(1), credentials);
            login(backoff, 2, CompletableFuture.completedFuture("ok"));
            assertThat(backoff.refusal(peer(3))).isNull();
            assertThat(backoff.refusal(peer(1))).isSameAs(credentials);
        }
        assertThat(waits(1))
                .as("the broker has rejected the credentials three times in a row")
                .isGreaterThan(Duration.ofMinutes(2));
    }

    @Test
    void oneAuthenticationGoesFirstAndTheOthersShareItsRejection() {
        AtomicInteger tried = new AtomicInteger();
        CompletableFuture<String> first = new CompletableFuture<>();
        List<CompletionStage<String>> logins = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            logins.add(backoff.login(peer(1), () -> {
                tried.incrementAndGet();
                return first;
            }));
        }
        assertThat(tried).hasValue(1);
        first.completeExceptionally(credentials);
        assertThat(tried).hasValue(1);
        assertThat(logins)
                .allSatisfy(login -> assertThat(login.toCompletableFuture())
                        .isCompletedExceptionally()
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .withMessageContaining("wrong password"));
    }

    @Test
    void afterTheFirstAuthenticationSucceedsTheOthersRunConcurrently() {
        AtomicInteger tried = new AtomicInteger();
        CompletableFuture<String> first = new CompletableFuture<>();
        CompletableFuture<String> others = new CompletableFuture<>();
        for (int i = 0; i < 9; i++) {
            var _ = backoff.login(peer(i), () -> tried.getAndIncrement() == 0 ? first : others);
        }
        first.complete("ok");
        assertThat(tried).hasValue(9);
        pass(Duration.ofSeconds(11));
        login(backoff, 1, new CompletableFuture<>());
        var _ = backoff.login(peer(2), () -> {
            tried.incrementAndGet();
            return others;
        });
        assertThat(tried).as("what was accepted long ago is tried by one first").hasValue(9);
    }

    @Test
    void aLostConnectionDoesNotCountAsARejection() {
        AtomicInteger tried = new AtomicInteger();
        CompletableFuture<String> first = new CompletableFuture<>();
        CompletableFuture<String> second = new CompletableFuture<>();
        login(backoff, 1, first);
        var _ = backoff.login(peer(2), () -> {
            tried.incrementAndGet();
            return second;
        });
        first.completeExceptionally(lost);
        assertThat(tried).hasValue(1);
        assertThat(backoff.refusal(peer(1))).isNull();
    }

    @Test
    void anAuthenticationThatThrowsDoesNotBlockTheNext() {
        var _ = backoff.<String>login(peer(1), () -> {
            throw new IllegalStateException("a defect");
        });
        AtomicInteger tried = new AtomicInteger();
        var _ = backoff.login(peer(1), () -> {
            tried.incrementAndGet();
            return CompletableFuture.completedFuture("ok");
        });
        assertThat(tried).hasValue(1);
    }

    @Test
    void aShortenedBackoffStillSpacesOutTheAttempts() {
        for (int i = 0; i < 5; i++) {
            backoff.refused(peer(1), credentials);
            backoff.refused(peer(2), credentials);
            backoff.shorten(Duration.ofSeconds(5));
            pass(Duration.ofSeconds(2));
            backoff.shorten(Duration.ofSeconds(5));
            assertThat(waits(1)).isEqualTo(Duration.ofSeconds(3));
        }
        backoff.refused(peer(1), credentials);
        assertThat(waits(1)).isGreaterThan(Duration.ofMinutes(3));
    }
}
