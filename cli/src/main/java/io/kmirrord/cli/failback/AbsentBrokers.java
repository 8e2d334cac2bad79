// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.settings.MirrorSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets the first reversal continue without brokers that are down, which a mirror's first start would otherwise wait for. Waiting protects
 * nothing here: the former source would stay writable after a failover, and the active cluster without a standby. Pure.
 */
final class AbsentBrokers {
    private AbsentBrokers() {}

    /** Adds the brokers to the settings of a new reverse mirror, and reports it. */
    static void ignore(Side returned, String mirror, Map<String, String> config, List<String> notes) {
        if (!returned.down().isEmpty()) {
            config.put(MirrorSettings.IGNORED_NODES, ids(returned.down()));
            notes.add("mirror " + mirror + " gets " + MirrorSettings.IGNORED_NODES + "=" + ids(returned.down())
                    + ", so that it starts without the brokers of " + returned.name()
                    + " that are down; make sure that they have the storage bridge and a daemon before they return");
        }
    }

    /** Predicts the rejection for a reverse mirror that the operator has created, and whose settings stay as they are. */
    static void warn(Side returned, MirrorSnapshot reverse, List<String> notes) {
        Set<Integer> ignored =
                new HashSet<>(MirrorSettings.usable(reverse.definition().config())
                        .map(MirrorSettings::ignoredNodes)
                        .orElse(Set.of()));
        if (reverse.definition().sourceClusterId() == null && ignored.addAll(returned.down())) {
            notes.add("warning: the first start of mirror " + reverse.mirror() + " is rejected while brokers of "
                    + returned.name() + " are down; restore them, or run `mirrorctl --cluster " + returned.name()
                    + " config " + reverse.mirror() + " --set " + MirrorSettings.IGNORED_NODES + "=" + ids(ignored)
                    + "`");
        }
    }

    private static String ids(Set<Integer> brokers) {
        return brokers.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }
}
