// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.model.view.RpoLimit;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class WitnessTest {
    private static final RpoLimit LIMIT = new RpoLimit(new UUID(1, 2), 1, 7, 0, 0, false, 30_000, false, true);

    private final Witness witness = new Witness();

    private void saw(Confirmations.Status status, long attempt, long ageMs, long sentMs) {
        witness.saw(
                new TopicPartition("orders", 0),
                LIMIT,
                new Confirmations.Standing(status, attempt, true, false, new Exposure(ageMs, -1)),
                sentMs,
                sentMs + 100);
    }

    @Test
    void limitZeroIsMetOnlyByASampleFromAfterItsEnforcement() {
        saw(Confirmations.Status.CONFIRMED, 7, 0, 0);
        saw(Confirmations.Status.CONFIRMED, 7, 950, 1_000);
        assertThat(witness.met()).isEmpty();
        saw(Confirmations.Status.CONFIRMED, 7, 0, 1_000);
        assertThat(witness.met()).containsEntry("orders", Set.of(0));
    }

    @Test
    void onlyAnOpenLeaderOfTheSameAttemptRulesOutARelease() {
        saw(Confirmations.Status.CONFIRMED, 7, 0, 0);
        saw(Confirmations.Status.CONFIRMED, 7, 0, 1_000);
        saw(Confirmations.Status.CONFIRMED, 7, 6_000, 10_000);
        saw(Confirmations.Status.UNCONFIRMED, 7, 0, 11_000);
        saw(Confirmations.Status.CONFIRMED, 8, 0, 12_000);
        assertThat(witness.unreleased(25_999).details()).containsEntry("orders@7", "0");
        assertThat(witness.unreleased(26_000).details()).isEmpty();
    }
}
