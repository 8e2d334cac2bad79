// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A TLS failure that shows a running broker: its certificate names its host or is an expired one of a trusted authority, or it rejects
 * ours. An ingress in front of dead brokers fails otherwise, with a default certificate or a plaintext response.
 */
public final class BrokerTlsException extends WireException {
    private static final long serialVersionUID = 1L;

    public BrokerTlsException(String message, Throwable cause) {
        super(ErrorCategory.UNAUTHENTICATED, message, cause);
    }

    /** Returns whether an error is of this type, or was caused by one. */
    public static boolean caused(@Nullable Throwable error) {
        return error != null && (error instanceof BrokerTlsException || caused(error.getCause()));
    }
}
