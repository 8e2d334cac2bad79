// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

/**
 * Reason why something is not started, or not as the source has it. Immutable.
 *
 * @param text names the bad value, the accepted ones and what to do
 * @param untilDown only nodes cause it that would be exempt if Kafka reported them as down; see {@link DownWait}
 */
public record Refusal(Code code, String text, boolean untilDown) {
    public Refusal(Code code, String text) {
        this(code, text, false);
    }

    /** Returns whether the cause may end soon, so that a check before the next interval is useful. */
    public boolean passes() {
        return switch (code) {
            case NODES_UNKNOWN,
                    SOURCE_UNREACHABLE,
                    ALSO_CLAIMED,
                    NOT_CREATED,
                    PARTITIONS_NOT_ADDED,
                    SOURCE_CONFIGS_UNREADABLE,
                    DESTINATION_UNREADABLE,
                    STATE_NOT_WRITTEN -> true;
            default -> false;
        };
    }

    /** Codes for tools; in the outcome's details as {@code code}. */
    public enum Code {
        RESERVED_NODE_ID,
        NODES_WITHOUT_BRIDGE,
        NODES_UNKNOWN,
        PRODUCER_IDS_NOT_RESERVED,
        PRODUCER_IDS_UNAUTHORIZED,
        PRODUCER_IDS_NOT_DRAINED,
        SOURCE_UNREACHABLE,
        SOURCE_OTHER_CLUSTER,
        BAD_PATTERN,
        BAD_SETTINGS,
        NO_PATTERN,
        NO_TOPIC,
        /** The source's profile on the host of this daemon does not name it. */
        TOPIC_NOT_ALLOWED,
        SECOND_START,
        IN_ANOTHER_MIRROR,
        /** Another mirror claimed it at the same moment. */
        ALSO_CLAIMED,
        EXISTS_AT_DESTINATION,
        NAME_CONFLICT,
        MORE_PARTITIONS_AT_DESTINATION,
        REMOTE_STORAGE_AT_DESTINATION,
        DESTINATION_UNAUTHORIZED,
        NO_LEADER_EPOCH,
        EPOCH_LIMIT,
        GENERATION_OVERTAKEN,
        /** By a stop, while it was served. */
        WITHDRAWN,
        INTERNAL_TOPIC,
        /** Its history cannot be left out. */
        COPIED_WHOLE,
        /** Clients wrote here, and nobody agreed that it is cut. */
        LOCAL_RECORDS,
        /** The records to truncate are in tiered storage. */
        UPLOADED_DATA,
        /** Groups with members consume partitions that would be cut. */
        ACTIVE_CONSUMERS,
        NOT_CREATED,
        /** It had a state, and is gone at the destination. */
        DELETED_AT_DESTINATION,
        /** The name of a mirror topic belongs to another topic on the source. */
        SOURCE_TOPIC_RECREATED,
        /** A new topic waits for a paused mirror. */
        NOT_STARTED,
        PARTITIONS_NOT_ADDED,
        SOURCE_CONFIGS_UNREADABLE,
        DESTINATION_UNREADABLE,
        STATE_NOT_WRITTEN
    }
}
