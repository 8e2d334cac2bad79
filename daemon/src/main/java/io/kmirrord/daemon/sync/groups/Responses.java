// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import io.kmirrord.statetopic.kafka.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Collects the responses for many groups or partitions, so that one failure hides no other result. Does not block. */
final class Responses {
    private Responses() {}

    /** Completes when all responses have arrived; the callbacks are called one at a time. */
    static <K, T> CompletableFuture<Void> gather(
            Set<K> keys,
            Function<K, CompletableFuture<T>> ask,
            BiConsumer<K, T> taker,
            BiConsumer<K, Throwable> failure) {
        Object lock = new Object();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (K key : keys) {
            all.add(ask.apply(key).handle((answer, problem) -> {
                synchronized (lock) {
                    if (problem == null) {
                        taker.accept(key, answer);
                    } else {
                        failure.accept(key, Problems.unwrap(problem));
                    }
                }
                return null;
            }));
        }
        return CompletableFuture.allOf(all.toArray(new CompletableFuture<?>[0]));
    }
}
