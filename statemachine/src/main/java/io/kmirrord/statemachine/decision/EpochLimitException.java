// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/** An epoch exceeds the maximum that may be requested. The message names the epoch and the limit. */
public final class EpochLimitException extends Exception {
    private static final long serialVersionUID = 1L;

    public EpochLimitException(String message) {
        super(message);
    }
}
