// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.statemachine.RefusalCode;

/**
 * Reason why something is not started, or not as the source has it. Immutable.
 *
 * @param text names the bad value, the accepted ones and what to do
 * @param untilDown only nodes cause it that would be exempt if Kafka reported them as down; see {@link DownWait}
 */
public record Refusal(RefusalCode code, String text, boolean untilDown) {
    public Refusal(RefusalCode code, String text) {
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
}
