// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.kafka.Problems;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;

/** Interpretation of a producer's error. Pure functions. */
final class WriteError {
    private WriteError() {}

    /** Returns Refused or Again. */
    static Attempt of(Throwable error, StateTopicConfig config) {
        Throwable cause = root(error);
        if (cause instanceof AuthorizationException || cause instanceof AuthenticationException) {
            // A producer that may not write to any topic is denied a producer id, with a cluster authorization error.
            Grant needed = cause instanceof TransactionalIdAuthorizationException
                    ? Permission.WRITE_TRANSACTIONS.on(Scope.transactionsOf(config.stateTopic()))
                    : Permission.WRITE_STATE.on(config.stateTopic());
            return new Attempt.Refused(Problems.of(cause, "writing to topic " + config.stateTopic(), needed, config));
        }
        if (cause instanceof RecordTooLargeException
                || cause instanceof InvalidRecordException
                || cause instanceof PolicyViolationException) {
            return new Attempt.Refused(new StateTopicException(
                    Reason.INVALID,
                    "topic " + config.stateTopic() + " rejected the record: " + Problems.text(cause)
                            + ". Check the topic's max.message.bytes and the brokers' policies",
                    cause));
        }
        return new Attempt.Again(cause);
    }

    /** Returns whether an error clears when the brokers return; a fencing error does not. */
    static boolean isSilence(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof RetriableException || cause instanceof java.util.concurrent.TimeoutException) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the coordinator has forgotten the producer, as after {@code transactional.id.expiration.ms} without a write. */
    static boolean isExpiry(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof InvalidPidMappingException) {
                return true;
            }
        }
        return false;
    }

    /** Producers wrap the root cause in generic exceptions. */
    private static Throwable root(Throwable error) {
        Throwable cause = Problems.unwrap(error);
        while (cause.getClass() == KafkaException.class && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }
}
