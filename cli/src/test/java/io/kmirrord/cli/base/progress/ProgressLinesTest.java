// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProgressLinesTest {
    private final List<String> printed = new ArrayList<>();
    private long nanos;

    /** Offers a count that grows every second until it is 7, for 20 seconds. */
    private void count(ProgressLines progress) {
        for (int second = 0; second < 20; second++) {
            nanos = Duration.ofSeconds(second).toNanos();
            progress.update(Math.min(second, 7) + " done");
        }
    }

    @Test
    void aPipeGetsAtMostOneLineInFiveSecondsAndTheLatestCount() {
        count(new ProgressLines(printed::add, false, () -> nanos));

        assertThat(printed).containsExactly("0 done", "5 done", "7 done");
    }

    @Test
    void aTerminalGetsEveryChangeOnce() {
        count(new ProgressLines(printed::add, true, () -> nanos));

        assertThat(printed).hasSize(8).doesNotHaveDuplicates();
    }

    @Test
    void aNoticeIsNeverDropped() {
        ProgressLines progress = new ProgressLines(printed::add, false, () -> nanos);

        progress.update("0 done");
        progress.notice("interrupted");

        assertThat(printed).containsExactly("0 done", "interrupted");
    }
}
