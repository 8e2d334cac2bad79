// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes results to the state topic, those of many small partitions together. For one thread. */
final class Results {
    /** Longest time that the first result waits for others. */
    private static final Duration GATHER = Duration.ofSeconds(2);

    private static final int MOST = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final StateWriter writer;
    private final Map<RecordKey, StateRecord> gathered = new LinkedHashMap<>();
    private long sinceNanos;

    Results(StateWriter writer) {
        this.writer = writer;
    }

    /** Adds a result, replacing the previous one of the same partition. */
    void put(StateRecord result) throws InterruptedException {
        if (gathered.isEmpty()) {
            sinceNanos = System.nanoTime();
        }
        gathered.put(result.key(), result);
        if (gathered.size() >= MOST || System.nanoTime() - sinceNanos >= GATHER.toNanos()) {
            write();
        }
    }

    /** Records why a pass cannot continue, unless that is already recorded. */
    void hindered(VerifyPlan.Due due, VerifyPass pass, String why, long nowMs) throws InterruptedException {
        VerifyPass hindered = pass.hindered(why);
        if (!hindered.equals(due.pass())) {
            put(due.record(hindered, nowMs));
        }
    }

    /**
     * Writes the collected results, and waits for the acknowledgement.
     *
     * @throws IllegalStateException if the write failed; the collected results are then discarded
     */
    void write() throws InterruptedException {
        List<StateRecord> records = List.copyOf(gathered.values());
        gathered.clear();
        if (records.isEmpty()) {
            return;
        }
        try {
            writer.write(records).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("results were not written to the state topic: " + e, e);
        }
    }
}
