// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Topic;
import io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Kind;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.statetopic.TopicOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The brokers and applications of a modelled source cluster. */
final class ModelSource {
    private static final List<Topic> TOPICS = Stream.of(
                    "in", "app-repartition", "app-changelog", "out", "transfers", "schemas", "offsets")
            .map(name -> new Topic(name, new UUID(0, name.hashCode()), 1, 2))
            .toList();
    static final List<Integer> REPARTITIONS = List.of(2, 3);
    static final List<Integer> INPUTS = List.of(0, 1);
    static final List<Integer> SCHEMAS = List.of(10, 11);
    static final List<Integer> OFFSETS = List.of(12, 13);
    static final TopicOrder ORDER = new TopicOrder(OrderSetting.parse("schemas>.*>offsets"));
    static final String PLAIN_GROUP = "plain";

    final Timeline time;
    final Scenario scenario;
    final List<Topic> topics;
    final List<Integer> compacted;
    final List<SourceLog> partitions;
    final List<SourceLog> offsetLogs;
    final List<SourceLog> transactionLogs;
    final List<ModelTransaction> transactions = new ArrayList<>();
    final List<ModelTask> tasks = new ArrayList<>();

    private long producerIds;

    ModelSource(Timeline time, Scenario scenario) {
        this.time = time;
        this.scenario = scenario;
        double[] clocks = {0, time.between(0, scenario.clocksApartMs()), scenario.clocksApartMs()};
        boolean ordered = scenario.has(Trait.ORDER);
        topics = ordered ? TOPICS : TOPICS.subList(0, 5);
        compacted = ordered ? List.of(4, 5, 10, 11, 12, 13) : List.of(4, 5);
        partitions = logs(2 * topics.size(), clocks);
        offsetLogs = logs(2, clocks);
        transactionLogs = logs(3, clocks);
        if (scenario.has(Trait.EXACTLY_ONCE_CONNECTOR)) {
            tasks.add(new ModelTask(this, "connector", List.of(), List.of(8, 13)));
            new ModelConnector(this, List.of(12)).poll();
        } else if (ordered) {
            new ModelConnector(this, OFFSETS).poll();
        }
        if (scenario.has(Trait.NO_TRANSACTIONS)) {
            consumePlain(0);
            time.after(time.between(0, 4_000), this::clean);
            return;
        }
        tasks.add(new ModelTask(this, "split-0", List.of(0), REPARTITIONS));
        producePlain(0);
        if (scenario.has(Trait.ELECTIONS)) {
            elect(clocks);
        }
        if (!scenario.has(Trait.METRONOME)) {
            tasks.add(new ModelTask(this, "split-1", List.of(1), REPARTITIONS));
            tasks.add(new ModelTask(this, "count-0", List.of(2), List.of(4, 6, 7)));
            tasks.add(new ModelTask(this, "count-1", List.of(3), List.of(5, 6, 7)));
            tasks.add(new ModelTask(this, "join", List.of(6, 7), List.of(8)));
            tasks.add(new ModelTask(this, "transfer", List.of(), List.of(1, 8, 9)));
            producePlain(9);
            consumePlain(7);
            consumePlain(9);
            time.after(time.between(0, 4_000), this::clean);
        }
    }

    private List<SourceLog> logs(int count, double[] clocks) {
        return IntStream.range(0, count)
                .mapToObj(number -> new SourceLog(number, time, clocks[time.below(clocks.length)]))
                .toList();
    }

    private void elect(double[] clocks) {
        List<SourceLog> logs = List.of(partitions, offsetLogs, transactionLogs).get(time.below(3));
        logs.get(time.below(logs.size())).clockOffset = clocks[time.below(clocks.length)];
        time.after(time.between(0, 2_000), () -> elect(clocks));
    }

    ModelTransaction.Producer newProducer(String task) {
        long id = producerIds++;
        return new ModelTransaction.Producer(task + "-" + id, id, (short) 0, !time.chance(scenario.version1()));
    }

    SourceLog offsetLog(String group) {
        return offsetLogs.get(Math.floorMod(group.hashCode(), offsetLogs.size()));
    }

    /** Runs the coordinator's side of EndTxn. The producer has its response before the markers are written. */
    void end(ModelTransaction transaction, boolean commit, Runnable responded, Runnable completed) {
        SourceLog log = transactionLogs.get((int) (transaction.producer.producerId() % transactionLogs.size()));
        Runnable written = Timeline.afterAll(
                transaction.logs.size(),
                () -> log.append(Kind.COMPLETE, transaction, List.of(), () -> {
                    transaction.completedAt = time.now();
                    completed.run();
                }));
        transaction.committed = commit;
        transaction.decidedAt = time.now();
        log.append(Kind.PREPARE, transaction, List.of(), () -> {
            transaction.acknowledgedAt = time.now();
            responded.run();
            transaction.logs.forEach(listed -> writeMarker(transaction, listed, written));
        });
    }

    private void writeMarker(ModelTransaction transaction, SourceLog log, Runnable written) {
        double delay = time.chance(0.02) ? time.between(5, 150) : time.between(0.1, 3);
        if (scenario.has(Trait.SLOW_MARKERS) && time.chance(0.01)) {
            delay = time.between(200, 2_500);
        }
        Runnable next = time.chance(0.03) ? () -> writeMarker(transaction, log, written) : written;
        time.after(
                delay,
                () -> log.append(transaction.committed ? Kind.COMMIT : Kind.ABORT, transaction, List.of(), next));
    }

    private void producePlain(int partition) {
        partitions.get(partition).append(Kind.DATA, null, List.of(), () -> {});
        time.after(time.between(1, scenario.has(Trait.SPARSE) ? 4_000 : 50), () -> producePlain(partition));
    }

    private void consumePlain(int partition) {
        Offset offset =
                new Offset(PLAIN_GROUP, partition, partitions.get(partition).lastStable(), "");
        offsetLog(PLAIN_GROUP).append(Kind.DATA, null, List.of(offset), () -> {});
        time.after(time.between(1, scenario.has(Trait.SPARSE) ? 6_000 : 400), () -> consumePlain(partition));
    }

    /** Compacts the compacted topics, and purges the repartition topic up to the commits that were acknowledged to its consumers. */
    private void clean() {
        double delay = scenario.has(Trait.GAPS) ? 0 : 4_000;
        for (int partition : compacted) {
            SourceLog log = partitions.get(partition);
            int limit = log.lastStable();
            time.after(delay, () -> log.compact(log.present, limit));
        }
        for (ModelTask task : tasks) {
            task.positions.forEach((partition, offset) -> {
                if (REPARTITIONS.contains(partition)) {
                    time.after(delay, () -> partitions.get(partition).start = offset);
                }
            });
        }
        time.after(time.between(500, 6_000), this::clean);
    }
}
