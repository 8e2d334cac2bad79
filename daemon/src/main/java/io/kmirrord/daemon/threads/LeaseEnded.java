// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

/**
 * The lease of a {@link TaskThread} has ended, and its tasks' calls are no longer executed. It is an error, so
 * that code that handles every exception of a call does not continue.
 */
public final class LeaseEnded extends Error {
    private static final long serialVersionUID = 1L;

    public LeaseEnded() {
        super("this daemon is no longer the coordinator");
    }
}
