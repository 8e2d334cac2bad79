// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** Responses of Kafka clients as futures. */
final class AnswersTest {
    private static final long LIMIT_SECONDS = 30;

    private final KafkaFutureImpl<String> answer = new KafkaFutureImpl<>();
    private final CompletableFuture<String> future = Answers.future(answer);

    @Test
    void theWaitForAResponseCanTimeOut() {
        CompletableFuture<String> limited = future.copy().orTimeout(1, TimeUnit.MILLISECONDS);
        assertThatThrownBy(() -> limited.get(LIMIT_SECONDS, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(TimeoutException.class);
        assertThat(future.completeOnTimeout("late", 1, TimeUnit.MILLISECONDS))
                .succeedsWithin(LIMIT_SECONDS, TimeUnit.SECONDS)
                .isEqualTo("late");
    }

    @Test
    void responsesAndFailuresArePropagated() throws Exception {
        answer.complete("yes");
        assertThat(future.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("yes");
        KafkaFutureImpl<String> refused = new KafkaFutureImpl<>();
        refused.completeExceptionally(new NotCoordinatorException("no"));
        assertThatThrownBy(() -> Answers.future(refused).get(LIMIT_SECONDS, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(NotCoordinatorException.class);
    }
}
