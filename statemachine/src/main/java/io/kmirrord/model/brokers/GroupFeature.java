// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

/** A capability of the group coordinator that a group can depend on, and the feature level that enables it. */
public enum GroupFeature {
    CONSUMER("group.version", 1),
    STREAMS("streams.version", 1),
    SHARE("share.version", 1),
    DEAD_LETTER_QUEUE("share.version", 2);

    private final String feature;
    private final int level;

    GroupFeature(String feature, int level) {
        this.feature = feature;
        this.level = level;
    }

    String feature() {
        return feature;
    }

    int level() {
        return level;
    }
}
