// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.testkit.junit.Golden;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DemoReportTest {
    private static final PartitionRow EQUAL = new PartitionRow(
            "demo-producers", 0, "producers", 1234, 1234, 3, 56, 789_012, true, 1200, 1100, true, List.of());
    private static final PartitionRow DIFFERENT = new PartitionRow(
            "demo-compacted",
            1,
            "compacted",
            90,
            88,
            3,
            7,
            4_096,
            false,
            80,
            80,
            false,
            List.of("demo-compacted-1 offset 88 MISSING_BATCH: source-1 has [88, 89], destination-2 has no batch"));

    private static DemoReport report(PartitionRow... rows) {
        return DemoReport.of("3.9.2", "4.4.0", 65_432, 12_345, List.of(rows), null);
    }

    @Test
    void equalityOfAllPartitionsIsReportedOnce() throws Exception {
        var report = report(EQUAL);
        assertThat(report.equal()).isTrue();
        Golden.check("demo-equal.txt", report.print(OutputFormat.TABLE));
    }

    @Test
    void eachDifferenceIsNamed() throws Exception {
        var report = report(EQUAL, DIFFERENT);
        assertThat(report.equal()).isFalse();
        Golden.check("demo-different.txt", report.print(OutputFormat.TABLE));
    }

    @Test
    void theJsonHasTheSameContent() throws Exception {
        Golden.check("demo-different.json", report(EQUAL, DIFFERENT).print(OutputFormat.JSON));
    }

    @Test
    void aRowWithAnotherEndOrAMissingReplicaIsNotEqual() {
        assertThat(EQUAL.equal()).isTrue();
        assertThat(new PartitionRow("t", 0, "s", 5, 4, 3, 1, 1, true, 1, 1, true, List.of()).equal())
                .isFalse();
        assertThat(new PartitionRow("t", 0, "s", 5, 5, 2, 1, 1, false, 1, 1, true, List.of()).equal())
                .isFalse();
        assertThat(new PartitionRow("t", 0, "s", 5, 5, 3, 1, 1, true, 1, 1, false, List.of()).equal())
                .isFalse();
        assertThat(new PartitionRow("t", 0, "s", 5, 5, 3, 1, 1, true, 1, 1, true, List.of("x")).equal())
                .isFalse();
    }

    @Test
    void anEmptyComparisonIsNotEqual() {
        assertThat(report().equal()).isFalse();
    }

    @Test
    void aRecordThatIsNeitherOnBothClustersNorSalvagedFailsTheDemo() {
        Accounts accounts = Accounts.of(
                Set.of("kept", "twice", "saved", "half", "gone"),
                Set.of("saved"),
                List.of("saved"),
                List.of(List.of("kept", "twice", "twice", "half"), List.of("kept", "twice")),
                Duration.ofMillis(1_250),
                Bank.Ledger.of(
                        List.of("once", "twice", "torn"),
                        List.of("once", "twice", "twice", "torn"),
                        List.of("once", "twice")));
        DemoReport report = new DemoReport(true, "4.4.0", "4.4.0", 1, 1, List.of(), accounts);

        assertThat(accounts).isEqualTo(new Accounts(5, 2, 1, 1, 2, 1, 1_250, new Bank.Ledger(3, 1)));
        assertThat(report.succeeded()).isFalse();
        assertThat(report.print(OutputFormat.TABLE)).contains("1 were salvaged and 2 are lost; 1 duplicate.");
    }
}
