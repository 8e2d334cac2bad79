// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class BrokerDrainTest {
    private static final long LEAST = 1L << 40;

    private static String why(BrokerDrain draw) {
        assertThat(draw.done()).isTrue();
        return Objects.requireNonNull(draw.undrained()).text();
    }

    @Test
    void aBrokerThatWasDrainedBeforeAssignsASingleId() {
        BrokerDrain draw = BrokerDrain.begin(LEAST).took(LEAST);
        assertThat(draw.done()).isTrue();
        assertThat(draw.undrained()).isNull();
        assertThat(draw.taken()).isZero();
        assertThat(BrokerDrain.begin(LEAST).took(LEAST - 1).done()).isFalse();
    }

    @Test
    void twoBlocksAreDrainedBeforeTheNewBlockStarts() {
        BrokerDrain draw = BrokerDrain.begin(LEAST);
        for (int id = 0; id < 2_000; id++) {
            draw = draw.took(id);
            assertThat(draw.done()).isFalse();
        }
        draw = draw.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(draw.done()).isFalse();
        draw = draw.took(LEAST);
        assertThat(draw).isEqualTo(new BrokerDrain(LEAST, 2_000, null, true, null));
    }

    @Test
    void aBrokerThatNeverRunsOutOfOldIdsIsAbandoned() {
        BrokerDrain draw = BrokerDrain.begin(LEAST);
        int id = 0;
        while (!draw.done()) {
            draw = draw.took(id++);
        }
        assertThat(draw.taken()).isEqualTo(BrokerDrain.MOST);
        assertThat(why(draw)).contains("assigned 2100 ids", "the last was 2099");
    }

    @Test
    void transientErrorsAreRetriedAndReportedAtTheTimeout() {
        BrokerDrain begun = BrokerDrain.begin(LEAST).took(7);
        assertThat(why(begun.late(9_000))).isEqualTo("it responds slowly; gave up after 9000 ms and 1 id");
        assertThat(begun.late(9_000).undrained()).matches(Undrained::slow);
        assertThat(BrokerDrain.begin(LEAST).late(9_000).undrained())
                .isEqualTo(new Undrained(false, "it is not responding; gave up after 9000 ms and 0 ids"));
        assertThat(why(begun.unreachable().late(9_000))).contains("it is unreachable");
        assertThat(why(begun.refused(Errors.COORDINATOR_LOAD_IN_PROGRESS).late(9_000)))
                .contains("is waiting for a new block of producer ids from the controller");
        assertThat(why(begun.refused(Errors.NOT_CONTROLLER).late(9_000))).contains("it returned NOT_CONTROLLER");
        assertThat(why(begun.unreachable().took(8).late(9_000)))
                .as("what passed is forgotten")
                .contains("it responds slowly", "2 ids");
        BrokerDrain drained = begun.took(LEAST);
        assertThat(drained.late(9_000)).isSameAs(drained);
    }

    @Test
    void permanentErrorsEndTheDrainImmediately() {
        BrokerDrain begun = BrokerDrain.begin(LEAST);
        BrokerDrain unauthorized = begun.refused(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(unauthorized.undrained()).isEqualTo(new Undrained(true, "CLUSTER_AUTHORIZATION_FAILED"));
        assertThat(why(begun.refused(Errors.UNSUPPORTED_VERSION))).isEqualTo("it returned UNSUPPORTED_VERSION");
        assertThat(why(begun.unauthenticated(new SaslAuthenticationException("bad password"))))
                .contains("bad password");
        assertThat(why(begun.unsupported("no such request"))).contains("no such request");
    }

    @Test
    void aReportNamesBrokersInOrder() {
        DrainReport report = new DrainReport(
                Set.of(1, 2, 10), Map.of(10, new Undrained(false, "late"), 2, new Undrained(false, "gone")));
        assertThat(report.text()).isEqualTo("broker 2 (gone), broker 10 (late)");
    }
}
