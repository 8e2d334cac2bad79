// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

final class TransactionBackoffTest {
    @Test
    void theFirstRetriesAreInStepAndThoseOfAnOutageBackOff() {
        TransactionBackoff backoff = new TransactionBackoff();
        assertThat(LongStream.range(0, 15).map(backoff::backoff)).containsOnly(20L);
        assertThat(LongStream.range(16, 23).map(backoff::backoff))
                .containsExactly(40L, 80L, 160L, 320L, 640L, 640L, 640L);
    }

    @Test
    void theBundledProducerAcceptsIt() throws ReflectiveOperationException {
        KafkaProducer<byte[], byte[]> producer = TransactionBackoff.of(new KafkaProducer<>(
                Map.of("bootstrap.servers", "127.0.0.1:1"), new ByteArraySerializer(), new ByteArraySerializer()));
        try {
            assertThat(AnswerLimit.member(producer, "sender", "accumulator", "retryBackoff"))
                    .isInstanceOf(TransactionBackoff.class);
        } finally {
            producer.close(Duration.ZERO);
        }
    }
}
