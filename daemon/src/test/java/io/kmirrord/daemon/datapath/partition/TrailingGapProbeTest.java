// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fake source ends with its last batch, so the gap that it confirms has no offsets. */
final class TrailingGapProbeTest {
    private static final MirrorPartition PARTITION = new MirrorPartition(EngineFixture.PARTITION, "orders");
    private static final TopicPartition NAME = new TopicPartition("orders", 0);

    private final FakeSource client = new FakeSource();
    private final FakeAdmin admin = new FakeAdmin();
    private final MirrorSource source = new MirrorSource(
            client,
            admin,
            new SourcePositions(client, StateTopicConfig.of("127.0.0.1:1"), "destination"),
            SourcePolicy.EVERYTHING);

    @BeforeEach
    void fillACompactedTopic() {
        client.metadata(EngineFixture.orders(1));
        client.append(NAME, new FakeBatch(0, 10, 1, 100, (byte) 2));
        admin.fakeConfigs().set("orders", "cleanup.policy", "compact");
    }

    private boolean confirms(long from, long to) {
        CompletableFuture<Boolean> confirmed = source.endsIn(PARTITION, new TrailingGap(from, to));
        boolean ended = Poll.until(Duration.ofSeconds(10), () -> {
            // The fake holds every fetch that finds no records.
            client.expire();
            return confirmed.isDone();
        });
        assertThat(ended).isTrue();
        return confirmed.join();
    }

    @Test
    void aGapNeedsAnEmptyResponseWithItsHighWatermark() {
        assertThat(confirms(10, 10)).isTrue();
        assertThat(confirms(5, 10)).as("a batch in the gap").isFalse();
        assertThat(confirms(10, 11)).as("a lower high watermark").isFalse();
    }

    @Test
    void aLeaderThatReturnsNoEarlierBatchProvesNothing() {
        client.logStart(NAME, 10);

        assertThat(confirms(10, 10)).isFalse();
    }

    @Test
    void onlyACompactedTopicWithoutTieredStorageHasAGap() {
        admin.fakeConfigs().set("orders", "remote.storage.enable", "true");
        assertThat(confirms(10, 10)).isFalse();

        admin.fakeConfigs().set("orders", "remote.storage.enable", null);
        admin.fakeConfigs().set("orders", "cleanup.policy", "delete");
        assertThat(confirms(10, 10)).isFalse();
    }

    @Test
    void aFailedRequestFailsTheProbeWithItsCause() {
        TimeoutException timeout = new TimeoutException();
        admin.fakeConfigs().fail(new NoAnswerException("no response", timeout));
        assertThatThrownBy(() -> confirms(10, 10)).cause().isSameAs(timeout);

        client.metadata(EngineFixture.orders(-1));
        assertThatThrownBy(() -> confirms(10, 10)).cause().isInstanceOf(EffectFailure.class);
    }

    @Test
    void onlyEightProbesWaitForASilentSource() {
        client.holdMetadata(new CompletableFuture<>());
        for (int number = 0; number < 8; number++) {
            assertThat(source.endsIn(PARTITION, new TrailingGap(10, 10))).isNotDone();
        }

        assertThat(source.endsIn(PARTITION, new TrailingGap(10, 10))).isCompletedWithValue(false);
    }
}
