// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Partitions that do not fetch: how they recover, and what is known about their source. */
final class InterruptedPartitionsTest {

    private EngineFixture it;

    @BeforeEach
    void failToAuthenticate(@TempDir Path salvage) {
        it = new EngineFixture(salvage);
        it.source.metadata(EngineFixture.orders(1));
        it.source.refuseMetadata(new WireException(ErrorCategory.UNAUTHENTICATED, "expired", null));
        it.mirror(1, Map.of("source.bootstrap.servers", "127.0.0.1:1"));
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.led(6);
        it.await(StateName.FAILED);
    }

    @AfterEach
    void close() {
        it.close();
    }

    @Test
    void neitherARecoveryNorARetryIsRecordedAsMirroringUntilTheSourceAccepts() {
        List<StateName> recorded = new CopyOnWriteArrayList<>();
        it.topic.listen(new StateTopic.Listener() {
            @Override
            public void changed(StateView view, List<StateRecord> records) {
                view.partition(EngineFixture.PARTITION).ifPresent(state -> recorded.add(state.state()));
            }

            @Override
            public void health(Health health) {
                // The fake topic stays healthy.
            }
        });
        it.desired(2, Desired.MIRRORING);
        it.await(() -> it.state()
                .filter(state -> state.memory().failedRevision() == 2 && state.attempt() > 1)
                .isPresent());
        assertThat(recorded).containsOnly(StateName.FAILED);

        it.source.refuseMetadata(null);
        it.desired(3, Desired.MIRRORING);
        it.await(StateName.MIRRORING);
    }

    @Test
    void aPauseDoesNotNeedTheSourceAndLaterWritesAreObserved() {
        it.desired(2, Desired.PAUSED);
        it.await(StateName.PAUSED);
        it.source.logStart(new TopicPartition("orders", 0), 200);
        it.source.refuseMetadata(null);
        it.await(() -> Objects.requireNonNull(it.actor()).observed().offset() == 200);
    }
}
