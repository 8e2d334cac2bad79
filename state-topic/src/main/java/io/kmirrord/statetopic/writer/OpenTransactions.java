// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Finds and aborts a producer's transactions that their coordinator does not end. Both methods block for some seconds at most. */
interface OpenTransactions {

    /** Returns whether the producer has an open transaction, by partition; a partition that does not respond is omitted. */
    Map<TopicPartition, Boolean> find(Set<TopicPartition> partitions, long producerId);

    /** Aborts the producer's transactions in some partitions; a partition that does not respond is logged and left unchanged. */
    void abort(Set<TopicPartition> partitions, long producerId);
}
