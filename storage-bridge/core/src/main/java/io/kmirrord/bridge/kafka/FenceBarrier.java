// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Hook;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts a changed view into force. After the gate sees the view, each affected partition is locked and unlocked once, so that appends that
 * started under the old view have completed; then the view's offset is published. A few partitions are handled on the metadata publishing
 * thread. Many are handled on a thread of the bridge, because the broker waits for the publishing thread. Called by one thread.
 */
final class FenceBarrier {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");
    static final int MAX_INLINE = 200;

    private final FenceView fences;
    private final AtomicInteger pending = new AtomicInteger();
    private final ExecutorService executor;

    FenceBarrier(FenceView fences) {
        this.fences = fences;
        this.executor = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "kmirrord-bridge-fence");
            thread.setDaemon(true);
            return thread;
        });
    }

    /**
     * Runs the passes in order, then publishes that the view at this offset is in force.
     *
     * @param passes one per affected partition
     */
    void bringInForce(long offset, List<Runnable> passes) {
        if (passes.size() <= MAX_INLINE && pending.get() == 0) {
            runAll(passes);
            fences.inForce(offset);
            return;
        }
        pending.incrementAndGet();
        executor.execute(() -> {
            try {
                runAll(passes);
                fences.inForce(offset);
            } finally {
                pending.decrementAndGet();
            }
        });
    }

    /** A pass takes the lock first, so the barrier has been reached even if the pass later fails in a trim. */
    private static void runAll(List<Runnable> passes) {
        for (Runnable pass : passes) {
            try {
                pass.run();
            } catch (RuntimeException e) {
                HookFailures.count(Hook.METADATA);
                LOG.error("failed to apply a new fence to a partition", e);
            }
        }
    }
}
