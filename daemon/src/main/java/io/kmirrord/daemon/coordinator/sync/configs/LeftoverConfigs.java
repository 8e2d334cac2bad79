// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.util.Map;
import java.util.TreeMap;

/**
 * Recognizes the configs that brokers have kept from a deleted topic of the same name (hazards.md#configs-of-a-deleted-topic). Immutable;
 * pure.
 *
 * @param synced the configs that the mirror has set
 */
record LeftoverConfigs(ReplicaViews replicas, ExpectedConfigs expected, Map<String, String> synced) {
    /** Returns whether a broker applies the limit with which {@code --replace-empty} blocked the writes to the deleted topic. */
    static boolean blocksWrites(TopicConfigs view) {
        return ConfigValues.same("0", view.own().get(ConfigValues.MAX_BYTES));
    }

    /** Returns the leftovers that can be removed without retaining less than the source, each with the default that then applies. */
    Map<String, String> removable() {
        Map<String, String> defaults = new TreeMap<>();
        for (TopicConfigs view : replicas.views()) {
            for (String key : view.own().keySet()) {
                String fallback = view.inherited().getOrDefault(key, "");
                // An interrupted repair has recorded the default as synced.
                boolean ours = !ConfigValues.same(synced.getOrDefault(key, fallback), fallback);
                if (!ours && !fallback.isBlank() && isLeftover(key, view) && isSafe(key, view, fallback)) {
                    defaults.merge(key, fallback, LeftoverConfigs::larger);
                }
            }
        }
        return defaults;
    }

    /**
     * Requires two of three signs: the write limit, a harmful value, and disagreement. Disagreement alone can be a slow broker that has yet to replay an administrator's change, and
     * brokers that have all restarted agree.
     */
    private boolean isLeftover(String key, TopicConfigs view) {
        boolean disputed = replicas.disagreeOn(key);
        boolean harmful = harms(key, view);
        if (blocksWrites(view)) {
            // Every reassignment sets and removes its throttles.
            return key.equals(ConfigValues.MAX_BYTES)
                    || harmful
                    || (disputed && !key.endsWith(".replication.throttled.replicas"));
        }
        return disputed && harmful;
    }

    /** A broker that is slow to replay an administrator's longer retention disagrees too. */
    private boolean isSafe(String key, TopicConfigs view, String fallback) {
        return !ConfigValues.shrinks(key, view.own().get(key), fallback, view.effective(ConfigValues.CLEANUP))
                || (harms(key, view) && ConfigValues.same(expected.values().get(key), fallback));
    }

    private boolean harms(String key, TopicConfigs view) {
        return expected.harms(view).stream().anyMatch(harm -> harm.key().equals(key));
    }

    private static String larger(String one, String two) {
        return ConfigValues.amount(one).compareTo(ConfigValues.amount(two)) >= 0 ? one : two;
    }
}
