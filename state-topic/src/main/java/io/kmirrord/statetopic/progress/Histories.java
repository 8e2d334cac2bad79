// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressHistory;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.codec.RawReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the histories of partitions from progress records. Of a series of reports that {@linkplain RawReport#continues continue} each
 * other, it decodes only the first and the last, because the others do not change a {@link ProgressHistory}. What cannot be read is
 * skipped and logged. Not thread-safe.
 */
final class Histories {

    private static final Logger LOG = LoggerFactory.getLogger(Histories.class);

    private final ProgressCodec codec;
    private final boolean skipsSeries;
    private final Map<PartitionId, ProgressHistory> histories = new HashMap<>();
    private final Map<String, Latest> series = new HashMap<>();

    /** Whether an unreadable report may have hidden readable ones. */
    private boolean incomplete;

    /** The last report of a series so far. */
    private record Latest(RawReport report, boolean recent, boolean decoded) {}

    private Histories(ProgressCodec codec, boolean skipsSeries) {
        this.codec = codec;
        this.skipsSeries = skipsSeries;
    }

    /** @param records {@linkplain #add adds} all records; is called again if every report has to be decoded */
    static Map<PartitionId, ProgressHistory> of(ProgressCodec codec, Consumer<Histories> records) {
        Histories read = new Histories(codec, true);
        records.accept(read);
        read.endSeries();
        if (read.incomplete) {
            read = new Histories(codec, false);
            records.accept(read);
        }
        return read.histories;
    }

    /** @param recent whether the record is at most a few minutes old */
    void add(ConsumerRecord<byte[], byte[]> record, boolean recent) {
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        Optional<List<RawReport>> reports = skipsSeries ? RawReport.split(value) : Optional.empty();
        if (reports.isPresent()) {
            reports.get().forEach(report -> add(report, recent));
            return;
        }
        endSeries();
        try {
            codec.decode(value).forEach(report -> apply(report, recent));
        } catch (IOException e) {
            LOG.warn(
                    "Skipped offset {} of {}-{}: {}",
                    record.offset(),
                    record.topic(),
                    record.partition(),
                    e.toString());
        }
    }

    private void add(RawReport report, boolean recent) {
        Latest previous = series.put(report.partition(), new Latest(report, recent, false));
        if (previous != null) {
            if (previous.recent() == recent && report.continues(previous.report())) {
                return;
            }
            end(previous);
        }
        if (decode(report, recent)) {
            series.put(report.partition(), new Latest(report, recent, true));
        } else {
            series.remove(report.partition());
        }
    }

    private void endSeries() {
        // One by one, so that the heap never holds all reports in both forms.
        for (Iterator<Latest> open = series.values().iterator(); open.hasNext(); open.remove()) {
            end(open.next());
        }
    }

    private void end(Latest last) {
        if (!last.decoded()) {
            decode(last.report(), last.recent());
        }
    }

    /** Returns whether a series can start with the report. After one without a leader epoch, the time of each report matters. */
    private boolean decode(RawReport report, boolean recent) {
        try {
            return apply(codec.decode(report), recent).newest().leaderEpoch() >= 0;
        } catch (IOException e) {
            LOG.debug("A progress report is unreadable, so every record will be decoded", e);
            incomplete = true;
            return false;
        }
    }

    private ProgressHistory apply(PartitionProgress report, boolean recent) {
        ProgressHistory before = histories.get(report.partition());
        ProgressHistory after = before == null ? ProgressHistory.of(report, recent) : before.with(report, recent);
        histories.put(report.partition(), after);
        return after;
    }
}
