// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A request failed. Every future of this package that fails, fails with this type (never wrapped).
 * The message names the request and the peer.
 */
public class WireException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final ErrorCategory category;
    private final Errors error;

    /** An error without a Kafka code: connection, timeout, malformed response. */
    public WireException(ErrorCategory category, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.category = category;
        this.error = Errors.NONE;
    }

    /** An error that the broker returned. */
    public WireException(Errors error, String message) {
        super(message + ": " + error.name() + " (" + error.code() + "), " + error.message());
        this.category = ErrorCategory.of(error);
        this.error = error;
    }

    private WireException(ErrorCategory category, Errors error, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.category = category;
        this.error = error;
    }

    /** Returns an error that this client detected and Kafka has a code for: another cluster, no common version, an old format. */
    public static WireException found(Errors error, String message) {
        return found(error, message, null);
    }

    /** As the other overload, with a cause. */
    public static WireException found(Errors error, String message, @Nullable Throwable cause) {
        return new WireException(ErrorCategory.of(error), error, message, cause);
    }

    /** Returns the error of a broker that responds, although the token endpoint or KDC does not. */
    public static WireException withoutIssuer(String message, @Nullable Throwable cause) {
        return new IssuerDownException(message, cause);
    }

    /** Returns whether an error, or one of its causes, is from {@link #withoutIssuer}. */
    public static boolean lacksIssuer(@Nullable Throwable error) {
        return error != null && (error instanceof IssuerDownException || lacksIssuer(error.getCause()));
    }

    private static final class IssuerDownException extends WireException {
        private static final long serialVersionUID = 1L;

        IssuerDownException(String message, @Nullable Throwable cause) {
            super(ErrorCategory.RETRY, message, cause);
        }
    }

    /** An error of the same category and code with another message, caused by this one. */
    public WireException withMessage(String message) {
        return new WireException(category, error, message, this);
    }

    /** Returns the category, which says how the caller should react. */
    public ErrorCategory category() {
        return category;
    }

    /**
     * The code that the broker returned, or the one given to {@link #found}; {@link Errors#NONE} if no response was received or understood.
     */
    public Errors error() {
        return error;
    }
}
