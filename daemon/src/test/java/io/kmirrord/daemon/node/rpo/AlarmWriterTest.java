// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlarmWriterTest {
    @ParameterizedTest
    @CsvSource({"20, 1000", "245, 500"})
    void aReportFitsIntoARecordAndKeepsTheExceededLimits(int nameLength, int expectedAlarms) {
        String mirror = "m".repeat(100);
        List<String> topics = IntStream.range(0, Limit.MAX_TOPICS)
                .mapToObj(number -> "t".repeat(nameLength) + (1_000 + number))
                .toList();
        String closed = topics.get(topics.size() - 1);
        RecordKey key = new RecordKey.RpoReport(1, true);

        RpoReport report = AlarmWriter.fitted(
                key,
                topics.stream()
                        .map(topic -> new RpoReport.Alarm(mirror, topic, topic.equals(closed)))
                        .toList(),
                List.of(new RpoReport.Enforced(mirror, "east", 1_000, 0, topics.size(), topics, topics)));

        assertThat(RecordSize.fits(new StateRecord(key, report))).isTrue();
        assertThat(report.alarms()).hasSize(expectedAlarms).startsWith(new RpoReport.Alarm(mirror, closed, true));
    }
}
