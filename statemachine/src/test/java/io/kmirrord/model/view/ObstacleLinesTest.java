// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.ObstacleLines.Line;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ObstacleLinesTest {
    private static ObstacleLines read(Map<String, String> details) {
        return ObstacleLines.of(new RecordValue.Outcome(false, "", 1, 0, details));
    }

    @Test
    void linesAreGroupedByCauseRegardlessOfTheirText() {
        Line first = new Line("BEHIND", "a-0 is 1 offset behind");
        Line second = new Line("BEHIND", "a-1 is 5 offsets behind");
        Line rare = new Line("OTHER", "a-2 is 7 offsets behind");
        Map<String, String> details =
                ObstacleLines.ranked(List.of(first, second, second, rare), 3).details(ComparisonCode.LAG);
        assertThat(read(details).byCause()).isEqualTo(List.of(List.of(first, second), List.of(rare)));
        assertThat(read(details).omitted()).isOne();
        assertThat(details.get("left"))
                .as("for an older mirrorctl")
                .isEqualTo(String.join("\n", first.text(), rare.text(), second.text(), "and 1 more"));
    }

    @Test
    void noLineOfAnOlderCoordinatorIsHidden() {
        ObstacleLines found = read(Map.of("code", "LAG", "left", "a-0 lags\na-1 lags\nand 7 more"));
        assertThat(found.texts()).containsExactly("a-0 lags", "a-1 lags");
        assertThat(found.byCause()).hasSize(2);
        assertThat(found.omitted()).isEqualTo(7);
    }
}
