// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.OFFSETS;
import static io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.TRANSACTIONS;

import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Reads both internal logs of a source. It keeps its positions when a read fails, and continues from them on the next connection.
 * Confined to one thread; calls block.
 */
final class SourceLogs {
    static final String SOURCE = "the source";

    final TransactionLog transactions;
    final OffsetsLog offsets;

    private final Map<TopicPartition, Long> transactionPositions;
    private final Map<TopicPartition, Long> offsetPositions;

    private SourceLogs(
            Map<TopicPartition, Long> transactionPositions,
            Map<TopicPartition, Long> offsetPositions,
            Coverage coverage,
            OffsetsLog offsets) {
        this.transactionPositions = new HashMap<>(transactionPositions);
        this.offsetPositions = new HashMap<>(offsetPositions);
        this.offsets = offsets;
        transactions = new TransactionLog(coverage, offsetPositions.size());
    }

    /** Starts at the source's current position. */
    static SourceLogs starting(WireClient client, ClusterGroups groups, Coverage coverage, GroupScope synced) {
        ClusterMetadata metadata = response(client.metadata(TopicSelection.names(TRANSACTIONS, OFFSETS)));
        List<TopicPartition> transactionLogs = partitions(metadata, TRANSACTIONS);
        List<TopicPartition> offsetLogs = partitions(metadata, OFFSETS);
        // Transactions that are prepared before these positions remain unknown. Everything below is read after them.
        Map<TopicPartition, Long> from = transactionLogs.isEmpty()
                ? Map.of()
                : response(LogScanner.offsets(SOURCE, client, transactionLogs, OffsetSpec.latest()));
        LogStarts stable = offsetLogs.isEmpty()
                ? new LogStarts(Map.of(), Map.of())
                : response(() -> groups.stableEnds(Set.copyOf(offsetLogs)));
        stable.failed().forEach((partition, why) -> {
            throw new NoAnswerException("the source's " + partition + " cannot be read: " + why);
        });
        List<Offset> initial = numbered(response(() -> committed(groups, synced)), coverage);
        return new SourceLogs(from, stable.starts(), coverage, new OffsetsLog(coverage, synced::means, initial));
    }

    /** Continues after the round of a base. */
    static SourceLogs continuing(Round.Base base, Round.Checkpoint checkpoint, Coverage coverage, GroupScope synced) {
        SourceLogs logs = new SourceLogs(
                byPartition(TRANSACTIONS, checkpoint.transactionLogs()),
                byPartition(OFFSETS, checkpoint.offsetLogs()),
                coverage,
                new OffsetsLog(coverage, synced::means, base.offsets()));
        logs.transactions.restore(base.pending(), checkpoint.nextTransaction());
        logs.offsets.restore(checkpoint.open());
        return logs;
    }

    private static Map<TopicPartition, Long> byPartition(String topic, List<Long> positions) {
        Map<TopicPartition, Long> byPartition = new HashMap<>();
        positions.forEach(position -> byPartition.put(new TopicPartition(topic, byPartition.size()), position));
        return byPartition;
    }

    private static List<Long> inOrder(Map<TopicPartition, Long> positions) {
        return positions.entrySet().stream()
                .sorted(Comparator.comparingInt(one -> one.getKey().partition()))
                .map(Map.Entry::getValue)
                .toList();
    }

    Round.Checkpoint checkpoint(String selection, String series, Redaction redaction, Round.@Nullable EntryId follows) {
        return new Round.Checkpoint(
                selection,
                series,
                inOrder(transactionPositions),
                inOrder(offsetPositions),
                transactions.nextNumber(),
                offsets.open().stream().map(redaction::of).toList(),
                follows);
    }

    static <T> T response(Supplier<T> calls) {
        return LogScanner.response(SOURCE, calls);
    }

    static <T> T response(CompletableFuture<T> response) {
        return LogScanner.response(SOURCE, response);
    }

    /** Returns the partitions of an internal topic; none if the source has not created it yet. */
    static List<TopicPartition> partitions(ClusterMetadata metadata, String name) {
        ClusterMetadata.Topic topic = metadata.topic(name);
        if (topic == null || topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            return List.of();
        }
        if (topic.error() != Errors.NONE) {
            throw LogScanner.failed(SOURCE, name, topic.error());
        }
        return topic.partitions().stream()
                .map(partition -> new TopicPartition(name, partition.partition()))
                .toList();
    }

