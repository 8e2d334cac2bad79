// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class ObservationsTest {
    private static String printedBy(BooleanSupplier condition) {
        PrintStream original = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            Poll.until(Duration.ZERO, condition);
        } finally {
            System.setErr(original);
        }
        return printed.toString(UTF_8);
    }

    @Test
    void aTimeoutPrintsTheLastValueOfEachSubjectAlsoAfterAnInnerWait() {
        assertThat(printedBy(() -> {
                    Observations.saw("destination", 3);
                    Poll.until(Duration.ZERO, () -> true);
                    return Observations.saw("destination", 5) >= Observations.saw("source", 9);
                }))
                .contains("ObservationsTest.java:", "destination: 5", "source: 9")
                .doesNotContain("destination: 3");
    }

    @Test
    void aSuccessPrintsNothingAndLeavesNothingForTheNextWait() {
        assertThat(printedBy(() -> Observations.saw("ready", true))).doesNotContain("ready");
        assertThat(printedBy(() -> false)).doesNotContain("timed out");
    }
}
