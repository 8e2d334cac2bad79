// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.assessment.FindingCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The alert rules fire when they should, and each has a test and a runbook. */
final class AlertRulesTest {
    private static final Path RULES = Path.of("prometheus", "kmirrord.rules.yml");
    private static final Path TESTS = Path.of("src", "test", "prometheus", "kmirrord.test.yml");
    private static final Path RUNBOOK = Path.of("..", "docs", "runbooks", "alerts.md");

    private static List<String> found(String regex, Path file) throws IOException {
        return Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void eachAlertFiresAloneAndNoneFiresOnAHealthyMirror() throws IOException, InterruptedException {
        Tool.assumeThere("promtool");
        Tool.output("promtool", "test", "rules", TESTS.toString());
    }

    /** A new finding must not leave the alerts silent while {@code describe} reports a problem. */
    @Test
    void everyFindingFiresAnAlert() throws IOException {
        // The operator sets the threshold of the lag, and a node that does not work cannot report findings.
        // YIELDING only explains LAGGING, and never appears without it.
        EnumSet<FindingCode> measuredDirectly = EnumSet.of(
                FindingCode.LAGGING,
                FindingCode.YIELDING,
                FindingCode.PAUSED,
                FindingCode.DAEMON_DOWN,
                FindingCode.BRIDGE_NOT_LINKED);

        assertThat(found("kmirrord_findings\\{code=~?\"([A-Z_|]+)", RULES).stream()
                        .flatMap(codes -> Stream.of(codes.split("\\|", -1)))
                        .map(FindingCode::valueOf))
                .hasSameElementsAs(EnumSet.complementOf(measuredDirectly));
    }

    @Test
    void eachAlertHasATestAndARunbook() throws IOException {
        List<String> alerts = found("^ +- alert: (\\w+)$", RULES);
        assertThat(alerts).hasSizeGreaterThan(10).doesNotHaveDuplicates();
        assertThat(found("^  - name: (Kmirrord\\w+)$", TESTS)).containsExactlyElementsOf(alerts);
        assertThat(found("^## (Kmirrord\\w+)$", RUNBOOK)).containsExactlyElementsOf(alerts);
        assertThat(found("runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#(\\w+)$", RULES))
                .containsExactlyElementsOf(alerts.stream()
                        .map(alert -> alert.toLowerCase(Locale.ROOT))
                        .toList());
    }
}
