// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.salvage;

import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import org.jspecify.annotations.Nullable;

/**
 * Records to save, and the truncation that removes them. Immutable.
 *
 * @param topic name
 * @param effect under which it is saved
 * @param sourceClusterId null if it is not known
 * @param fromOffset first offset that the truncation removes
 */
public record SalvageSubject(
        PartitionId partition,
        String topic,
        EffectId effect,
        SalvageReason reason,
        @Nullable String sourceClusterId,
        long fromOffset,
        SalvageOrigin origin) {

    /** Name of the folder of the partition, below that of the mirror. */
    String folder() {
        return topic + "-" + partition.partition();
    }

    /** The file name without its extension; another attempt under the same effect has the same name. */
    String name() {
        return effect.generation() + "-" + effect.leaderEpoch() + "-" + effect.step();
    }
}
