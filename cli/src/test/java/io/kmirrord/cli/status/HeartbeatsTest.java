// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.RecordValue;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The liveness of a daemon does not depend on the clock of mirrorctl's host. */
final class HeartbeatsTest {
    private static final long NOW_MS = FakeCluster.NOW_MS;

    private static RecordValue.Heartbeat aged(long ageMs) {
        return (RecordValue.Heartbeat)
                Objects.requireNonNull(Samples.heartbeat(1, ageMs).value());
    }

    @ParameterizedTest
    @ValueSource(longs = {40_000, -40_000, 7_200_000, -7_200_000})
    void withAWrongClockTheNextHeartbeatDecides(long aheadMs) {
        Map<Integer, RecordValue.Heartbeat> last = Map.of(1, aged(aheadMs));
        Heartbeats opened = new Heartbeats(last, Map.of(), NOW_MS, 0);
        assertThat(opened.inDoubt()).isTrue();

        Heartbeats heard = new Heartbeats(last, Map.of(1, NOW_MS + 3_000), NOW_MS + 3_000, 3_000);
        assertThat(heard.inDoubt()).isFalse();
        assertThat(heard.problem(1)).isEmpty();
        assertThat(opened.judgedBy(heard).problem(1)).isEmpty();

        Heartbeats silent = new Heartbeats(last, Map.of(), NOW_MS + Heartbeats.NEXT_MS, Heartbeats.NEXT_MS);
        assertThat(silent.problem(1)).contains("sent its last heartbeat");
    }

    @Test
    void aDeadDaemonBesideARunningOneCausesNoWait() {
        Heartbeats known = new Heartbeats(Map.of(1, aged(4_000), 2, aged(40_000)), Map.of(), NOW_MS, 0);
        assertThat(known.inDoubt()).isFalse();
        assertThat(known.silentMs(2)).isEqualTo(40_000);
    }
}
