// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.settings.MirrorSettings;
import java.util.EnumSet;
import java.util.Set;

/** A part of the product that needs permissions. */
public enum Feature {
    /** Replication, the syncs of topics, and the commands. */
    BASIC(true),
    GROUP_SYNC(true),
    ACL_SYNC(true),
    CONSISTENT_FAILOVER(true),
    /** Has the permissions of {@link #CONSISTENT_FAILOVER}, without which a journal cannot switch itself on. */
    AUTOMATIC_JOURNAL(false),
    /** Classic groups have no configs, and neither has a source before Kafka 4.0. */
    GROUP_CONFIGS(false),
    /** Checks, comparisons and repairs without which a mirror still replicates and fails over. */
    SAFEGUARDS(false),
    /** The report of a source that has closed itself after a failover, and has no state topic yet. No mirror's settings enable it. */
    SOURCE_CLOSURE(false),
    /** Rare operations, whose permissions are granted when they are used. No mirror's settings enable it. */
    ON_DEMAND(false);

    private final boolean required;

    Feature(boolean required) {
        this.required = required;
    }

    /** Returns whether a mirror that uses the feature fails without its permissions. */
    public boolean isRequired() {
        return required;
    }

    /** Returns the features of a mirror with default settings, as a set that the caller may change. */
    public static Set<Feature> defaults() {
        return EnumSet.of(BASIC, GROUP_SYNC, AUTOMATIC_JOURNAL, GROUP_CONFIGS, SAFEGUARDS);
    }

    /** Returns the features of a mirror, as a set that the caller may change. */
    public static Set<Feature> of(MirrorSettings settings) {
        Set<Feature> features = EnumSet.of(BASIC, SAFEGUARDS);
        GroupSettings groups = settings.groups();
        if (!groups.excludes().contains(".*") && !groups.excludes().containsAll(groups.includes())) {
            features.add(GROUP_SYNC);
            if (groups.configs()) {
                features.add(GROUP_CONFIGS);
            }
        }
        if (settings.acls().enabled()) {
            features.add(ACL_SYNC);
        }
        if (settings.consistentWindowMs() > 0) {
            features.add(CONSISTENT_FAILOVER);
        } else if (!settings.consistentOff()) {
            features.add(AUTOMATIC_JOURNAL);
        }
        return features;
    }
}