    /** Requests the offsets of all synced groups. A group that is missed would lose its offsets if its next transaction is undone. */
    static GroupOffsets committed(ClusterGroups groups, GroupScope synced) {
        GroupList list = groups.list(synced);
        if (!list.isComplete()) {
            throw new NoAnswerException("the source's groups cannot all be listed: "
                    + (list.problems().isEmpty()
                            ? GroupList.remedy(list.hidden())
                            : String.join("; ", list.problems())));
        }
        GroupOffsets committed = groups.offsets(synced.of(list));
        committed.failed().forEach((group, why) -> {
            throw new NoAnswerException("the offsets of group '" + group + "' cannot be read on the source: " + why);
        });
        return committed;
    }

    /** Returns the offsets in the partitions of a recording. */
    static List<Offset> numbered(GroupOffsets committed, Coverage coverage) {
        List<Offset> offsets = new ArrayList<>();
        committed
                .offsets()
                .forEach((group, own) -> own.forEach((partition, offset) -> {
                    if (coverage.ofLocal(partition) != Coverage.NONE) {
                        offsets.add(new Offset(group, coverage.ofLocal(partition), offset.offset(), offset.metadata()));
                    }
                }));
        return offsets;
    }

    /** @throws Discontinuity if the source has internal log partitions other than those being read */
    void checkPartitions(ClusterMetadata metadata) {
        // A broker that has just started can lack a topic.
        if (partitions(metadata, OFFSETS).size() > offsetPositions.size()
                || partitions(metadata, TRANSACTIONS).size() > transactionPositions.size()) {
            throw new Discontinuity("the source has created partitions of " + OFFSETS + " or " + TRANSACTIONS);
        }
    }

    /** @param metadata the client's latest, with both internal topics */
    Scanners open(WireClient client, ClusterMetadata metadata) {
        return new Scanners(
                client,
                new LogScanner(SOURCE, client, metadata, transactionPositions),
                new LogScanner(SOURCE, client, metadata, offsetPositions));
    }

    /** Reads the logs over one connection. After a failure, it must be closed. */
    final class Scanners implements AutoCloseable {
        private final WireClient client;
        private final LogScanner transactionScanner;
        private final LogScanner offsetScanner;

        private Scanners(WireClient client, LogScanner transactionScanner, LogScanner offsetScanner) {
            this.client = client;
            this.transactionScanner = transactionScanner;
            this.offsetScanner = offsetScanner;
        }

        /** A source without a transaction log has no transactions, but each round must show that it still has no log. */
        void readTransactions() {
            if (transactionPositions.isEmpty()) {
                checkPartitions(response(client.metadata(TopicSelection.names(TRANSACTIONS))));
            }
            read(transactionScanner, transactionPositions, transactions::take);
        }

        /** @param recorded false before the first round, whose commits no plan needs, and which may start hours back */
        void readOffsets(boolean recorded) {
            read(offsetScanner, offsetPositions, (log, batch) -> {
                offsets.take(log, batch);
                if (!recorded) {
                    offsets.drain();
                }
            });
        }

        @Override
        public void close() {
            transactionScanner.close();
            offsetScanner.close();
        }
    }

    private static void read(
            LogScanner scanner, Map<TopicPartition, Long> positions, BiConsumer<Integer, RecordBatch> handler) {
        try {
            scanner.read((partition, batch) -> {
                if (!LogScanner.isComplete(scanner.position(partition), batch)) {
                    throw new Discontinuity("the source compacted " + partition + " before it was read");
                }
                Optional<String> damage = LogScanner.damage(batch);
                if (damage.isPresent() || batch.baseOffset() < scanner.position(partition)) {
                    throw new Discontinuity(
                            "the source's " + partition + " has a damaged " + damage.orElse("or replaced batch"));
                }
                handler.accept(partition.partition(), batch);
                positions.put(partition, batch.nextOffset());
            });
        } catch (NoAnswerException e) {
            // Neither a lost nor a damaged batch can be read later.
            throw e.reason() instanceof OffsetOutOfRangeException
                            || e.reason() instanceof CorruptRecordException
                            || e.reason() instanceof InvalidRecordException
                    ? new Discontinuity(String.valueOf(e.getMessage()))
                    : e;
        }
    }
}
