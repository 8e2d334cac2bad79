// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;

/** Clamps group offsets to the log before a stopped partition accepts client writes. Thread-safe; does not block. */
@FunctionalInterface
public interface GroupSettling {
    /** Idempotent; completes in some seconds at most, and never fails: a stop goes on. */
    CompletableFuture<Void> settle(String mirror, TopicPartition partition);
}
