// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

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

    /** Returns the id of the first salvage under an effect. */
    public static String id(String topic, int partition, EffectId effect) {
        return folder(topic, partition) + "/" + name(effect);
    }

    /** Name of the folder of the partition, below that of the mirror. */
    String folder() {
        return folder(topic, partition.partition());
    }

    private static String folder(String topic, int partition) {
        return topic + "-" + partition;
    }

    /** The file name without its extension; another attempt under the same effect has the same name. */
    String name() {
        return name(effect);
    }

    private static String name(EffectId effect) {
        return effect.generation() + "-" + effect.leaderEpoch() + "-" + effect.step();
    }
}
