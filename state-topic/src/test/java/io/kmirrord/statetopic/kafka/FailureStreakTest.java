// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class FailureStreakTest {
    private final FailureStreak streak = new FailureStreak();

    private boolean isNews(Reason reason, String message) {
        return streak.isNews(new StateTopicException(reason, message));
    }

    @Test
    void aTimeoutDoesNotHideAMissingPermission() {
        assertThat(isNews(Reason.UNREACHABLE, "after 4000 ms")).isTrue();
        assertThat(isNews(Reason.NOT_AUTHORIZED, "needs WRITE")).isTrue();
        assertThat(isNews(Reason.UNREACHABLE, "after 4001 ms")).isFalse();
        assertThat(isNews(Reason.NOT_AUTHORIZED, "needs WRITE")).isFalse();

        streak.end();
        assertThat(isNews(Reason.NOT_AUTHORIZED, "needs WRITE")).isTrue();
    }

    @Test
    void theFailureOfAFutureHasTheKindOfItsCause() {
        assertThat(streak.isNews(new CompletionException(new StateTopicException(Reason.TIMEOUT, "slow"))))
                .isTrue();
        assertThat(streak.isNews(new CompletionException(new StateTopicException(Reason.NOT_AUTHORIZED, "needs READ"))))
                .isTrue();
        assertThat(isNews(Reason.TIMEOUT, "slow")).isFalse();
        assertThat(streak.isNews(new IllegalStateException("one"))).isTrue();
        assertThat(streak.isNews(new IllegalStateException("another"))).isFalse();
    }
}
