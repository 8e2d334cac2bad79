// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.ModelTransaction.Producer;
import io.kmirrord.daemon.coordinator.consistent.plan.ModelTransaction.Read;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Kind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A consume-transform-produce loop on the modelled source. Without inputs it is a producer that commits no offsets. */
final class ModelTask {
    final String name;
    /** By input partition, the committed offset. */
    final Map<Integer, Integer> positions = new TreeMap<>();

    private final ModelSource source;
    private final Timeline time;
    private final List<Integer> outputs;
    private Producer producer;
    private int burst;

    ModelTask(ModelSource source, String name, List<Integer> inputs, List<Integer> outputs) {
        this.source = source;
        this.name = name;
        this.outputs = outputs;
        time = source.time;
        producer = source.newProducer(name);
        inputs.forEach(partition -> positions.put(partition, 0));
        time.after(time.between(0, 100), this::start);
    }

    private boolean has(Trait trait) {
        return source.scenario.has(trait);
    }

    private List<Read> poll() {
        return positions.entrySet().stream()
                .map(at -> new Read(
                        at.getKey(),
                        at.getValue(),
                        source.partitions.get(at.getKey()).lastStable()))
                .filter(read -> read.until() > read.from())
                .toList();
    }

    private void start() {
        if (!positions.isEmpty() && poll().isEmpty()) {
            time.after(time.between(1, 30), this::start);
            return;
        }
        if (producer.ownEpoch()) {
            producer = producer.bumped();
        }
        ModelTransaction transaction = new ModelTransaction(source.transactions.size(), name, producer, time.now());
        source.transactions.add(transaction);
        produce(transaction, () -> time.after(duration(), () -> finish(transaction)));
    }

    private double duration() {
        if (has(Trait.METRONOME)) {
            return has(Trait.FIXED_RATE) ? 100 - time.now() % 100 : time.between(85, 90);
        }
        if (has(Trait.BACK_TO_BACK) || burst-- > 0) {
            return 0;
        }
        if (time.chance(0.03)) {
            burst = time.below(12);
        }
        return time.chance(0.004) ? time.between(1_000, 10_000) : time.between(60, 120);
    }

    private void produce(ModelTransaction transaction, Runnable acknowledged) {
        Runnable one = Timeline.afterAll(outputs.size(), acknowledged);
        for (int partition : outputs) {
            boolean required = positions.isEmpty() && transaction.logs.isEmpty();
            if (required || has(Trait.METRONOME) || time.chance(0.6)) {
                source.partitions.get(partition).append(Kind.DATA, transaction, List.of(), one);
            } else {
                one.run();
            }
        }
    }

    /** Polls immediately before the commit, so that dependent transactions are closer in time than the clock skew. */
    private void finish(ModelTransaction transaction) {
        transaction.reads.addAll(poll());
        List<Offset> offsets = transaction.reads.stream()
                .map(read -> new Offset(name, read.partition(), read.until(), ""))
                .toList();
        produce(transaction, () -> {
            if (offsets.isEmpty()) {
                end(transaction);
            } else {
                source.offsetLog(name).append(Kind.DATA, transaction, offsets, () -> end(transaction));
            }
        });
    }

    private void end(ModelTransaction transaction) {
        boolean commit = has(Trait.METRONOME) || time.chance(0.95);
        Runnable responded = () -> {
            if (commit) {
                transaction.reads.forEach(read -> positions.put(read.partition(), read.until()));
            }
        };
        source.end(transaction, commit, responded, this::next);
    }

    private void next() {
        if (!has(Trait.METRONOME) && !has(Trait.BACK_TO_BACK) && time.chance(0.03)) {
            // A rebalance moves the task to another producer, and a restart keeps the transactional id.
            producer = positions.isEmpty() || time.chance(0.3) ? producer.bumped() : source.newProducer(name);
        }
        time.after(
                has(Trait.SPARSE) && positions.isEmpty() ? time.between(0, 4_000) : time.between(0.1, 2), this::start);
    }
}
