// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.statemachine.EffectName;

/**
 * Observes every effect of every partition, in execution order. Called on the queue of the partition's shard, and therefore on several
 * threads concurrently. It delays all partitions of that shard, so it must not block or throw.
 */
public interface EffectObserver {
    /** Ignores all effects. */
    EffectObserver NONE = new EffectObserver() {
        @Override
        public void begins(MirrorPartition partition, EffectName effect) {}

        @Override
        public void ended(MirrorPartition partition, EffectName effect) {}
    };

    /** Called before an effect starts. The effect may never end, for example if the daemon is closed. */
    void begins(MirrorPartition partition, EffectName effect);

    /**
     * Called when an effect was acknowledged or failed. The state machine gets the event next, unless it has moved to another leadership in
     * the meantime.
     */
    void ended(MirrorPartition partition, EffectName effect);
}
