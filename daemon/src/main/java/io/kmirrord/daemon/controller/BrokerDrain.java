// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.model.settings.Plural;
import java.util.Objects;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Progress of draining producer ids from one broker. A value; pure.
 *
 * @param least the broker is drained once it assigns this id or a higher one
 * @param taken the number of lower ids that the broker assigned
 * @param waitsFor the last transient problem, null if there was none
 * @param done no more ids are requested
 * @param undrained why it is done without being drained, null if it is drained or not done
 */
record BrokerDrain(
        long least,
        int taken,
        @Nullable String waitsFor,
        boolean done,
        @Nullable Undrained undrained) {
    /** A broker holds a block of 1,000 and at most one more; the rest is a margin. */
    static final int MOST = 2_100;

    static BrokerDrain begin(long least) {
        return new BrokerDrain(least, 0, null, false, null);
    }

    /** The broker assigned an id. */
    BrokerDrain took(long id) {
        if (id >= least) {
            return new BrokerDrain(least, taken, null, true, null);
        }
        BrokerDrain next = new BrokerDrain(least, taken + 1, null, false, null);
        return next.taken < MOST
                ? next
                : next.end(
                        false,
                        "it assigned " + Plural.of(next.taken, "id")
                                + ", more than it can have preallocated; the last was " + id);
    }

    /** The broker rejected the request. */
    BrokerDrain refused(Errors error) {
        if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            return end(true, error.name());
        }
        // A broker that has used up its ids returns this error until the controller has given it the next block.
        if (error == Errors.COORDINATOR_LOAD_IN_PROGRESS) {
            return waits("it is waiting for a new block of producer ids from the controller");
        }
        return error.exception() instanceof RetriableException
                ? waits("it returned " + error.name())
                : end(false, "it returned " + error.name());
    }

    /** The connection was refused, was lost, or is not established yet. */
    BrokerDrain unreachable() {
        return waits("it is unreachable");
    }

    /** Authentication failed in either direction; a retry would fail the same way. */
    BrokerDrain unauthenticated(AuthenticationException problem) {
        return end(false, "authentication failed: " + problem.getMessage());
    }

    /** The broker does not support the request. */
    BrokerDrain unsupported(String why) {
        return end(false, "the request failed: " + why);
    }

    /** The timeout has expired; a drain that is already done is unchanged. */
    BrokerDrain late(long waitedMs) {
        if (done) {
            return this;
        }
        boolean slow = taken > 0;
        String why = Objects.requireNonNullElse(waitsFor, slow ? "it responds slowly" : "it is not responding");
        String text = why + "; gave up after " + waitedMs + " ms and " + Plural.of(taken, "id");
        return new BrokerDrain(least, taken, waitsFor, true, new Undrained(false, text, slow));
    }

    private BrokerDrain waits(String why) {
        return new BrokerDrain(least, taken, why, false, null);
    }

    private BrokerDrain end(boolean unauthorized, String why) {
        return new BrokerDrain(least, taken, waitsFor, true, new Undrained(unauthorized, why));
    }
}
