// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes the configs that belong to one cluster from those that both share, so that reversing a mirror changes neither cluster's own
 * (I16). Immutable.
 *
 * @param followsDefaults the topic gets the retention that the source topic inherits from its brokers, where the destination's default
 *     retains less. False in mirrors that an earlier release started
 * @param destinationOwn configs of the destination topic that the source topic does not set to that value. A reverse mirror reads them from
 *     this record
 * @param reversal null unless the source has mirrored the topic from this cluster
 * @param minInSync the one config that follows the source only after a move
 */
public record ConfigOrigins(
        boolean followsDefaults,
        Map<String, String> destinationOwn,
        @Nullable Reversal reversal,
        MinInSync minInSync) {
    /** The value for records of earlier releases. */
    public static final ConfigOrigins NONE = new ConfigOrigins(false, Map.of(), null);

    public ConfigOrigins {
        destinationOwn = Map.copyOf(destinationOwn);
    }

    /** Creates the origins of a topic whose source's configs have not been compared yet. */
    public ConfigOrigins(boolean followsDefaults, Map<String, String> destinationOwn, @Nullable Reversal reversal) {
        this(followsDefaults, destinationOwn, reversal, MinInSync.NONE);
    }

    /**
     * The configs and history that a former source keeps.
     *
     * @param sourceOwn configs of the source topic that are not synced while the source has these values
     * @param retainsMore the destination retained more than the source at the reversal, so it does not follow the source's log start
     *     offset in this generation
     * @param declared the {@code topic.config.*} settings of the mirror that was reversed
     */
    public record Reversal(Map<String, String> sourceOwn, boolean retainsMore, Map<String, String> declared) {
        public Reversal {
            sourceOwn = Map.copyOf(sourceOwn);
            declared = Map.copyOf(declared);
        }
    }

    /** Returns whether only its own retention deletes records of the topic. */
    public boolean hasOwnRetention() {
        return reversal != null && reversal.retainsMore();
    }
}
