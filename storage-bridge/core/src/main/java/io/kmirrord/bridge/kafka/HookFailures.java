// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Hook;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the failures of each hook in this JVM. Thread-safe. It allocates nothing while it counts, because hooks fail on a full heap. */
public final class HookFailures {
    private record Counter(AtomicLong total, AtomicLong lastNanos) {}

    private static final Map<Hook, Counter> COUNTERS = new EnumMap<>(Hook.class);

    static {
        for (Hook hook : Hook.values()) {
            COUNTERS.put(hook, new Counter(new AtomicLong(), new AtomicLong()));
        }
    }

    private HookFailures() {}

    /** Counts a failure, and returns the hook's total. */
    public static long count(Hook hook) {
        Counter counter = Objects.requireNonNull(COUNTERS.get(hook));
        counter.lastNanos().set(System.nanoTime());
        return counter.total().incrementAndGet();
    }

    /** Returns an entry for every hook. */
    public static List<Response.HookCount> all() {
        List<Response.HookCount> all = new ArrayList<>();
        COUNTERS.forEach((hook, counter) -> {
            long total = counter.total().get();
            long ageMs = TimeUnit.NANOSECONDS.toMillis(
                    System.nanoTime() - counter.lastNanos().get());
            all.add(new Response.HookCount(hook.name(), total, total == 0 ? Long.MAX_VALUE : ageMs));
        });
        return all;
    }
}
