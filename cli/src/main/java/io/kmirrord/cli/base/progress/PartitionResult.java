// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import io.kmirrord.statemachine.StateName;

/**
 * Progress of a partition towards its desired state. Immutable.
 *
 * @param partition -1 for a topic of which no partition is known
 * @param state name of the newest state, UNKNOWN if there is none
 * @param reason why it is not done, empty if it is
 * @param remedy the action for the operator, empty if none is known
 */
public record PartitionResult(
        String topic, int partition, String state, GoalStatus arrived, String reason, String remedy) {
    public static final int WHOLE_TOPIC = -1;

    /** Returns the entry of a topic whose start the daemon rejected. */
    public static PartitionResult refused(String topic) {
        return ofTopic(topic, GoalStatus.FAILED, "rejected by the coordinator");
    }

    static PartitionResult ofTopic(String topic, GoalStatus arrived, String reason) {
        return new PartitionResult(topic, WHOLE_TOPIC, StateName.UNKNOWN.name(), arrived, reason, "");
    }

    /** Returns a failed copy, which is not waited for because it needs the operator. */
    public PartitionResult failed(String why, String whatToDo) {
        return new PartitionResult(topic, partition, state, GoalStatus.FAILED, why, whatToDo);
    }
}
