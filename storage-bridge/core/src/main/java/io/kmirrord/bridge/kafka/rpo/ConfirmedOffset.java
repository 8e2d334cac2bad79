// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The offset below which the destination has a leader's records, and the responses that wait for it. It belongs to one leader
 * epoch, because an offset can hold another record in the next. Thread-safe, without a lock that a response could run under.
 */
final class ConfirmedOffset {
    private record Wait(long baseOffset, CompletableFuture<Boolean> result) {}

    private final AtomicLong offset = new AtomicLong(-1);
    private final Set<Wait> waiting = ConcurrentHashMap.newKeySet();

    /** Completes with whether the destination confirmed a batch in time. A high watermark never splits a batch. */
    CompletableFuture<Boolean> await(long baseOffset, long timeoutMs) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Wait wait = new Wait(baseOffset, result);
        waiting.add(wait);
        if (baseOffset < offset.get()) {
            result.complete(true);
        }
        return result.completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS)
                .whenComplete((confirmed, never) -> waiting.remove(wait));
    }

    void raise(long confirmed) {
        offset.accumulateAndGet(confirmed, Math::max);
        waiting.forEach(wait -> {
            if (wait.baseOffset() < confirmed) {
                wait.result().complete(true);
            }
        });
    }

    /** Fails the pending waits, which saves their producers the timeout. */
    void abandon() {
        waiting.forEach(wait -> wait.result().complete(false));
    }
}
