// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Waits for an assertion to hold. */
final class Eventually {
    private Eventually() {}

    /** Retries for two minutes, then fails with the last failure. */
    static void eventually(ThrowingCallable assertion) {
        retry(Duration.ofMinutes(2), Duration.ofMillis(50), assertion);
    }

    /** For an assertion that starts processes, and would starve what it waits for. */
    static void eventually(Duration deadline, ThrowingCallable assertion) {
        retry(deadline, Duration.ofSeconds(2), assertion);
    }

    private static void retry(Duration deadline, Duration pause, ThrowingCallable assertion) {
        if (!Poll.until(deadline, pause, () -> catchThrowable(assertion) == null)) {
            assertThatCode(assertion).doesNotThrowAnyException();
        }
    }
}
