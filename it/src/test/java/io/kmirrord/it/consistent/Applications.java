// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** One run of both applications on one cluster. Not thread-safe. */
record Applications(Counting counting, Bank bank) implements AutoCloseable {
    static final String FIRST_RUN = "first";

    private static final String SECOND_RUN = "second";
    private static final int MIN_EVENTS = 100;
    private static final int MIN_TRANSFERS = 10;

    /** Creates the topics and starts the applications without input. {@code dir} gets the state directory. */
    static Applications start(KafkaCluster cluster, Names names, Path dir, boolean eagerCompaction) {
        names.userTopics()
                .forEach(topic -> Records.create(
                        cluster, topic, Names.PARTITIONS, cluster.brokers().size()));
        return run(cluster, names, FIRST_RUN, dir, eagerCompaction);
    }

    /** Restarts the applications with an empty state directory, gives them more input, and checks their complete results. */
    static List<Verdict> restartAndCheck(
            KafkaCluster cluster, ClusterOffsets offsets, Names names, Path dir, long seed) {
        return restartAndCheck(cluster, offsets, names, SECOND_RUN, dir, seed);
    }

    /** As the other overload, for a run with its own name. */
    static List<Verdict> restartAndCheck(
            KafkaCluster cluster, ClusterOffsets offsets, Names names, String run, Path dir, long seed) {
        try (Applications second = run(cluster, names, run, dir, false)) {
            second.feed(seed);
            second.await(
                    "more input was sent",
                    () -> second.counting.sent() >= MIN_EVENTS && second.bank.transfers() >= MIN_TRANSFERS);
            second.counting.stopInput();
            second.bank.stopInput();
            Verdict transfers = second.bank.check(offsets);
            List<Verdict> verdicts = List.of(second.counting.check(offsets), transfers);
            second.stop();
            return verdicts;
        }
    }

    static Applications run(KafkaCluster cluster, Names names, String run, Path dir, boolean eagerCompaction) {
        Path stateDir = dir.resolve(names.mirror() + "-state-" + run);
        return new Applications(
                new Counting(cluster, names, run, stateDir, eagerCompaction), new Bank(cluster, names, run));
    }

    void feed(long seed) {
        counting.feed(seed);
        bank.feed(seed);
    }

    /** Waits for a condition, and fails immediately if an application does. */
    void await(String description, BooleanSupplier condition) {
        Await.until(description, () -> {
            counting.requireHealthy();
            bank.requireHealthy();
            return condition.getAsBoolean();
        });
    }

    /** Waits until the tellers have committed this many more transfers, and both applications have produced more output. */
    void awaitProgress(int transfers) {
        long target = bank.transfers() + transfers;
        long counted = counting.counted();
        long booked = bank.booked();
        await(
                "both applications make progress",
                () -> bank.transfers() >= target
                        && bank.booked() > booked
                        && counting.counted() >= counted + MIN_EVENTS);
    }

    void stop() {
        counting.stop();
        bank.stop();
    }

    /** Stops without waiting for the cluster. Idempotent. */
    void kill() {
        counting.kill();
        bank.kill();
    }

    @Override
    public void close() {
        kill();
    }
}
