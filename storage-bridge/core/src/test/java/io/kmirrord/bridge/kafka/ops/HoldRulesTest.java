// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.Hold.Step;
import io.kmirrord.bridge.wire.BridgeException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HoldRulesTest {
    private static Hold hold(long attempt, Step step, String destination) {
        return new Hold(attempt, step, 0, "west", destination);
    }

    private static boolean follows(@Nullable Hold present, Hold next, boolean force) {
        try {
            HoldRules.checkFollows("orders", present, next, force);
            return true;
        } catch (BridgeException e) {
            assertThat(e).hasMessageContaining("'orders'");
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DRAINING, 5, DRAINING CLOSED RELEASED",
        "CLOSED, 5, CLOSED COMMITTED RELEASED",
        "COMMITTED, 5, COMMITTED",
        "RELEASED, 5, RELEASED",
        "DRAINING, 6, DRAINING RELEASED",
        "CLOSED, 6, DRAINING RELEASED",
        "COMMITTED, 6, COMMITTED",
        "RELEASED, 6, DRAINING RELEASED",
        "CLOSED, 4, ''",
        "COMMITTED, 4, ''",
        "RELEASED, 4, ''"
    })
    void onlyValidStepsAndAttemptsCanFollowAHold(Step present, long attempt, String allowed) {
        assertThat(Stream.of(Step.values())
                        .filter(next -> follows(hold(5, present, "east"), hold(attempt, next, "east"), false))
                        .map(Step::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(allowed);
    }

    @Test
    void aTopicWithoutAHoldCannotSkipTheDrain() {
        assertThat(Stream.of(Step.values()).filter(next -> follows(null, hold(1, next, "east"), false)))
                .containsExactly(Step.DRAINING, Step.RELEASED);
    }

    @Test
    void aCommitBindsTheTopicToOneDestinationUntilItIsForced() {
        Hold committed = hold(5, Step.COMMITTED, "east");
        assertThat(follows(committed, hold(6, Step.COMMITTED, "north"), true)).isFalse();
        assertThat(follows(committed, hold(5, Step.RELEASED, "east"), true)).isTrue();
    }
}
