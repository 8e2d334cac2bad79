// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.model.view.RecordValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects a replay's incomplete transactions, and names every partition that they may have written to. For one use by one thread. */
final class TransactionReview {
    private final List<ReplayReport.Transaction> rows = new ArrayList<>();
    private final Map<IncompleteTransaction, String> found = new LinkedHashMap<>();
    private final Set<String> unexamined = new TreeSet<>();

    /** @param rewound whether a consistent failover has lost the records */
    void add(LostRecords lost, boolean rewound) {
        for (int i = 0; i < lost.incomplete().size(); i++) {
            ReplayReport.Transaction reported = lost.transactions().get(i);
            ReplayReport.Transaction row = rewound ? reported.rewound() : reported;
            rows.add(row);
            found.put(lost.incomplete().get(i), row.kind() + " in " + row.topic() + "-" + row.partition());
        }
    }

    /**
     * Searches salvages for the other parts of these transactions. It reads nothing unless there is one. Blocks.
     *
     * @param earlier the transactions that earlier runs have found, on any host
     * @param partitions the names of all partitions of the mirror
     */
    void complete(
            Collection<SelectedSalvage> salvages,
            Set<IncompleteTransaction> earlier,
            Collection<String> partitions,
            ProgressLines progress) {
        Set<IncompleteTransaction> all = new HashSet<>(earlier);
        all.addAll(found.keySet());
        if (all.isEmpty()) {
            return;
        }
        Map<String, List<ReplayReport.Transaction>> bySalvage =
                rows.stream().collect(Collectors.groupingBy(ReplayReport.Transaction::salvage));
        Set<String> unread = new HashSet<>();
        unexamined.addAll(partitions);
        for (SelectedSalvage one : salvages) {
            RecordValue.Salvage salvage = one.salvage();
            String partition = salvage.topic() + "-" + salvage.partition();
            try {
                rows.addAll(new TransactionParts(one, all, bySalvage.getOrDefault(one.id(), List.of()))
                        .read(part -> progress.update(one.id() + ": searching for transactions, " + part)));
                unexamined.remove(partition);
            } catch (IOException | CliException e) {
                // The file is on another host or damaged, which its replay reports.
                unread.add(partition);
            }
        }
        unexamined.addAll(unread);
    }

    List<ReplayReport.Transaction> rows() {
        return List.copyOf(rows);
    }

    /** Returns the partitions in which the reported transactions may have further records. Applications have read none of an undone one. */
    List<String> unexamined() {
        return rows.stream().allMatch(row -> row.kind() == ReplayReport.Kind.UNDONE)
                ? List.of()
                : List.copyOf(unexamined);
    }

    /** Returns the details of the history entry. */
    Map<String, String> details() {
        return found.entrySet().stream()
                .collect(Collectors.toMap(one -> one.getKey().detail(), Map.Entry::getValue));
    }
}
