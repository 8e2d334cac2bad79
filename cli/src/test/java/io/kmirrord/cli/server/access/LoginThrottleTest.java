// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.io.CliError;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LoginThrottleTest {
    private final LoginThrottle logins = new LoginThrottle(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

    /** Returns whether an attempt was passed to Kafka, which rejects it. */
    private boolean reachesKafka(String cluster, String address, String user, String password) {
        AtomicBoolean reached = new AtomicBoolean();
        assertThatThrownBy(() -> logins.attempt(cluster, address, new Credentials(user, password, false), () -> {
                    reached.set(true);
                    throw CliError.API_UNAUTHENTICATED.with("rejected");
                }))
                .hasMessageContaining(reached.get() ? "KM3010" : "KM3012");
        return reached.get();
    }

    @Test
    void failuresOfOtherUsersBehindAProxyBlockNoUser() {
        assertThat(IntStream.range(0, 500)).allMatch(number -> reachesKafka("east", "proxy", "user" + number, "x"));
    }

    @Test
    void aClientWithAnOldPasswordDoesNotLockItsUserOut() {
        assertThat(IntStream.range(0, 500).filter(number -> reachesKafka("east", "proxy", "admin", "old")))
                .hasSize(5);
        assertThat(reachesKafka("east", "proxy", "admin", "new")).isTrue();
    }

    @Test
    void guessesAreLimitedOnlyForTheirAddressAndCluster() {
        assertThat(IntStream.range(0, 500).filter(number -> reachesKafka("west", "one", "admin", "x" + number)))
                .hasSize(10);
        assertThat(reachesKafka("west", "other", "admin", "x0")).isTrue();
        assertThat(reachesKafka("east", "one", "admin", "x0")).isTrue();
    }
}
