// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.ModelTransaction.Read;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Entry;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Kind;
import io.kmirrord.statemachine.Rewind.Target;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Applies a failover to the modelled destination, without changing it, and compares the result with the ground truth. */
final class Oracle {
    static final String DATA_AHEAD = "data is ahead of its schema";
    static final String OFFSETS_AHEAD = "offsets are ahead of their data";

    final List<String> violations = new ArrayList<>();

    private final ModelSource source;
    private final List<ModelReplica> replicas;
    private final Map<Integer, Target> targets;
    private final Map<Offset.Key, Long> offsets = new HashMap<>();
    /** By partition, the records that are committed after the failover, including those that were cleaned. */
    private final Map<Integer, BitSet> surviving = new HashMap<>();
    /** The transactions that have an effect after the failover. */
    private final BitSet present = new BitSet();
    /** The transactions that lack an effect after the failover. */
    private final BitSet absent = new BitSet();

    Oracle(ModelSource source, List<ModelReplica> replicas, Map<Integer, Target> targets, List<Offset> offsets) {
        this.source = source;
        this.replicas = replicas;
        this.targets = targets;
        offsets.forEach(offset -> this.offsets.put(offset.key(), offset.offset()));
        targets.forEach(this::apply);
        checkTransactions();
        targets.forEach(this::checkPartition);
        checkOrder();
    }

    /** No record survives that was sent after a lost record of an earlier stage had been acknowledged. */
    private void checkOrder() {
        double[] firstLost = {Double.MAX_VALUE, Double.MAX_VALUE, Double.MAX_VALUE};
        double[] lastKept = new double[firstLost.length];
        surviving.forEach((partition, records) -> {
            SourceLog log = source.partitions.get(partition);
            for (int at = 0; at < log.highWatermark; at++) {
                Entry entry = log.entries.get(at);
                ModelTransaction one = entry.transaction();
                if (entry.kind() != Kind.DATA || (one != null && !one.committed)) {
                    continue;
                }
                int stage = one == null ? stage(partition) : stage(one);
                if (records.get(at)) {
                    lastKept[stage] = Math.max(lastKept[stage], entry.appendedAt());
                } else {
                    firstLost[stage] =
                            Math.min(firstLost[stage], one == null ? log.acknowledgedAt.get(at) : one.acknowledgedAt);
                }
            }
        });
        require(lastKept[1] < firstLost[0], DATA_AHEAD, lastKept[1]);
        require(lastKept[2] < Math.min(firstLost[0], firstLost[1]), OFFSETS_AHEAD, lastKept[2]);
    }

    private int stage(ModelTransaction transaction) {
        return transaction.logs.stream()
                .filter(log -> source.partitions.contains(log) && targets.containsKey(log.number))
                .mapToInt(log -> stage(log.number))
                .min()
                .orElseThrow();
    }

    private static int stage(int partition) {
        return ModelSource.SCHEMAS.contains(partition) ? 0 : ModelSource.OFFSETS.contains(partition) ? 2 : 1;
    }

    /** Returns the longest time between the first and the last entry that one of these partitions loses by truncation. */
    long truncatedMs(List<Integer> partitions) {
        double most = 0;
        for (int partition : partitions) {
            Target target = targets.get(partition);
            if (target != null && target.end() < replicas.get(partition).end) {
                List<Entry> entries = source.partitions.get(partition).entries;
                most = Math.max(
                        most,
                        entries.get(replicas.get(partition).end - 1).appendedAt()
                                - entries.get((int) target.end()).appendedAt());
            }
        }
        return (long) most;
    }

    /** Returns by how long the oldest lost transaction precedes the first entry that any partition lacks. */
    long extraLossMs() {
        double slowest = source.time.now();
        for (int partition : targets.keySet()) {
            ModelReplica replica = replicas.get(partition);
            if (replica.end < replica.log.entries.size()) {
                slowest = Math.min(slowest, replica.log.entries.get(replica.end).appendedAt());
            }
        }
        double point = absent.stream()
                .mapToObj(source.transactions::get)
                .filter(one -> one.committed)
                .mapToDouble(one -> one.decidedAt)
                .min()
                .orElse(slowest);
        return (long) Math.max(0, slowest - point);
    }

