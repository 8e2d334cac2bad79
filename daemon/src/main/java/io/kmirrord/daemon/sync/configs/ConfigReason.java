// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.configs;

/** Reasons why a config is not as the source has it, or needs an operator. */
public enum ConfigReason {
    /** Less would be kept: it waits. */
    SHRINK_DELAYED,
    /** Less would be kept: the mirror's settings say that it never is. */
    SHRINK_KEPT,
    /** Neither side has it on the topic, and by the defaults of its brokers the destination keeps or takes less. */
    INHERITED_LESS,
    /** A config of the mirror topic that the mirror's settings do not declare removes records that the source retains. */
    RETAINS_LESS,
    /** Such a config would reject or alter writes that the source accepts. */
    BREAKS_CLIENTS,
    /** Such a config was in effect, and the records have not been found complete since. */
    RECORDS_REMOVED,
    /** The topic of a former source retains more than the source, so it does not follow the source's deletions. */
    OWN_RETENTION,
    /** The topic holds batches that are larger than the source's segments are today. */
    LARGE_BATCHES,
    /** The destination's release does not know the key. */
    UNSUPPORTED_KEY,
    INVALID_VALUE,
    /** A partition has no leader, and the change could leave it without one: it waits. */
    NO_LEADER,
    /** The source may elect leaders that lack records. */
    SOURCE_UNCLEAN_ELECTION,
    /** Another mirror has the topic by now. */
    OTHER_MIRROR,
    REMOTE_STORAGE,
    /** A side has another problem with this one topic. */
    UNREADABLE,
    /** The mirror's principal may not read configs at the source. */
    SOURCE_UNAUTHORIZED,
    /** The daemon's principal may not read or change configs here. */
    DESTINATION_UNAUTHORIZED
}
