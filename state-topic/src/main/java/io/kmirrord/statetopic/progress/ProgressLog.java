// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statetopic.kafka.Deadline;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The records of the progress topic, by time. Not thread-safe. */
interface ProgressLog {

    /**
     * A part of the log.
     *
     * @param fromMs inclusive, by the records' timestamps
     * @param toMs exclusive; {@link #END} for all that was written when the log was opened
     * @param nodeId if present, only the records of that node
     */
    record Period(long fromMs, long toMs, OptionalInt nodeId) {
        static final long END = Long.MAX_VALUE;

        Period(long fromMs, long toMs) {
            this(fromMs, toMs, OptionalInt.empty());
        }
    }

    /**
     * Passes the records of a period to a visitor, in order within each partition.
     *
     * @return false if the deadline passed, or if the visitor ended the scan by returning false
     */
    boolean scan(Period period, Deadline deadline, Predicate<ConsumerRecord<byte[], byte[]>> visitor);
}
