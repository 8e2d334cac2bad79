// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.Tail;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that fetched data continues the local log, for sources without topic ids. A topic that was deleted and recreated between two
 * fetches responds at the same offsets and epochs, without an error (measured with Kafka 2.1.1: 235 ms from deletion to creation). The
 * batch before the data is fetched again after it: if it matches the local batch, the data belongs to the same log. Unvalidated data is not
 * appended; replication restarts and determines the cause. Confined to the shard's queue.
 */
final class ContinuityChecks {
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final MirrorCopies copies;
    private final EventQueue queue;
    private final Map<CopyRunner, Proof> underWay = new HashMap<>();

    /** Fetched data that is waiting to be appended. */
    record Data(CopyEffect.Append append, FetchedPartition fetched, int batches) {}

    ContinuityChecks(MirrorCopies copies, EventQueue queue) {
        this.copies = copies;
        this.queue = queue;
    }

    private static final class Proof {
        private final Data data;
        private final long sinceNanos = System.nanoTime();
        private CopyEffect.@Nullable Fetch next;

        Proof(Data data) {
            this.data = data;
        }
    }

    /** Returns whether the source still has the records before the data. A gap or short retention removes them. */
    static boolean possible(BatchHeader ours, FetchedPartition data) {
        return data.position().fetchOffset() == ours.nextOffset() && data.logStartOffset() <= ours.lastOffset();
    }

    /** Takes ownership of data, which is appended once it is validated. */
    void prove(CopyRunner runner, TopicIdPartition partition, BatchHeader ours, Data data) {
        SourceLeader source = runner.source();
        Proof proof = new Proof(data);
        underWay.put(runner, proof);
        FetchPosition position =
                new FetchPosition(partition, ours.lastOffset(), source.epoch(), -1, ours.sizeInBytes());
        FetchListener listener = new FetchListener() {
            @Override
            public void fetched(FetchedPartition answer) {
                if (underWay.get(runner) == proof) {
                    answered(runner, proof, ours, answer);
                }
                answer.close();
            }

            @Override
            public void failed(WireException problem) {
                if (underWay.remove(runner, proof)) {
                    refuse(runner, proof, PartitionFailures.code(problem), String.valueOf(problem.getMessage()));
                }
            }
        };
        copies.fetch(runner, source, new FetchTarget(position, listener, false, false, runner.allowance()));
    }

    /** Returns whether a fetch must wait for a validation, after which it is sent. */
    boolean delays(CopyRunner runner, CopyEffect.Fetch fetch) {
        Proof proof = underWay.get(runner);
        if (proof == null) {
            return false;
        }
        proof.next = fetch;
        return true;
    }

    /**
     * Abandons validations that have waited too long for a response: their requests may be waiting for memory that only the data held here
     * can free. Must be called periodically.
     */
    void expire(long nanos) {
        underWay.entrySet().stream()
                .filter(entry -> nanos - entry.getValue().sinceNanos > LONGEST.toNanos())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::drop);
    }

    /** Abandons the pending validation, if any; its data is not appended. */
    void drop(CopyRunner runner) {
        Proof proof = underWay.remove(runner);
        if (proof != null) {
            queue.post(() -> refuse(runner, proof, Errors.NONE, "given up"));
        }
    }

    private void answered(CopyRunner runner, Proof proof, BatchHeader ours, FetchedPartition answer) {
        if (answer.error() == Errors.NONE
                && answer.divergingEpoch() == null
                && !answer.records().isReadable()) {
            return;
        }
        underWay.remove(runner);
        String doubt = doubt(ours, answer);
        if (doubt != null) {
            refuse(runner, proof, answer.error(), doubt);
            return;
        }
        copies.send(runner, proof.data);
        if (proof.next != null) {
            copies.fetch(runner, proof.next);
        }
    }

    private static @Nullable String doubt(BatchHeader ours, FetchedPartition answer) {
        if (answer.error() != Errors.NONE || answer.divergingEpoch() != null) {
            return "the source returned " + answer.error() + " for it";
        }
        try {
            List<BatchHeader> theirs = RecordBatches.headers(answer.records());
            boolean differs = theirs.isEmpty() || LastBatch.compare(ours, theirs.get(0)) == Tail.DIFFERENT;
            return differs ? "that batch has changed on the source" : null;
        } catch (WireException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** @param error the source's error, if any; some are permanent, such as a revoked permission */
    private static void refuse(CopyRunner runner, Proof proof, Errors error, String why) {
        proof.data.fetched().close();
        runner.appended(
                new CopyEvent.SourceFailed(
                        proof.data.append().attempt(),
                        error,
                        "cannot verify that the data at offset "
                                + proof.data.append().expectedEnd() + " follows the previous batch: " + why),
                0);
    }

    void close() {
        underWay.values().forEach(proof -> proof.data.fetched().close());
        underWay.clear();
    }
}
