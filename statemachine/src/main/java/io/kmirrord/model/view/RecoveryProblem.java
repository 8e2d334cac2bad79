// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * The reason why topics have no recent recovery point. Immutable.
 *
 * @param topic the topic that causes it; empty if no single topic is known to be the cause
 * @param text for operators; can name any topic, group or transactional id of both clusters
 */
public record RecoveryProblem(RecoveryCause cause, String topic, String text) {
    public RecoveryProblem(RecoveryCause cause, String text) {
        this(cause, "", text);
    }

    public RecoveryProblem withText(String other) {
        return new RecoveryProblem(cause, topic, other);
    }
}
