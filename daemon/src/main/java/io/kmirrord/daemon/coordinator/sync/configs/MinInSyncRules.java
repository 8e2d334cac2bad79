// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.MinInSync;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Decides on {@code min.insync.replicas}, which follows the source only while the topic is open. On a standby, a higher value could
 * block the failover. Pure.
 */
public final class MinInSyncRules {
    public static final String KEY = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

    private MinInSyncRules() {}

    /**
     * Returns the first record of a generation. After the second reversal both clusters are former sources, so only the first record of a
     * topic decides which of them is its home.
     *
     * @param previous of the previous generation, null if there is none
     * @param former null unless the source has mirrored the topic from this cluster
     */
    static MinInSync adopted(@Nullable MinInSync previous, @Nullable FormerMirror former) {
        boolean home = former != null && (previous == null || previous.home());
        return new MinInSync(
                previous == null ? 0 : previous.source(),
                previous == null ? 0 : previous.applied(),
                home,
                former != null && home ? number(former.ownConfigs().get(KEY)) : 0);
    }

    /** Returns the record after a sync of a mirror topic. An applied value stays in it until the topic no longer has it. */
    static MinInSync synced(MinInSync before, TopicConfigs source, TopicConfigs here, boolean overridden) {
        int wanted = number(before.home() ? source.own().get(KEY) : source.effective(KEY));
        return before.with(
                wanted > 1 && wanted != before.foreign() ? wanted : 0,
                !overridden && isApplied(before, here) ? before.applied() : 0);
    }

    /**
     * Returns the value to set on an open topic, or 0 if the topic keeps its value.
     *
     * @param replicas the lowest number among its partitions
     */
    public static int target(MinInSync stored, TopicConfigs here, int replicas) {
        int capped = stored.capped(replicas);
        boolean explicit = here.own().containsKey(KEY) && !isApplied(stored, here);
        return explicit || capped <= number(here.effective(KEY)) ? 0 : capped;
    }

    private static boolean isApplied(MinInSync stored, TopicConfigs here) {
        return stored.applied() > 0 && stored.applied() == number(here.own().get(KEY));
    }

    private static int number(@Nullable String value) {
        return value != null && value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : 0;
    }
}
