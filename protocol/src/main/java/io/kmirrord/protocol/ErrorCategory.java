// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** Categories of errors, by what the caller should do. */
public enum ErrorCategory {
    /** The same request may work later: back off and retry. */
    RETRY,
    /** The metadata of leaders, epochs or topics is stale: refresh it, route again, then retry. */
    REFRESH_METADATA,
    /**
     * The requested offset does not exist on the source. This alone is never a reason to empty a mirror partition
     * (hazards.md#source-data-loss): the caller decides.
     */
    POSITION,
    /**
     * TLS or SASL failed: a setting, password or certificate has to change, on this host or on the source. The client retries
     * automatically, with a long back-off, so that no account gets locked.
     */
    UNAUTHENTICATED,
    /** Retrying cannot help: the operator has to change a setting, a permission or a version. */
    FATAL;

    /** The category of a code; unknown server errors are {@link #RETRY}, the caller bounds the attempts. */
    public static ErrorCategory of(Errors error) {
        return switch (error) {
            case NOT_LEADER_OR_FOLLOWER,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    INCONSISTENT_TOPIC_ID,
                    LEADER_NOT_AVAILABLE,
                    REPLICA_NOT_AVAILABLE,
                    LISTENER_NOT_FOUND,
                    BROKER_NOT_AVAILABLE,
                    KAFKA_STORAGE_ERROR -> REFRESH_METADATA;
            case OFFSET_OUT_OF_RANGE -> POSITION;
            case SASL_AUTHENTICATION_FAILED, UNSUPPORTED_SASL_MECHANISM, ILLEGAL_SASL_STATE -> UNAUTHENTICATED;
            case UNKNOWN_SERVER_ERROR, FETCH_SESSION_TOPIC_ID_ERROR -> RETRY;
            default -> error.exception() instanceof RetriableException ? RETRY : FATAL;
        };
    }
}
