// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Transactions of a producer that their coordinator does not end. Both methods block for some seconds at most. */
interface OpenTransactions {

    /** Returns whether the producer has an open transaction, by partition; one that does not answer is left out. */
    Map<TopicPartition, Boolean> find(Set<TopicPartition> partitions, long producerId);

    /** Aborts the producer's transactions in some partitions; one that does not answer is logged and left as it is. */
    void abort(Set<TopicPartition> partitions, long producerId);
}
