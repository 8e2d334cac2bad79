// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import org.jspecify.annotations.Nullable;

/** An operation on the state topic failed or was rejected. The message includes the remedy. */
public final class StateTopicException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Reasons that a caller can distinguish. */
    public enum Reason {
        /** The topic does not exist and was not to be created. */
        NOT_FOUND,
        /** The topic exists, but has never been written to. Its creator may be about to write the format record. */
        EMPTY,
        /** The topic contains records of another format. */
        FOREIGN_FORMAT,
        /** Partition count or cleanup policy is wrong. */
        WRONG_SETTINGS,
        /** A create-topic policy of the cluster rejects the topic. */
        POLICY_VIOLATION,
        /** The cluster mirrors natively: the topic's name belongs to its brokers (hazards.md#native-mirroring). */
        NATIVE_MIRRORING,
        /** Authentication failed because of TLS, a certificate, the user or the password. */
        LOGIN_REFUSED,
        /** A permission is missing. */
        NOT_AUTHORIZED,
        /**
         * The topic was deleted, replaced, or records vanished from it (hazards.md#state-topic-rollback, hazards.md#lost-state-topic).
         * Permanent.
         */
        LOST,
        /** A newer writer of the same node took over. Permanent. */
        FENCED,
        /** The cluster does not respond, at least for this topic. */
        UNREACHABLE,
        /** The operation timed out, but may still take effect. */
        TIMEOUT,
        /** The topic is not empty, for an import. */
        NOT_EMPTY,
        /** The input is invalid. */
        INVALID,
        /** The client was closed before the operation completed. */
        CLOSED
    }

    private final Reason reason;

    public StateTopicException(Reason reason, String message) {
        this(reason, message, null);
    }

    public StateTopicException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public String text() {
        return String.valueOf(getMessage());
    }

    public Reason reason() {
        return reason;
    }
}