    /** Goes backwards, because the next marker of a producer id decides on a record, as for a consumer. */
    private void apply(int partition, Target target) {
        List<Entry> entries = replicas.get(partition).log.entries;
        Set<Long> committing = new HashSet<>(target.commits());
        BitSet records = new BitSet();
        for (int at = entries.size() - 1; at >= 0; at--) {
            Entry entry = entries.get(at);
            ModelTransaction one = entry.transaction();
            boolean retained = at < target.end();
            if (one == null) {
                records.set(at, retained);
            } else if (entry.kind() == Kind.DATA) {
                records.set(at, retained && committing.contains(one.producer.producerId()));
                (records.get(at) ? present : absent).set(one.number);
            } else if (retained && entry.kind() == Kind.COMMIT) {
                committing.add(one.producer.producerId());
            } else if (retained) {
                committing.remove(one.producer.producerId());
            }
        }
        surviving.put(partition, records);
    }

    private long offset(String group, int partition) {
        return offsets.getOrDefault(new Offset.Key(group, partition), 0L);
    }

    private void checkTransactions() {
        Set<String> interrupted = new HashSet<>();
        Map<Offset.Key, Long> expected = new HashMap<>();
        for (ModelTransaction one : source.transactions) {
            if (!one.committed) {
                require(!present.get(one.number), "not committed on the source", one);
                continue;
            }
            for (Read read : one.reads) {
                if (!targets.containsKey(read.partition())) {
                    continue;
                }
                boolean consumed = offset(one.task, read.partition()) >= read.until();
                (consumed ? present : absent).set(one.number);
                if (consumed) {
                    expected.put(new Offset.Key(one.task, read.partition()), (long) read.until());
                    require(isIntact(read), "input is missing", one);
                }
            }
            if (present.get(one.number)) {
                require(!absent.get(one.number), "torn", one);
                require(!interrupted.contains(one.task), "its predecessor is missing", one);
            } else if (absent.get(one.number)) {
                interrupted.add(one.task);
            }
        }
        offsets.forEach((key, offset) -> require(
                key.group().equals(ModelSource.PLAIN_GROUP) || offset.equals(expected.get(key)),
                "no transaction committed this offset",
                key));
    }

    private boolean isIntact(Read read) {
        List<Entry> entries = replicas.get(read.partition()).log.entries;
        BitSet records = surviving.getOrDefault(read.partition(), new BitSet());
        for (int at = read.from(); at < read.until(); at++) {
            Entry entry = entries.get(at);
            boolean delivered =
                    entry.kind() == Kind.DATA && (entry.transaction() == null || entry.transaction().committed);
            if (delivered && !records.get(at)) {
                return false;
            }
        }
        return true;
    }

    private void checkPartition(int partition, Target target) {
        ModelReplica replica = replicas.get(partition);
        BitSet records = surviving.getOrDefault(partition, new BitSet());
        require(
                target.end() >= replica.start && target.end() <= replica.end,
                "the end is outside of the log",
                partition);
        require(
                target.lastEpoch() == -1 || target.lastEpoch() == ModelReplica.leaderEpoch(target.end() - 1),
                "wrong leader epoch",
                partition);
        offsets.forEach((key, offset) ->
                require(key.partition() != partition || offset <= target.end(), "offset beyond the end", key));
        Read plain = new Read(partition, 0, (int) offset(ModelSource.PLAIN_GROUP, partition));
        require(isIntact(plain), "a plain group has consumed what is undone", partition);
        for (ModelTask task : source.tasks) {
            if (task.positions.containsKey(partition)) {
                int next = records.nextSetBit((int) offset(task.name, partition));
                require(next < 0 || next >= replica.start, "unprocessed input is purged", partition);
            }
        }
        if (source.compacted.contains(partition)) {
            BitSet keys = new BitSet();
            for (int at = records.length() - 1; at >= 0; at = records.previousSetBit(at - 1)) {
                int key = replica.log.entries.get(at).key();
                require(keys.get(key) || replica.present.get(at), "state is lost to compaction", partition);
                keys.set(key);
            }
        }
    }

    private void require(boolean condition, String violation, Object subject) {
        if (!condition) {
            violations.add(violation + ": " + subject);
        }
    }
}
