// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.statetopic.StateTopicException;

/** Outcome of an attempt to write. */
sealed interface Attempt {

    /** All writes are committed. */
    record Done() implements Attempt {}

    /** Nothing is committed, or the outcome is unknown; the attempt may be retried. */
    record Again(Throwable cause) implements Attempt {}

    /** The delivery continues these writes asynchronously, and completes each one. */
    record HandedOver() implements Attempt {}

    /** A retry would be rejected again. */
    record Refused(StateTopicException failure) implements Attempt {}

    /** A newer writer with the same name took over: this writer will never write again. */
    record Fenced() implements Attempt {}
}
