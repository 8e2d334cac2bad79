// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.export;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateStats;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.codec.ExportFormat;
import io.kmirrord.statetopic.codec.ExportFormat.Header;
import io.kmirrord.statetopic.kafka.Topics;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/**
 * The state topic as a file: JSON lines, a header first. Stateless; thread-safe.
 *
 * <p>An export contains every record of the view. It omits the records that this release cannot read, which {@link StateStats#unreadable}
 * counts.
 */
public final class StateExport {
    private static final int RECORDS_PER_WRITE = 500;

    private StateExport() {}

    /**
     * Reads the topic to its end and writes its records. Flushes the output but does not close it.
     *
     * @param out written to on the view's thread
     * @param nowMs wall clock
     * @return number of records; fails with {@link StateTopicException}, {@link UncheckedIOException}
     */
    public static CompletableFuture<Integer> export(StateTopic topic, StateTopicConfig config, Writer out, long nowMs) {
        return topic.readToEnd(StateView::records).thenApply(records -> {
            ExportFormat format = new ExportFormat();
            Header header = new Header(
                    topic.clusterId(), config.stateTopic(), topic.topicId().toString(), nowMs, records.size());
            try {
                out.write(format.line(header) + "\n");
                for (String line : records.stream().map(format::line).sorted().toList()) {
                    out.write(line + "\n");
                }
                out.flush();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write the export", e);
            }
            return records.size();
        });
    }

    /**
     * Reads and validates a whole export, then writes its records. The last write marks this topic as the continuation of the exported one,
     * so that daemons that followed the old topic follow this one. Heartbeats are omitted because they are stale. The result is the join of
     * the existing and the imported records. Idempotent. Blocks while it reads the file.
     *
     * @param force also import into a topic that is not empty, and from another cluster
     * @return number of records written; fails with {@link StateTopicException} INVALID, NOT_EMPTY, or those of the writer
     * @throws StateTopicException INVALID, with the line number
     */
    public static CompletableFuture<Integer> importInto(
            StateTopic topic, StateWriter writer, Reader in, boolean force) {
        Parsed parsed = parse(in);
        if (!force && !parsed.header().clusterId().equals(topic.clusterId())) {
            throw new StateTopicException(
                    Reason.INVALID,
                    "the export is from cluster " + parsed.header().clusterId() + ", but this is cluster "
                            + topic.clusterId()
                            + ": its states describe another cluster's logs. Connect to the right cluster, or use --force");
        }
        return topic.readToEnd(StateExport::contents).thenCompose(present -> {
            if (present > 0 && !force) {
                return CompletableFuture.failedFuture(
                        new StateTopicException(
                                Reason.NOT_EMPTY,
                                "the state topic already contains " + Plural.of(present, "record")
                                        + ". An import merges the file into the topic, and the newest records win; use --force to merge"));
            }
            return write(writer, parsed.records())
                    .thenCompose(written -> continueAs(topic, writer, parsed).thenApply(done -> written));
        });
    }

    /** Written last: daemons follow the topic only once it is whole. */
    private static CompletableFuture<Void> continueAs(StateTopic topic, StateWriter writer, Parsed parsed) {
        return parsed.topicId().equals(topic.topicId())
                ? CompletableFuture.completedFuture(null)
                : writer.write(List.of(new StateRecord(
                        new RecordKey.RestoredFrom(Topics.id(parsed.topicId())),
                        new RecordValue.RestoredFrom(parsed.header().atMs()))));
    }

    private static int contents(StateView view) {
        return (int) view.records().stream().filter(StateExport::isState).count();
    }

    private static boolean isState(StateRecord record) {
        return isKept(record) && !(record.key() instanceof RecordKey.RestoredFrom);
    }

    private static boolean isKept(StateRecord record) {
        return !(record.key() instanceof RecordKey.Magic)
                && !(record.key() instanceof RecordKey.Heartbeat)
                && !(record.key() instanceof RecordKey.ReplicaOrder)
                && !(record.key() instanceof RecordKey.RpoReport);
    }

    /** An RPO limit may have been released since the export. */
    private static StateRecord withoutProof(StateRecord record) {
        return record.value() instanceof RpoLimit limit
                ? new StateRecord(record.key(), limit.withProven(false))
                : record;
    }

    private static CompletableFuture<Integer> write(StateWriter writer, List<StateRecord> records) {
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int from = 0; from < records.size(); from += RECORDS_PER_WRITE) {
            writes.add(writer.write(records.subList(from, Math.min(records.size(), from + RECORDS_PER_WRITE))));
        }
        return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).thenApply(done -> records.size());
    }

    /** The writer would reject the record only after others were written. */
    private static StateRecord withinLimit(StateRecord record) throws IOException {
        long bytes = RecordSize.of(RecordSize.fitted(record));
        if (bytes > RecordSize.MAX_BYTES) {
            throw new IOException("the record has " + bytes + " bytes; accepted: up to " + RecordSize.MAX_BYTES);
        }
        return record;
    }

    private record Parsed(Header header, Uuid topicId, List<StateRecord> records) {}

    private static Uuid id(Header header) throws IOException {
        try {
            return Uuid.fromString(header.topicId());
        } catch (IllegalArgumentException e) {
            throw new IOException("topicId '" + header.topicId() + "'; accepted: the id of a topic", e);
        }
    }

    private static Parsed parse(Reader in) {
        ExportFormat format = new ExportFormat();
        BufferedReader lines = new BufferedReader(in);
        int number = 1;
        try {
            String first = lines.readLine();
            Header header = format.header(first == null ? "" : first);
            List<StateRecord> records = new ArrayList<>();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                if (!line.isBlank()) {
                    records.add(withinLimit(format.record(line)));
                }
            }
            if (records.size() != header.records()) {
                throw new IOException("the header declares " + Plural.of(header.records(), "record")
                        + ", but the file has " + records.size() + ": the file is incomplete");
            }
            return new Parsed(
                    header,
                    id(header),
                    records.stream()
                            .filter(StateExport::isKept)
                            .map(StateExport::withoutProof)
                            .toList());
        } catch (IOException e) {
            throw new StateTopicException(
                    Reason.INVALID,
                    "line " + number + " of the export: " + e.getMessage() + ". Nothing was written",
                    e);
        }
    }
}
