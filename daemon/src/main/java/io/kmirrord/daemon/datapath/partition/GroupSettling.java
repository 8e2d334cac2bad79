// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;

/** Clamps group offsets to the log before a stopped partition accepts client writes. Thread-safe; does not block. */
@FunctionalInterface
public interface GroupSettling {
    /** Settles a partition's group offsets. Idempotent. Completes within a few seconds and never fails, so that the stop continues. */
    CompletableFuture<Void> settle(String mirror, TopicPartition partition);
}
