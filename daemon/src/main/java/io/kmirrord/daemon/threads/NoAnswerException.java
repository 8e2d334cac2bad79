// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import io.kmirrord.protocol.NoBrokerException;
import org.jspecify.annotations.Nullable;

/** A call failed, or its response cannot be used. The message is for operators; the cause is the reason of a call that failed. */
public final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoAnswerException(String message) {
        this(message, null);
    }

    public NoAnswerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Returns whether a source could not be reached at all. Its watcher logs that, once for all mirrors and their jobs. */
    public boolean isOutage() {
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof NoBrokerException) {
                return true;
            }
        }
        return false;
    }

    /** Returns why the call failed, without the future's wrapper exceptions; this exception itself if no call failed. */
    public Throwable reason() {
        Throwable cause = getCause();
        return cause == null ? this : cause;
    }
}
