// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Finds the records that a salvage has whole, and that may belong to a transaction which is incomplete in another partition. Not thread-safe. */
final class TransactionParts {
    private record Part(int epoch, long first, long last, long records) {
        Part plus(Part later) {
            return new Part(later.epoch, first, later.last, records + later.records);
        }
    }

    private final SelectedSalvage selected;
    private final LostRange range;
    private final Map<Long, List<IncompleteTransaction>> incomplete;
    private final List<ReplayReport.Transaction> reported;
    private final Map<Long, Part> open = new HashMap<>();
    private final Map<Long, Part> found = new TreeMap<>();

    /** @param reported the rows that the salvage already has */
    TransactionParts(
            SelectedSalvage selected,
            Collection<IncompleteTransaction> incomplete,
            List<ReplayReport.Transaction> reported) {
        this.selected = selected;
        this.range = selected.range().orElse(LostRange.startingAt(0));
        this.incomplete = incomplete.stream().collect(Collectors.groupingBy(IncompleteTransaction::producerId));
        this.reported = reported;
    }

    /** Reads the file, and returns one row per producer. Call it once. */
    List<ReplayReport.Transaction> read(Consumer<String> progress) throws IOException {
        new SalvageFile(selected.salvage(), progress).read(0, (batch, position) -> add(batch));
        return found.entrySet().stream()
                .map(one -> new ReplayReport.Transaction(
                        selected.id(),
                        selected.salvage().topic(),
                        selected.salvage().partition(),
                        one.getKey(),
                        ReplayReport.Kind.OTHER_PART,
                        one.getValue().first(),
                        one.getValue().last(),
                        one.getValue().records()))
                .toList();
    }

    private void add(RecordBatch batch) {
        long producerId = batch.producerId();
        if (!batch.isTransactional()
                || !incomplete.containsKey(producerId)
                || !range.contains(batch.lastOffset(), batch.partitionLeaderEpoch())) {
            return;
        }
        if (batch.isControlBatch()) {
            SalvageFile.records(batch, marker -> end(batch, ControlRecordType.parse(marker.key())));
        } else {
            Integer count = batch.countOrNull();
            Part part =
                    new Part(batch.producerEpoch(), batch.baseOffset(), batch.lastOffset(), count == null ? 1 : count);
            open.merge(producerId, part, Part::plus);
        }
    }

    private void end(RecordBatch marker, ControlRecordType type) {
        long producerId = marker.producerId();
        Part part = open.remove(producerId);
        if (part != null
                && type == ControlRecordType.COMMIT
                && reported.stream().noneMatch(row -> row.producerId() == producerId && row.lastOffset() == part.last())
                && incomplete.getOrDefault(producerId, List.of()).stream()
                        .anyMatch(one -> one.mayBe(part.epoch(), marker.producerEpoch()))) {
            found.merge(producerId, part, Part::plus);
        }
    }
}
