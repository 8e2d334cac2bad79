// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

/**
 * A cluster's rejection of a request to list or change a topic's configs. Immutable.
 *
 * @param text the cluster's message
 */
public record ConfigRefusal(Kind kind, String text) {

    public enum Kind {
        /** The principal lacks the permission. */
        DENIED,
        /** There is no such topic. */
        MISSING,
        /** The cluster does not accept a value. */
        INVALID,
        /** The change would be harmful now, and is applied later. */
        NOT_NOW
    }
}
